package bank

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// maxSuggested is how many payees the card of a line names.
const maxSuggested = 3

// How many digits payers write to name a payee.
const (
	referenceDigits = 11 // behind "RF"
	accountDigits   = 14
)

// MayCountTwice reports whether a line waits for a reason that speaks against crediting it at all.
func MayCountTwice(u *payment.Unmatched) bool {
	return slices.Contains([]string{payment.Doubtful, payment.Recalled, payment.BatchTotal, payment.OtherFacts}, u.Reason)
}

// NearReferences returns the valid references that a payer may have meant by a text, with at most one typing error.
func NearReferences(text string) (references []string) {
	for _, number := range nearNumbers(text, referenceDigits) {
		reference, valid := payment.FindReference("RF" + number)
		if valid {
			references = append(references, reference)
		}
	}
	return references
}

// suggestion is somebody to whom a credit may belong.
type suggestion struct {
	payee   store.ID // as the form takes it
	reasons []console.HTML
	isFirm  bool // earlier bookings support it, so the list ticks it unless another payee fits too
}

// typed is the payee as people type it into a form.
func (s *suggestion) typed(v *console.Visit) string {
	if ledger.IsOwn(s.payee) {
		return ledger.NameOf(v.View, s.payee)
	}
	return string(s.payee)
}

// suggester collects the suggestions for one line, those with the better reasons first.
type suggester struct {
	v     *console.Visit
	line  payment.Unmatched
	rules console.Clearing
	found []suggestion
	habit habit // zero if no earlier line resembles this one
}

// Suggest says on a card to whom a line of the bank may belong, and why. If that is one payee, it
// sets Card.Suggested for the forms. It books nothing: a payer can write any reference.
func Suggest(v *console.Visit, u payment.Unmatched, c *console.Card) { suggestPayees(v, u).show(c) }

func suggestPayees(v *console.Visit, u payment.Unmatched) *suggester {
	stated, details := v.Stated(u)
	s := &suggester{v: v, line: u, rules: rulesOf(v.Console(), u.Tenant)}
	for _, portion := range u.Withheld(v.View) {
		a, _ := ledger.Get(v.View, portion.Account)
		s.add(s.payeeOf(&payment.Payment{Wallet: a.ID, Owner: a.Owner}), "The bank is recalling a payment that was credited to this recipient")
	}
	if u.Rail != payment.Bank || MayCountTwice(&u) || u.Undone {
		return s
	}
	s.byTransfer(&stated)
	if !u.Debit && !stated.Stripe {
		s.byText(strings.Join([]string{u.Reference, details.Text, details.EndToEnd}, "\n"))
		for _, p := range payment.CreditedFrom(v.View, &stated) {
			s.addFirm(s.payeeOf(&p), "This recipient has received deposits from the payer’s bank account before", true)
		}
		s.byOpenDeposit()
	}
	if len(u.Withheld(v.View)) == 0 {
		s.habit, _ = findHabit(v, &u)
		s.addFirm(s.habit.account, s.habit.reason, s.habit.isFirm)
	}
	slices.SortStableFunc(s.found, func(a, b suggestion) int { return cmp.Compare(len(b.reasons), len(a.reasons)) })
	return s
}

// addFirm is add for a reason that rests on earlier bookings.
func (s *suggester) addFirm(payee store.ID, reason console.HTML, isFirm bool) {
	s.add(payee, reason)
	for i := range s.found {
		s.found[i].isFirm = s.found[i].isFirm || isFirm && s.found[i].payee == payee
	}
}

// byText looks for references and account numbers with at most one typing error.
func (s *suggester) byText(text string) {
	if payment.HasAccountNumbers(s.line.Tenant) {
		for _, number := range nearNumbers(text, accountDigits) {
			s.add(s.named(number), fitOf("account number", number, strings.Contains(text, number)))
		}
		return
	}
	for word := range strings.FieldsSeq(text) {
		name := strings.TrimRight(word, ".,;")
		if account, isNamed := ledger.OwnID(s.v.View, s.line.Ledger(), console.Key(name)); isNamed && strings.Contains(name, ":") {
			s.add(account, "The payment text contains this account’s name")
		}
	}
	exact := slices.Collect(payment.References(text))
	for _, reference := range NearReferences(text) {
		s.add(s.named(reference), fitOf("reference", reference, slices.Contains(exact, reference)))
	}
}

