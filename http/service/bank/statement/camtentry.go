package statement

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// camtEntry is a Ntry while it is read.
type camtEntry struct {
	Entry
	amount    isoAmount
	indicator string // of this entry, also where it reverses another
	count     uint64 // of payments, as its Btch elements state
	payments  []*camtPayment
	text      string

	charges, paymentCharges chargeSums // as stated on the entry, and on all its payments
}

// camtEntry reads a Ntry of an owner's account, and tells whether the bank has booked it.
func (x *xmlReader) camtEntry(owner party) (_ Entry, booked bool) {
	e := camtEntry{Entry: Entry{Line: x.line()}}
	x.fail(x.budget.line(e.Line))
	status := ""
	for path := range x.elements() {
		switch string(path) {
		case "Amt":
			e.amount = x.amount()
		case "CdtDbtInd":
			e.indicator = x.text()
		case "RvslInd":
			e.Reversal = x.flag()
		case "Sts": // up to version 06 the code stands in it, later in Cd or Prtry
			status = x.text()
			if x.begun.Name.Local == "Prtry" && status != "BOOK" {
				status = "INFO"
			}
		case "BookgDt/Dt", "BookgDt/DtTm":
			e.Day = x.day()
		case "ValDt/Dt", "ValDt/DtTm":
			e.ValueDay = x.day()
		case "AcctSvcrRef":
			e.Reference = bankID(x.text())
		case "BkTxCd":
			e.Code = x.transactionCode()
		case "Chrgs":
			x.charges(e.amount.currency, &e.charges)
		case "NtryDtls/Btch/NbOfTxs", "Btch/NbOfTxs":
			count, _ := strconv.ParseUint(x.text(), 10, 32) // too large a number gives the largest
			e.count += count
		case "NtryDtls/Btch/MsgId", "NtryDtls/Btch/PmtInfId", "Btch/MsgId", "Btch/PmtInfId":
			e.addOrder(x.text())
		case "NtryDtls/TxDtls", "TxDtls":
			if len(e.payments) > 0 { // the first has counted as the entry
				x.fail(x.budget.line(x.line()))
			}
			e.payments = append(e.payments, x.camtPayment(&e))
		case "AddtlNtryInf":
			e.text = x.text()
		}
	}
	if status == "BOOK" {
		x.fail(e.finish(owner, x.budget))
	} else if !slices.Contains([]string{"PDNG", "INFO", "FUTR"}, status) {
		x.fail(refuse(e.Line, "the entry's status Sts must be BOOK, PDNG, INFO or FUTR: ask the bank for a corrected file")) // to leave it out could lose money
	}
	return e.Entry, status == "BOOK"
}

// finish works out the Entry from all that its elements have said.
func (e *camtEntry) finish(owner party, b *budget) (err error) {
	e.Amount, err = e.amount.signed(e.indicator)
	if err != nil {
		return refuse(e.Line, "in this entry %v: ask the bank for a corrected file", err)
	}
	e.Currency = e.amount.currency
	e.Batch = len(e.payments) > 1 || e.count > 1
	var parts []Part
	var charge int64
	if len(e.payments) > 1 || !e.Batch { // one TxDtls of a batch is a sample, or describes the whole
		parts, charge = e.split()
	}
	for i, part := range parts {
		parts[i].Detail = e.detail(e.payments[part.Position-1], owner)
	}
	switch {
	case len(parts) == 1: // any other TxDtls moves no money
		e.Batch = false
		e.Detail = parts[0].Detail
	case len(e.payments) == 1 && !e.Batch:
		e.Detail = e.detail(e.payments[0], owner)
	case len(e.payments) == 1:
		e.addOrder(e.payments[0].EndToEnd + " " + e.payments[0].Text)
	}
	if e.text != "" {
		e.Text = freeText(append(strings.Split(e.Text, "\n"), e.text)...)
	}
	if len(parts) == 1 {
		parts[0].Detail = e.Detail
	}
	e.Returned = e.Returned || marksReturn(e.Code, e.indicator)
	e.Reversal = e.Reversal || e.Returned
	if charge != 0 {
		parts = append(parts, Part{Line: e.Line, Amount: charge, Detail: Detail{Text: "Charges"}})
		err = b.line(e.Line)
	}
	if len(parts) > 1 {
		e.Parts = parts
	}
	return err
}

// detail describes one payment of the entry.
func (e *camtEntry) detail(p *camtPayment, owner party) Detail {
	other, own := p.debtor, p.creditor
	if cmp.Or(p.indicator, e.indicator) == "DBIT" {
		other, own = own, other
	}
	// By ISO 20022 a payment that comes back keeps the roles that it had on its way out, but some
	// banks name the parties by the direction of the entry.
	comesBack := e.Reversal || p.Returned
	if comesBack && own != (party{}) && !own.is(owner) {
		other = own
	}
	d := p.Detail
	d.Name = other.name
	d.Account = other.account
	for _, named := range [...]party{p.debtor, p.creditor} {
		if named.name != other.name {
			d.addName(named.name)
		}
	}
	d.Credited = p.creditor.account
	d.Code = cmp.Or(p.Code, e.Code)
	return d
}

// transactionCode reads a BkTxCd: the code of ISO 20022, or else the bank's own.
func (x *xmlReader) transactionCode() string {
	var domain, family, member, own string
	for path := range x.elements() {
		switch string(path) {
		case "Domn/Cd":
			domain = x.text()
		case "Domn/Fmly/Cd":
			family = x.text()
		case "Domn/Fmly/SubFmlyCd":
			member = x.text()
		case "Prtry/Cd":
			own = x.text()
		}
	}
	return shared(field(cmp.Or(strings.Trim(domain+"-"+family+"-"+member, "-"), own)))
}
