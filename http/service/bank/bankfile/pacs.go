package bankfile

import (
	"cmp"
	"encoding/xml"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/settings"
)

// notProvided fills a field that the schema wants and nobody knows.
const notProvided = "NOTPROVIDED"

// longestText is how many characters one Ustrd may have.
const longestText = 140

// pacs is a pacs.008. Here and below the fields stand in the order of the schema.
type pacs struct {
	XMLName   xml.Name   `xml:"urn:iso:std:iso:20022:tech:xsd:pacs.008.001.08 Document"`
	Header    header     `xml:"FIToFICstmrCdtTrf>GrpHdr"`
	Transfers []transfer `xml:"FIToFICstmrCdtTrf>CdtTrfTxInf"`
}

type header struct {
	ID      string     `xml:"MsgId"` // by which a bank knows a file that it has had
	Created string     `xml:"CreDtTm"`
	AsOne   bool       `xml:"BtchBookg"` // false: a statement is to show each payout
	Count   int        `xml:"NbOfTxs"`
	Total   *isoAmount `xml:"TtlIntrBkSttlmAmt"`
	Date    string     `xml:"IntrBkSttlmDt"`
	Method  string     `xml:"SttlmInf>SttlmMtd"`
}

type transfer struct {
	EndToEnd        string    `xml:"PmtId>EndToEndId"`
	ID              string    `xml:"PmtId>TxId"`
	Amount          isoAmount `xml:"IntrBkSttlmAmt"`
	ChargeBearer    string    `xml:"ChrgBr"`
	Payer           *party    `xml:"UltmtDbtr"`
	Debtor          party     `xml:"Dbtr"`
	DebtorAccount   account   `xml:"DbtrAcct"`
	DebtorAgent     agent     `xml:"DbtrAgt>FinInstnId"`
	CreditorAgent   agent     `xml:"CdtrAgt>FinInstnId"`
	Creditor        party     `xml:"Cdtr"`
	CreditorAccount account   `xml:"CdtrAcct"`
	Purpose         *string   `xml:"Purp>Prtry"`
	Remittance      []string  `xml:"RmtInf>Ustrd"`
}

type party struct {
	Name         string         `xml:"Nm,omitempty"`
	Address      *postalAddress `xml:"PstlAdr"`
	Organisation *identifier    `xml:"Id>OrgId>Othr"`
	Person       *identifier    `xml:"Id>PrvtId>Othr"`
}

type account struct {
	IBAN  *string     `xml:"Id>IBAN"`
	Other *identifier `xml:"Id>Othr"`
	Type  *string     `xml:"Tp>Cd"`
	Proxy *string     `xml:"Prxy>Id"`
}

type agent struct {
	BIC       string  `xml:"BICFI,omitempty"`
	BIC03     string  `xml:"BIC,omitempty"` // as pain.001.001.03 calls it
	System    *string `xml:"ClrSysMmbId>ClrSysId>Cd"`
	OwnSystem *string `xml:"ClrSysMmbId>ClrSysId>Prtry"`
	Code      *string `xml:"ClrSysMmbId>MmbId"`
	Name      string  `xml:"Nm,omitempty"`
	Other     *string `xml:"Othr>Id"`
}

type identifier struct {
	ID     string  `xml:"Id"`
	Scheme *string `xml:"SchmeNm>Prtry"`
}

func writePacs(b *Batch) ([]byte, error) {
	if bicOf(b.Debtor.BIC) == "" {
		return nil, errNoBIC
	}
	day := b.day()
	if b.legacySettlesOnDayOfExport() {
		day = b.At
	}
	message := pacs{Header: header{
		ID: MessageID(b.Batch), Created: b.At.Std().Format(time.RFC3339), Count: len(b.Payouts), Total: b.total(), Date: day.Std().Format(time.DateOnly),
		Method: "INDA", // from our account at the bank that gets the file
	}}
	for _, p := range b.Payouts {
		if reason := b.pacsFault(&p); reason != "" {
			return nil, errors.New(Unfit{p.ID, reason}.String())
		}
		p.To = p.To.Electronic()
		t := p.transfer(b.Debtor)
		if b.routed() {
			t = p.routedTransfer(b.Debtor)
			p.To.Note = p.routeFrom(b.Debtor).spell(p.To.Note)
		}
		t.Payer = p.ultimateDebtor(p.routeFrom(b.Debtor))
		if note := oneLine(p.To.Note); !b.legacyOmitsReferences() && !strings.HasSuffix(t.Remittance[0], note) {
			t.Remittance = textLines(note) // the digits give way, and stay in EndToEndId
		}
		message.Transfers = append(message.Transfers, t)
	}
	return document(message)
}