func fitOf(noun, name string, exact bool) console.HTML {
	if exact {
		return console.Text("The payment text contains this recipient’s %v %v", noun, console.Mono(name))
	}
	return console.Text("The payment text contains a near match for this recipient’s %v %v", noun, console.Mono(name))
}

// named returns the payee who has a reference or an account number, if anybody has.
func (s *suggester) named(reference string) store.ID {
	view, platform := s.v.View, s.line.Ledger()
	if s.rules.Named != nil {
		return s.rules.Named(view, reference)
	}
	if p, ok := payment.ByReference(view, platform, reference); ok {
		return s.payeeOf(&p)
	}
	if standing, ok := payment.FindStanding(view, reference); ok && standing.Tenant == platform {
		return standing.Wallet
	}
	number, err := strconv.ParseUint(reference[len("RF00"):], 10, 64)
	partnersPayIn := len(payment.Currencies(platform)) > 0
	if err != nil || !partnersPayIn {
		return ""
	}
	partner, _ := identity.PartnerByNumber(view, platform, number)
	return partner.ID
}

// byOpenDeposit looks for transfers of the line's amount that customers have announced. It reads all open
// deposits, because a payee is filled in only if no other one fits. They expire after a day.
func (s *suggester) byOpenDeposit() {
	for _, p := range payment.ByStatus(s.v.View, s.line.Tenant, payment.In, payment.Requested, nil) {
		if p.Rail == payment.Bank && p.Amount == s.line.Amount && p.Currency == s.line.Currency {
			s.add(s.payeeOf(&p), "This recipient has announced a deposit of this amount, which has not been credited yet")
		}
	}
}

// payeeOf is whom a deposit or a funding is for, as the form takes it.
func (s *suggester) payeeOf(p *payment.Payment) store.ID {
	switch {
	case ledger.IsOwn(p.Wallet):
		return p.Wallet
	case p.Direction == payment.Funding:
		return store.ID(p.Tenant)
	case s.rules.FindPayee != nil:
		return s.rules.FindPayee(s.v.View, &s.line, string(p.Wallet), "")
	}
	return p.Owner
}

// add notes a reason for a payee, unless that is nobody or a wallet in another currency.
func (s *suggester) add(payee store.ID, reason console.HTML) {
	account, isWallet := ledger.Get(s.v.View, payee)
	if payee == "" || isWallet && account.Currency != s.line.Currency {
		return
	}
	at := slices.IndexFunc(s.found, func(known suggestion) bool { return known.payee == payee })
	if at < 0 {
		at = len(s.found)
		s.found = append(s.found, suggestion{payee: payee})
	}
	if !slices.Contains(s.found[at].reasons, reason) {
		s.found[at].reasons = append(s.found[at].reasons, reason)
	}
}

func (s *suggester) show(c *console.Card) {
	if s.habit.as.IsOwn() {
		c.Facts = append(c.Facts, console.F("Suggested", console.Text("Book as %v<br>%v.", ownWords[s.habit.as], s.habit.reason)))
	}
	label := "May be for"
	if len(s.found) == 1 {
		label = "Suggested"
		c.Suggested = store.ID(s.found[0].typed(s.v))
	}
	for _, found := range s.found[:min(len(s.found), maxSuggested)] {
		text := describePayee(s.v, s.line.Tenant, found.payee)
		for _, reason := range found.reasons {
			text += console.Text("<br>%v.", reason)
		}
		c.Facts = append(c.Facts, console.F(label, text))
	}
	if len(s.found) > maxSuggested {
		c.Facts = append(c.Facts, console.F(label, console.Count(len(s.found)-maxSuggested, "other payee", "other payees")))
	}
}
