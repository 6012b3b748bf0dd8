package double

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"regexp"
	"strconv"
)

// The codes of ISO 20022 with which the bank rejects and returns.
const (
	closedAccount = "AC04"
	causeNotGiven = "MS03"
)

// Handling is how the bank treats a file of payouts.
type Handling struct {
	AsOneSum      bool
	RejectsFirst  bool   // the first payee's account is closed
	HidesCause    bool   // it rejects that payout with MS03
	ReportsLate   bool   // its report about that payout follows the next statement
	BooksGross    bool   // it debits that payout all the same, and credits it again at once
	IDLength      int    // how many characters of an id its statements have, or zero for all
	HidesBatch    bool   // a sum has no id at all
	Acknowledges  bool   // it accepts the whole file first, whatever it says later
	QuestionsName bool   // the first payee has nearly the name, and the sender releases the file
	CopyReason    Status // for a file that the bank has had before; DuplicateFile if empty
}

// Receipt says what the bank has done with a file of payouts.
type Receipt struct {
	ID   string   // its MsgId, or the key of its Order
	Paid []string // by EndToEndId
}

// Receive pays a pain.001, or rejects it if it has had the MsgId before. Like most banks it pays a payout
// again that comes in another file. A file that it cannot read changes nothing. A bank in the US takes NACHA files instead.
func (b *Bank) Receive(pain001 []byte, h Handling) (Receipt, error) {
	if b.US != nil {
		return b.receiveACH(pain001, h)
	}
	id, debits, err := b.read(pain001)
	if err != nil {
		return Receipt{}, fmt.Errorf("read a pain.001: %w", err)
	}
	b.Received[id]++
	for _, debit := range debits {
		b.Given[debit.EndToEnd]++
	}
	if b.Received[id] > 1 {
		b.Report(id, cmp.Or(h.CopyReason, DuplicateFile))
		return Receipt{ID: id}, nil
	}
	if h.Acknowledges {
		b.send(File{Name: "pain.002-receipt.xml", Text: b.pain002(id, acknowledgement)})
	}
	if h.QuestionsName {
		b.send(File{Name: "pain.002-names.xml", Text: b.pain002(id, closeMatch(debits[0].EndToEnd))})
	}
	switch {
	case h.RejectsFirst:
		b.rejectFirst(id, debits[0], h)
		debits = debits[1:]
	case h.QuestionsName, !b.byChance():
		b.send(File{Name: "pain.002-acceptance.xml", Text: b.pain002(id, acceptance), Accepts: id})
	}
	return Receipt{ID: id, Paid: b.pay(id, debits, h)}, nil
}

func (b *Bank) rejectFirst(id string, debit Movement, h Handling) {
	code := closedAccount
	if h.HidesCause {
		code = causeNotGiven
	}
	b.Reject(id, debit.EndToEnd, code)
	if h.ReportsLate {
		last := len(b.Outbox) - 1
		b.LateReports = append(b.LateReports, b.Outbox[last])
		b.Outbox = b.Outbox[:last]
	}
	if h.BooksGross {
		b.Book(debit)
		b.Book(returnOf(debit))
	}
}

// Report writes a rejection about the file with a MsgId. It moves no money.
func (b *Bank) Report(id string, rejection Status) {
	b.send(File{Name: "pain.002-rejection.xml", Text: b.pain002(id, rejection)})
}

// Pay debits one payout without reading its file.
func (b *Bank) Pay(endToEnd string, amount int64) {
	b.pay("", []Movement{{Amount: -amount, EndToEnd: endToEnd, Text: "Transfer"}}, Handling{})
}

// Reject reports, with a code of ISO 20022, that the bank will not pay one payout of the file with a MsgId.
func (b *Bank) Reject(id, endToEnd, code string) {
	b.Report(id, rejectedPayout(endToEnd, code))
	b.Rejected[endToEnd] = true
}

// BringBack credits a payout that the payee's bank has returned.
func (b *Bank) BringBack(endToEnd string) Movement {
	if b.PaidByACH(endToEnd) {
		return b.BringBackFor(endToEnd, "R02")
	}
	return b.BringBackFor(endToEnd, closedAccount)
}

