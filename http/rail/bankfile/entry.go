package bankfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/ledger"
)

// entry is one amount on the account. A batch has several transactions.
type entry struct {
	Amount    isoAmount `xml:"Amt"`
	Indicator string    `xml:"CdtDbtInd"` // of this entry, also where it reverses another
	Reversal  bool      `xml:"RvslInd"`
	Status    struct {
		Text string `xml:",chardata"` // up to version 06
		Code string `xml:"Cd"`
	} `xml:"Sts"`
	External     string                `xml:"AcctSvcrRef"`
	Count        int64                 `xml:"NtryDtls>Btch>NbOfTxs"`
	Transactions repeated[transaction] `xml:"NtryDtls>TxDtls"`
	Text         string                `xml:"AddtlNtryInf"`
}

type transaction struct {
	External     string    `xml:"Refs>AcctSvcrRef"`
	EndToEnd     string    `xml:"Refs>EndToEndId"`
	Amount       isoAmount `xml:"Amt"` // from version 03
	Detailed     isoAmount `xml:"AmtDtls>TxAmt>Amt"`
	Indicator    string    `xml:"CdtDbtInd"`
	IBAN         string    `xml:"RltdPties>CdtrAcct>Id>IBAN"`
	Number       string    `xml:"RltdPties>CdtrAcct>Id>Othr>Id"`
	Structured   []string  `xml:"RmtInf>Strd>CdtrRefInf>Ref"`
	Unstructured []string  `xml:"RmtInf>Ustrd"`
	Return       *struct {
		Code        string   `xml:"Rsn>Cd"`
		Proprietary string   `xml:"Rsn>Prtry"`
		Texts       []string `xml:"AddtlInf"`
	} `xml:"RtrInf"`
	Text string `xml:"AddtlTxInf"`
}

// bookings are those of an entry: none unless it is booked and moves money.
func (e *entry) bookings(line int) ([]Booking, error) {
	switch strings.TrimSpace(cmp.Or(e.Status.Code, e.Status.Text)) {
	case "BOOK":
	case "PDNG", "INFO", "FUTR":
		return nil, nil
	default:
		return nil, refuse(line, "Sts must be BOOK, PDNG, INFO or FUTR")
	}
	amount, err := e.Amount.signed(e.Indicator)
	switch {
	case err != nil:
		return nil, refuse(line, "%v", err)
	case amount == 0 && len(e.Transactions) <= 1:
		return nil, nil
	case bankID(e.External) == "":
		return nil, refuse(line, "a booked Ntry must have an AcctSvcrRef: it tells a booking that is repeated from a new one")
	case len(e.Transactions) > 1:
		return e.split(line, amount)
	}
	b := e.booking(line, bankID(e.External), amount)
	switch {
	case e.Count > 1: // the sum of a batch is nobody's: its parts come in another file
	case len(e.Transactions) == 1:
		b.describe(&e.Transactions[0].element, e.Text)
	default:
		b.describe(&transaction{}, e.Text)
	}
	return []Booking{b}, nil
}

// split makes a booking of each transaction of a batch. One without an id of its own is
// known by its place in the entry.
func (e *entry) split(line int, total ledger.Amount) (all []Booking, err error) {
	for i, at := range e.Transactions {
		t := &at.element
		stated := cmp.Or(t.Amount, t.Detailed)
		amount, err := stated.signed(cmp.Or(t.Indicator, e.Indicator))
		switch {
		case err != nil:
			return nil, refuse(at.line, "%v", err)
		case stated.Currency != e.Amount.Currency:
			return nil, refuse(at.line, "TxDtls must be in the currency of their Ntry")
		case amount == 0:
			continue
		}
		external := bankID(t.External)
		if whole := bankID(e.External); external == "" || external == whole {
			external = fmt.Sprintf("%s#%d", whole, i+1)
		}
		b := e.booking(at.line, external, amount)
		b.PartOf = bankID(e.External)
		b.describe(t, "")
		all = append(all, b)
	}
	if !addsUp(0, all, total, e.Amount.Currency) {
		return nil, refuse(line, "the TxDtls do not add up to the Amt of this Ntry")
	}
	return all, nil
}

func (e *entry) booking(line int, external string, amount ledger.Amount) Booking {
	return Booking{Line: line, External: external, Amount: max(amount, -amount), Currency: e.Amount.Currency, Debit: amount < 0, Reversal: e.Reversal}
}

// describe says what a booking is for. Structured fields go before free text, whose lines
// a bank may break anywhere.
func (b *Booking) describe(t *transaction, entryText string) {
	free := []string{strings.Join(t.Unstructured, " "), strings.Join(t.Unstructured, ""), t.Text, entryText}
	b.Reference = cmp.Or(findReference(t.Structured...), findReference(free...), findReference(t.EndToEnd))
	b.Payout = cmp.Or(findPayout(t.EndToEnd), findPayout(free...))
	b.Creditor, b.Accounts = findAccounts(t.IBAN, t.Number), findAccounts(slices.Concat(t.Structured, free)...)
	if r := t.Return; r != nil {
		b.Reversal, b.Reason = true, clip(cmp.Or(r.Code, r.Proprietary)+" "+strings.Join(r.Texts, " "), 140)
	}
}

// bankID is an AcctSvcrRef, or empty where the bank has only filled the field.
func bankID(text string) string {
	text = strings.TrimSpace(text)
	if !isID(text, 100) || slices.Contains([]string{notProvided, "NONREF"}, compact(text)) {
		return ""
	}
	return text
}
