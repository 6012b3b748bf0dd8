package book_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

func boundShop(t *testing.T) *shop { return openShop(bank.New(t, fsmtest.Options{}), "shop").bound() }

// boundShopOfVersion6 has a setting that only that version knows.
func boundShopOfVersion6(t *testing.T, setting, text string) *shop {
	s := openShop(bank.New(t, fsmtest.Options{Version: 6}), "shop").bound()
	s.Set(setting, text)
	return s
}

func (s *shop) line(id store.ID) (l book.ListedLine) {
	s.Read(func(v *store.View) { l, _ = book.FindLine(v, "shop", id) })
	return l
}

// fate is the status of a line with its reason.
func (s *shop) fate(id store.ID) string {
	state := s.line(id).State
	return strings.TrimSpace(string(state.Status) + " " + state.Reason)
}

// has checks the balance of an account and what is held of it.
func (s *shop) has(name string, balance, held ledger.Amount) {
	s.Helper()
	var a ledger.Account
	s.Read(func(v *store.View) { a, _ = ledger.Named(v, "shop", name) })
	s.Equal([]ledger.Amount{a.Signed(a.Balance()), a.Pending}, []ledger.Amount{balance, held})
}

func TestABindingIsRefusedWithItsCause(t *testing.T) {
	s := boundShop(t)
	s.Set("QASH_BANK_ACCOUNT", "Qash;DE89370400440532013000;COBADEFF")
	refused := func(words string, change func(*book.Binding)) {
		t.Helper()
		c := bank.Binding("shop")
		change(&c)
		defer s.As(s.Actor)
		s.As(bank.Root)
		reason, _ := fsmtest.Rejects(s.Machine, book.Bind, c, payment.ErrUnbindable).Detail("reason")
		if !strings.Contains(reason.Text, words) {
			t.Errorf("%q lacks %q", reason.Text, words)
		}
	}
	refused("type liability", func(c *book.Binding) { c.Accounts = []string{"ann"} })
	refused("no account nobody", func(c *book.Binding) { c.Accounts = []string{"nobody"} })
	refused("two of the accounts", func(c *book.Binding) { c.Accounts = []string{"cash", "till"} })
	refused("a daily limit is in USD", func(c *book.Binding) { c.Limits[0].Currency = "USD" })
	refused("that of qash", func(c *book.Binding) { c.Bank.Number = "DE89370400440532013000" })
	s.PayOut("p", "ann", 1)
	refused("can have no other", func(c *book.Binding) { c.Bank.Number = "GB29NWBK60161331926819" })
	refused("EUR is bound to cash", func(c *book.Binding) { c.Accounts = []string{"till"} })
}

func TestLedgersWithLikeNamesHaveDifferentMessageIDs(t *testing.T) {
	taken := map[string]bool{}
	for _, name := range []string{"shop", "Shop", "shop_", "marketplace-eu", "marketplace-us", "vaultspay", "vaultspa"} {
		prefix := payment.MessagePrefix(name)
		if taken[prefix] || len(prefix) > 8 || strings.Contains(prefix, "_") {
			t.Errorf("%s has the prefix %s", name, prefix)
		}
		taken[prefix] = true
	}
}

func TestTheFirstFittingRuleDecidesALine(t *testing.T) {
	s := boundShop(t)
	both := s.payIn("bob")
	s.Equal(s.payIn("bob"), both)
	both.Transactions = []string{"paid"}
	doubtful := payment.Line{Day: payment.DayOf(s.Clock), Amount: 1000, Currency: "EUR", Doubt: payment.Doubtful}
	s.Equal(s.fate(s.ImportLine(doubtful, both)), "waiting maybe_repeat")
	s.Equal(s.fate(s.StateLine(-1000, both)), "waiting no_match")
	s.Equal(s.fate(s.StateLine(1000, both)), "waiting conflicting_rules") // The transaction has credited Ann.
	agreeing := s.payIn("ann")
	agreeing.Transactions = both.Transactions
	s.Equal(s.line(s.StateLine(1000, agreeing)).State, payment.LineState{Status: payment.LineBooked, Transaction: s.paid.ID})
	s.has("bob", 0, 0)

	s.status(s.capped("bob"), ledger.Frozen)
	s.Equal(s.fate(s.StateLine(1000, both)), "booked") // The transaction has its line, so this is new money.
	s.has("bob", 1000, 0)
	s.Equal(s.fate(s.StateLine(7, s.payIn("dollars"))), "waiting currency_mismatch")
	s.Equal(s.fate(s.StateLine(7, s.payIn(s.status("owner", ledger.Closed)))), "waiting account_closed")
	s.has("cash", 2000, 0)
}