func document(message any) ([]byte, error) {
	text, err := xml.MarshalIndent(message, "", "  ")
	return []byte(xml.Header + string(text) + "\n"), err
}

// total is the sum of a batch, if it has one currency and the sum is an amount.
func (b *Batch) total() (total *isoAmount) {
	var sum ledger.Amount
	for _, p := range b.Payouts {
		if sum += p.Amount; sum > ledger.MaxAmount || p.Currency != b.Payouts[0].Currency {
			return nil
		}
		total = new(moneyOf(sum, p.Currency))
	}
	return total
}

// textLines divides a text into as many Ustrd as it needs.
func textLines(text string) (lines []string) {
	for line := range slices.Chunk([]rune(text), longestText) {
		lines = append(lines, string(line))
	}
	return lines
}

// transfer is a payout as pacs.008 has it. pain.001 takes its parties from here.
func (p *Payout) transfer(debtor settings.Account) transfer {
	digits := p.digits()
	t := transfer{
		EndToEnd: digits, ID: digits, Remittance: []string{clip(digits+" "+p.To.Note, longestText)}, Amount: moneyOf(p.Amount, p.Currency), ChargeBearer: "DEBT",
		Purpose: given(p.To.Purpose), Debtor: party{Name: clip(debtor.Name, 140)}, DebtorAccount: accountOf(debtor.Number, ""), DebtorAgent: agent{BIC: bicOf(debtor.BIC)},
		CreditorAgent: agent{BIC: bicOf(p.To.BIC), Code: given(p.To.BankCode), Name: clip(p.To.BankName, 140)},
		Creditor:      party{Name: cmp.Or(clip(p.To.Owner, 140), notProvided)}, CreditorAccount: accountOf(p.To.Number, p.Method),
	}
	if kind := p.accountType(); kind != "" {
		t.CreditorAccount = accountOf(p.To.Number, "")
		t.CreditorAccount.Type = &kind
	}
	if t.CreditorAgent == (agent{}) {
		t.CreditorAgent.Other = given(notProvided)
	}
	switch document := (&identifier{p.To.DocumentNumber, given(p.To.DocumentType)}); {
	case p.To.DocumentType == "NIT": // the tax number of a company
		t.Creditor.Organisation = document
	case p.To.DocumentNumber != "":
		t.Creditor.Person = document
	}
	return t
}

// routedTransfer is transfer by the rules of the payout's route.
func (p Payout) routedTransfer(debtor settings.Account) transfer {
	r := p.routeFrom(debtor)
	p.To.Note = r.spell(p.To.Note)
	t := p.transfer(debtor)
	t.ChargeBearer = r.chargeBearer()
	t.Debtor = party{Name: r.name(debtor.Name), Address: r.address(debtor.Address)}
	t.Creditor.Name, t.Creditor.Address = r.name(p.To.Owner), r.address(p.To.Address)
	t.CreditorAgent = cmp.Or(r.payeeBank(p.To), agent{Other: given(notProvided)})
	if p.isToAccount() && t.CreditorAccount.Other != nil {
		t.CreditorAccount.Other.Scheme = nil // a bank knows no scheme by the name of our method
	}
	return t
}

// accountOf never cuts a number. What is too long for an account goes as a proxy, so
// that no customer can hold up the payouts of all others. For that reason too, a stored
// IBAN that is wrong is not called one.
func accountOf(number, scheme string) account {
	number, isIBAN, _ := money.ReadAccount(oneLine(number))
	switch {
	case isIBAN:
		return account{IBAN: &number}
	case utf8.RuneCountInString(number) > money.MaxAccount:
		return account{Other: &identifier{notProvided, given(scheme)}, Proxy: &number}
	}
	return account{Other: &identifier{number, given(scheme)}}
}

// bicOf is empty for what is no BIC.
func bicOf(text string) string {
	if bic, ok := money.ReadBIC(text); ok {
		return bic
	}
	return ""
}

// given leaves an empty element out, and its parents with it.
func given(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
