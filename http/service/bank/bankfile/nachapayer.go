package bankfile

import (
	"regexp"
	"strings"

	"github.com/moov-io/ach"

	"coffer/fsm/payment"
	"coffer/store"
)

// A NACHA file names the payer of a payout in one of three places:
//
//   - A person's payment to a person is a WEB credit, whose identification number must be the payer's name. The payout's
//     digits move to the end of the addenda. A return does not repeat that, so it is matched by its other fields.
//   - A business is the company name of an inner batch of its own, unless the bank prescribes that name.
//   - Any other payer stands at the start of the addenda.
const (
	personToPerson = "P2P" // the entry description of WEB credits, which must tell the payee what they are
	singlePayment  = "S"   // the payment type of a WEB entry that does not recur
	digitsLabel    = "REF "
	longestAddenda = 80
)

var (
	digitsInAddenda = regexp.MustCompile(digitsLabel + `([0-9A-F]{15})$`)
	wordLikeDigits  = regexp.MustCompile(`\b([0-9A-F]{14})[0-9A-F]\b`)
)

// ACHText returns a text as a NACHA file would spell it, without cutting it.
func ACHText(text string) string { return achText(text, 8*len(text)) }

// achPayer returns the payer's name, cut to a field. Banks repeat it in returns and statements, so a word that could be
// taken for the digits of another payout loses its last character.
func (p *Payout) achPayer(longest int) string {
	return wordLikeDigits.ReplaceAllString(achText(p.To.Payer.Name, longest), "$1")
}

func (p *Payout) isPersonToPerson() bool {
	return p.To.Payer.Name != "" && !p.To.Payer.Business && !p.To.Business
}

// payerAsCompany returns the company name under which a payout needs an inner batch of its own, or "" if it needs none.
func (b *Batch) payerAsCompany(p *Payout) string {
	if !p.To.Payer.Business || b.ACH.Profile.CompanyName != "" {
		return ""
	}
	name := p.achPayer(16)
	// NACHA forbids a name of zeros, and the other one marks a notification about an international entry.
	if strings.Trim(name, "0 ") == "" || name == ach.IATCOR {
		return ""
	}
	return name
}

// namesPayerInHeader also asks the payout's entry, because the profile may have changed between the plan and the export.
func (b *Batch) namesPayerInHeader(p *Payout) bool {
	return p.ACH.Group.Payer != 0 && b.payerAsCompany(p) != ""
}

// withoutSeparators replaces what readers of addenda take for the end of an element or a segment of ANSI X12.
var withoutSeparators = strings.NewReplacer("*", ".", "~", ".", `\`, ".")

// addendaText returns the text of a payout's addenda. It is free text, so no customer can make it read as structured data.
func (b *Batch) addendaText(p *Payout) string {
	if b.legacyKeepsSeparators() {
		return b.remittanceText(p)
	}
	return withoutSeparators.Replace(b.remittanceText(p))
}

// remittanceText returns the payee's text, together with what the payout's entry and inner batch have no field for.
func (b *Batch) remittanceText(p *Payout) string {
	text := achText(p.To.Note, longestAddenda)
	switch {
	case p.ACH.Group.Web:
		end := " " + digitsLabel + p.achDigits()
		return strings.TrimSpace(achText(text, longestAddenda-len(end)) + end)
	case p.To.Payer.Name == "" || b.namesPayerInHeader(p):
		return text
	case text == "":
		return "FROM " + p.achPayer(22)
	}
	return achText("FROM "+p.achPayer(22)+": "+text, longestAddenda)
}

// achPayers numbers the payers that have inner batches of their own in a file, by their company names.
type achPayers map[string]int64

// add returns the number of a payer, which is zero for an empty name. It reports false if the file has no room for the payer.
func (known achPayers) add(name string) (number int64, fits bool) {
	if name == "" || known[name] != 0 {
		return known[name], true
	}
	if len(known) == payment.MaxACHPayers {
		return 0, false
	}
	known[name] = int64(len(known) + 1)
	return known[name], true
}

// NumberACH gives the payouts that Choose has put together their inner batches and trace numbers, as the sender's next file.
// It adds to the export what the state machine needs to do the same.
func (b *Batch) NumberACH(sender *payment.Originator, export *payment.ACHExport) {
	payouts, payers := make([]payment.ACHPayout, len(b.Payouts)), achPayers{}
	for i := range b.Payouts {
		p, id := &b.Payouts[i], store.ID(b.Payouts[i].ID)
		payouts[i] = payment.ACHPayout{ID: id, Speed: p.Speed}
		if p.To.Business {
			export.Businesses = append(export.Businesses, id)
		}
		payer, _ := payers.add(b.payerAsCompany(p)) // Choose has left out those that do not fit.
		if payer != 0 || p.isPersonToPerson() {
			export.OnBehalf = append(export.OnBehalf, payment.ACHOnBehalf{Payout: id, Web: p.isPersonToPerson(), Payer: payer})
		}
	}
	var entries []payment.ACHEntry
	b.ACH, entries = sender.NumberFile(export, b.Version, payouts)
	for i := range entries {
		b.Payouts[i].ACH = entries[i]
	}
}