func TestALineIsNotMatchedWithAReversedTransaction(t *testing.T) {
	s := boundShop(t)
	fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: s.paid.ID, Force: true})
	s.Equal(s.fate(s.matched()), "waiting no_match")
}

func TestAPostingTakesTheBanksDayOrTheNearestOpenOne(t *testing.T) {
	s := boundShop(t)
	s.CloseThrough("shop", s.paid.Day-5)
	for stated, posted := range map[int]ledger.Day{-9: -4, -2: -2, 3: 0} {
		l := payment.Line{Day: payment.DayOf(s.Clock).Plus(stated), Amount: 5, Currency: "EUR"}
		byHand := book.LineBooking{Line: s.ImportLine(l, payment.Receipt{}), Postings: []book.Posting{move("cash", "bob", 5)}}
		s.Equal(fsmtest.Must(s.Machine, book.BookLine, byHand).PostedOn, s.paid.Day+posted)
		s.Equal(s.line(s.ImportLine(l, s.payIn("bob"))).PostedOn, s.paid.Day+posted)
	}
}

func TestTheEventsOfALineShowItAsItWas(t *testing.T) {
	s := boundShop(t)
	s.StateLine(5, s.payIn("bob"))
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.StateLine(1000, payment.Receipt{}), Transaction: s.paid.ID})
	bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: s.StateLine(1, payment.Receipt{}), Reason: "sealed"})
	s.Equal(s.bankEvents(), []string{"line.created booked", "line.created waiting", "line.updated booked", "line.created waiting", "line.updated dismissed"})
}

func (s *shop) bankEvents() (told []string) {
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		for e := range eventsAfter(v, l, 0) {
			if e.Line != nil {
				told = append(told, book.EventNames[e.Type]+" "+string(e.Line.State.Status))
			} else if e.PayoutStatus != "" {
				p := e.Payout(v)
				told = append(told, strings.TrimSpace(book.EventNames[e.Type]+" "+p.Status()+" "+p.State.Reason))
			}
		}
	})
	return told
}

// hit imports a credit for bob whose payer is on a list.
func (s *shop) hit() store.ID {
	s.listed()
	id := s.StateLine(50, s.payIn("bob"))
	subject := s.Subject(id)
	s.RecordChecks(screening.Check{Ref: subject.Ref, Asked: subject.Asked, Findings: []screening.Finding{bank.Hit(string(id))}, WayBack: "sealed"})
	return id
}

func TestABlockedCreditWaitsUntilItIsReleased(t *testing.T) {
	s := boundShop(t)
	id := s.hit()
	s.Decide(id, screening.Block)
	s.Equal(s.fate(id), "waiting screening")
	_ = fsmtest.Rejects(s.Machine, book.BookLine, book.LineBooking{Line: id, Postings: []book.Posting{move("cash", "bob", 50)}}, payment.ErrLineScreened)
	s.Decide(id, screening.Release)
	s.Equal(s.fate(id), "booked")
	s.has("bob", 50, 0)
}

func TestABlockedCreditThatTheBankSplitsHasItsCaseOpenedAgain(t *testing.T) {
	s := boundShop(t)
	id := s.hit()
	s.Decide(id, screening.Block)
	step := payment.Step{Tenant: s.Actor.Tenant}
	s.Read(func(v *store.View) {
		whole, _ := payment.LineByID(v, step.Tenant, id)
		whole.Parts = 2
		step.After = payment.IntakeOf(v, step.Tenant).Steps
		step.Lines = []payment.Stated{{Line: whole, Known: true}}
	})
	bank.By(s.Bank, bank.Root, payment.RecordLines, step)
	s.Equal(s.fate(id), "dismissed split")
	s.Equal(s.Subject(id).Standing, screening.Review)
	s.has("cash", 1000, 0)
}

func TestARejectedCreditGoesBackWithoutEnteringTheBooks(t *testing.T) {
	s := boundShop(t)
	id := s.hit()
	s.Decide(id, screening.Reject)
	back := book.OfPayout{ID: s.line(id).State.Payout}
	_ = fsmtest.Rejects(s.Machine, book.CancelPayout, back, payment.ErrNoPayout)
	s.export()
	s.Equal(s.fate(s.StateLine(-50, bank.Naming(back, false))), "dismissed returned_to_payer")
	s.Equal(s.fate(id), "dismissed returned_to_payer")
	s.StateLine(50, bank.Naming(back, true))
	s.PassChecks()
	s.Equal(s.fate(id), "waiting return_failed")
	s.has("cash", 1000, 0)
}
