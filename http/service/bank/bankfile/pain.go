package bankfile

import (
	"cmp"
	"encoding/xml"
	"errors"
	"regexp"
	"time"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

// pain is a pain.001 with one PmtInf. Here and below the fields stand in the order of the schema.
type pain struct {
	XMLName xml.Name
	Header  painHeader  `xml:"CstmrCdtTrfInitn>GrpHdr"`
	Order   instruction `xml:"CstmrCdtTrfInitn>PmtInf"`
}

type painHeader struct {
	ID        string `xml:"MsgId"`
	Created   string `xml:"CreDtTm"`
	Count     int    `xml:"NbOfTxs"`
	Sum       string `xml:"CtrlSum,omitempty"`
	Initiator party  `xml:"InitgPty"`
}

type instruction struct {
	ID            string         `xml:"PmtInfId"`
	Method        string         `xml:"PmtMtd"`
	AsOne         bool           `xml:"BtchBookg"` // false: a statement is to show each payout
	Count         int            `xml:"NbOfTxs"`
	Sum           string         `xml:"CtrlSum,omitempty"`
	Level         *string        `xml:"PmtTpInf>SvcLvl>Cd"`
	Instrument    *string        `xml:"PmtTpInf>LclInstrm>Cd"`
	Day           executionDay   `xml:"ReqdExctnDt"`
	Debtor        party          `xml:"Dbtr"`
	DebtorAccount account        `xml:"DbtrAcct"`
	DebtorAgent   agent          `xml:"DbtrAgt>FinInstnId"`
	ChargeBearer  string         `xml:"ChrgBr"`
	Transfers     []painTransfer `xml:"CdtTrfTxInf"`
}

// executionDay is a text in version 03, and an element in version 09.
type executionDay struct {
	Text    string `xml:",chardata"`
	Element string `xml:"Dt,omitempty"`
}

type painTransfer struct {
	EndToEnd        string      `xml:"PmtId>EndToEndId"`
	Amount          isoAmount   `xml:"Amt>InstdAmt"`
	Payer           *party      `xml:"UltmtDbtr"`
	CreditorAgent   *agent      `xml:"CdtrAgt>FinInstnId"`
	Creditor        party       `xml:"Cdtr"`
	CreditorAccount account     `xml:"CdtrAcct"`
	Purpose         *string     `xml:"Purp>Prtry"`
	Remittance      *remittance `xml:"RmtInf"`
}

type remittance struct {
	Lines     []string `xml:"Ustrd"`
	Type      *string  `xml:"Strd>CdtrRefInf>Tp>CdOrPrtry>Cd"`
	OwnType   *string  `xml:"Strd>CdtrRefInf>Tp>CdOrPrtry>Prtry"`
	Reference *string  `xml:"Strd>CdtrRefInf>Ref"`
}

var errNoDebtor = errors.New("pain.001 needs a bank account to pay from, and none is set up")

// writePain wants payouts as Choose puts them together.
func writePain(b *Batch, version string) ([]byte, error) {
	if b.Debtor.Number == "" {
		return nil, errNoDebtor
	}
	if b.routed() && version == Pain03 && isSwiss(bankCountry(b.Debtor.Number, b.Debtor.BIC)) {
		return nil, errSwissVersion
	}
	chosen, unfit := b.Choose(version)
	switch {
	case len(unfit) > 0:
		return nil, errors.New(unfit[0].String())
	case len(chosen) == 0, len(chosen) < len(b.Payouts):
		return nil, errors.New("pain.001 takes one currency and one kind of payment per file, and the batch has several")
	}
	var order instruction
	if b.routed() {
		order = b.routedInstruction(version)
	} else {
		order = b.legacyInstruction(version)
	}
	initiator := party{Name: order.Debtor.Name}
	if b.Initiator != "" {
		initiator.Organisation = &identifier{ID: b.Initiator}
	}
	return document(pain{
		XMLName: xml.Name{Space: "urn:iso:std:iso:20022:tech:xsd:" + version, Local: "Document"},
		Header:  painHeader{ID: order.ID, Created: b.At.Std().Format(time.RFC3339), Count: order.Count, Sum: order.Sum, Initiator: initiator},
		Order:   order,
	})
}

// instruction is the PmtInf of a batch without its transfers.
func (b *Batch) instruction(version string, sepa bool) instruction {
	order := instruction{
		ID: MessageID(b.Batch), Method: "TRF", Count: len(b.Payouts), ChargeBearer: "DEBT",
		Debtor: party{Name: clip(b.Debtor.Name, longestText)}, DebtorAccount: accountOf(b.Debtor.Number, ""),
		DebtorAgent: agent{Code: given(clip(b.Debtor.BIC, maxCodeLength))},
	}
	if bic := bicOf(b.Debtor.BIC); bic != "" {
		order.DebtorAgent = agent{BIC: bic}
	}
	if total := b.total(); total != nil {
		order.Sum = total.Decimal
	}
	if day := b.day().Std().Format(time.DateOnly); version == Pain03 {
		order.Day.Text = day
	} else {
		order.Day.Element = day
	}
	if sepa {
		order.Level = given("SEPA")
		order.ChargeBearer = "SLEV"
		order.Debtor.Name = sepaName(b.Debtor.Name)
	}
	if b.Payouts[0].Speed == payment.Instant {
		order.Instrument = given(instantCode)
	}
	order.DebtorAgent = *cmp.Or(order.DebtorAgent.in(version, sepa), &agent{Other: given(notProvided)})
	return order
}

// painTransfer names the payout in EndToEndId alone, so that the payee reads nothing but their reference.
func (p *Payout) painTransfer(version string, sepa bool) painTransfer {
	electronic := *p
	electronic.To = p.To.Electronic()
	t, note := electronic.transfer(settings.Account{}), oneLine(p.To.Note)
	if sepa {
		t.Creditor = party{Name: sepaName(p.To.Owner)}
		t.CreditorAccount.Type = nil
		t.Purpose = nil
		note = sepaText(note)
	}
	out := painTransfer{
		EndToEnd: t.EndToEnd, Amount: t.Amount, CreditorAgent: t.CreditorAgent.in(version, sepa),
		Creditor: t.Creditor, CreditorAccount: t.CreditorAccount, Purpose: t.Purpose,
	}
	out.Remittance = remittanceOf(note)
	return out
}

// remittanceOf is nil for an empty note.
func remittanceOf(note string) *remittance {
	reference, structured := money.ReadCreditorReference(note)
	switch {
	case structured:
		return &remittance{Type: given("SCOR"), Reference: &reference}
	case note != "":
		return &remittance{Lines: textLines(note)}
	}
	return nil
}

// bic03 is the form of a BIC before 2014, on which version 03 insists.
var bic03 = regexp.MustCompile(`^[A-Z]{6}[A-Z2-9][A-NP-Z0-9]([A-Z0-9]{3})?$`)

// in returns the bank as a version of pain.001 names it, or nil if nothing is known that it could
// say. SEPA knows a bank by its BIC, or else by the IBAN.
func (a agent) in(version string, sepa bool) *agent {
	a.Other = nil
	switch {
	case version != Pain03:
	case bic03.MatchString(a.BIC):
		a.BIC03 = a.BIC
		a.BIC = ""
	default:
		a.Code = cmp.Or(a.Code, given(a.BIC))
		a.BIC = ""
	}
	if sepa {
		a.System = nil
		a.OwnSystem = nil
		a.Code = nil
		a.Name = ""
	}
	if a == (agent{}) {
		return nil
	}
	return &a
}