// BringBackFor is BringBack with a code of ISO 20022, or of ACH, as its reason.
func (b *Bank) BringBackFor(endToEnd, code string) Movement {
	debit := b.Paid[endToEnd]
	delete(b.Paid, endToEnd)
	if b.PaidByACH(endToEnd) {
		return b.returnACH(endToEnd, code)
	}
	credit := returnOf(debit)
	credit.Reason = code
	return b.bookAndPerhapsNotify(credit, debit)
}

// BringBackOvernight is BringBack with a notice that has the date of the evening before.
func (b *Bank) BringBackOvernight(endToEnd string) Movement {
	debit := b.Paid[endToEnd]
	delete(b.Paid, endToEnd)
	m := b.Book(returnOf(debit))
	today := b.Today
	b.Today = today.AddDate(0, 0, -1)
	b.Notify(m, debit)
	b.Today = today
	return m
}

func returnOf(debit Movement) Movement {
	return Movement{Amount: -debit.Amount, EndToEnd: debit.EndToEnd, Text: "Returned", Reversal: true, Reason: closedAccount}
}

// Charge books a charge for a payout in a line of its own, or its refund if the amount is below zero.
func (b *Bank) Charge(endToEnd string, amount int64) {
	b.Book(Movement{Amount: -amount, EndToEnd: endToEnd, Text: "Charge"})
}

func (b *Bank) pay(id string, debits []Movement, h Handling) (paid []string) {
	sum := Movement{Batch: id, Text: "Bulk order"}
	if h.HidesBatch {
		sum.Batch = ""
	}
	for _, debit := range debits {
		endToEnd := debit.EndToEnd
		if h.IDLength > 0 {
			debit.EndToEnd = endToEnd[:min(len(endToEnd), h.IDLength)]
		}
		if h.AsOneSum {
			debit = b.Numbered(debit)
		} else {
			debit = b.bookAndPerhapsNotify(debit)
		}
		b.Paid[endToEnd] = debit
		paid = append(paid, endToEnd)
		sum.Amount += debit.Amount
		sum.Shares = append(sum.Shares, debit)
	}
	if h.AsOneSum && len(paid) > 0 {
		b.bookAndPerhapsNotify(sum)
	}
	return paid
}

// payoutFile is what the bank reads of a pain.001.
type payoutFile struct {
	ID        string `xml:"CstmrCdtTrfInitn>GrpHdr>MsgId"`
	Count     int    `xml:"CstmrCdtTrfInitn>GrpHdr>NbOfTxs"`
	Account   string `xml:"CstmrCdtTrfInitn>PmtInf>DbtrAcct>Id>IBAN"`
	Number    string `xml:"CstmrCdtTrfInitn>PmtInf>DbtrAcct>Id>Othr>Id"`
	Transfers []struct {
		EndToEnd string `xml:"PmtId>EndToEndId"`
		Amount   struct {
			Currency string `xml:"Ccy,attr"`
			Decimal  string `xml:",chardata"`
		} `xml:"Amt>InstdAmt"`
	} `xml:"CstmrCdtTrfInitn>PmtInf>CdtTrfTxInf"`
}

func (b *Bank) read(pain001 []byte) (id string, debits []Movement, err error) {
	var file payoutFile
	err = xml.Unmarshal(pain001, &file)
	switch {
	case err != nil:
		return "", nil, err
	case file.Count == 0 || file.Count != len(file.Transfers):
		return "", nil, fmt.Errorf("it announces %d payouts and has %d", file.Count, len(file.Transfers))
	case cmp.Or(file.Account, file.Number) != b.IBAN:
		return "", nil, errors.New("it debits another account")
	}
	for _, t := range file.Transfers {
		amount, ok := ReadAmount(t.Amount.Decimal)
		if !ok || t.Amount.Currency != b.Currency {
			return "", nil, errors.New("a payout has no amount in " + b.Currency)
		}
		debits = append(debits, Movement{Amount: -amount, EndToEnd: t.EndToEnd, Text: "Transfer"})
	}
	return file.ID, debits, nil
}

var decimal = regexp.MustCompile(`^(\d{1,9})(?:\.(\d\d?))?$`)

// ReadAmount returns the minor units of an amount from 0.01 to 999999999.99.
func ReadAmount(text string) (amount int64, ok bool) {
	parts := decimal.FindStringSubmatch(text)
	if parts == nil {
		return 0, false
	}
	amount, err := strconv.ParseInt(parts[1]+(parts[2] + "00")[:2], 10, 64)
	return amount, err == nil && amount > 0
}
