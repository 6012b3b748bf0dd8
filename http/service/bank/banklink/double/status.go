package double

// Status is what a status report says of a file, and of the file's one block.
type Status struct{ file, block string }

var (
	// DuplicateFile rejects a copy in words alone.
	DuplicateFile = rejection("NARR", "Duplicate File")

	// CopyReasons are the ways in which banks reject a file that they have had before.
	CopyReasons = []Status{
		rejection("DU01", ""),
		DuplicateFile,
		rejection("NARR", "This id was used on an earlier day"),
		{file: rejection("DU01", "").file, block: tag("PmtInfSts", "RJCT") + statusReason("FF01", "")},
		rejection("", ""),
	}

	// NoFunds does not say that it is about a copy. Only an earlier acceptance shows that.
	NoFunds = rejection("AM04", "")

	acknowledgement = Status{file: tag("GrpSts", "ACCP")}
	acceptance      = Status{file: tag("GrpSts", "ACSP")}
)

func rejection(code, words string) Status {
	return Status{file: tag("GrpSts", "RJCT") + statusReason(code, words)}
}

func rejectedPayout(endToEnd, code string) Status {
	payout := tag("TxInfAndSts", textTag("OrgnlEndToEndId", endToEnd), tag("TxSts", "RJCT"), statusReason(code, ""))
	return Status{file: tag("GrpSts", "PART"), block: payout}
}

func closeMatch(endToEnd string) Status {
	payout := tag("TxInfAndSts", textTag("OrgnlEndToEndId", endToEnd), tag("TxSts", "RVMC"), statusReason("", "A. Example"))
	return Status{file: tag("GrpSts", "RVCM"), block: payout}
}

func statusReason(code, words string) string {
	return tag("StsRsnInf", tag("Rsn", tag("Cd", code)), tag("AddtlInf", words))
}

func (b *Bank) pain002(id string, s Status) string {
	content := tag("OrgnlGrpInfAndSts", textTag("OrgnlMsgId", id), tag("OrgnlMsgNmId", "pain.001"), s.file)
	if s.block != "" {
		content += tag("OrgnlPmtInfAndSts", textTag("OrgnlPmtInfId", id), s.block)
	}
	return b.isoDocument("pain.002.001.10", "CstmrPmtStsRpt", content)
}
