package mask_test

import (
	"strconv"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

var booking = wallet.Booking{Module: "qmaskcard", Score: "risk-flag", Weight: -2}

// shop is where Ann has 10,000,000 in a wallet, and Bob sells things.
type shop struct {
	*bank.Bank
	ann, bob fsm.Actor
	purse    store.ID // of Ann
	till     store.ID // of Bob
	issued   int
}

func open(b *bank.Bank) *shop {
	s := &shop{Bank: b}
	b.Clock = store.TimeOf(time.Date(2030, 3, 10, 12, 0, 0, 0, time.UTC)) // no unusual hour
	s.bob = b.Register("bob@example.org")
	s.till = b.Open("KZT", "", 0)
	s.ann = b.Register("ann@example.org")
	s.purse = b.Open("KZT", "", 10_000_000)
	return s
}

// issue makes a card of Ann's that pays out of her purse.
func (s *shop) issue(change func(t *mask.Terms)) mask.Card {
	s.Helper()
	s.issued++
	terms := mask.Terms{Kind: "recurring", Label: "sealed", Number: "sealed", Proof: strconv.Itoa(s.issued), Currency: "KZT", Wallet: s.purse,
		Limits: []mask.Limit{{Window: mask.Total, Amount: 10_000}}}
	if change != nil {
		change(&terms)
	}
	before := s.Actor
	s.As(s.ann)
	defer s.As(before)
	return fsmtest.Must(s.Machine, mask.IssueCard, mask.Issue{Terms: terms, Lifetime: 7 * store.Day})
}

func order(c mask.Card, amount ledger.Amount) mask.Order {
	return mask.Order{Proof: c.Terms.Proof, Amount: amount, Merchant: mask.Name{Hash: "spotify", Text: "sealed"}, Channel: "online", Booking: booking}
}

// pay charges a card as Bob.
func (s *shop) pay(c mask.Card, amount ledger.Amount) mask.Charge {
	s.Helper()
	s.As(s.bob)
	return s.charge(order(c, amount))
}

// charge has to succeed.
func (s *shop) charge(o mask.Order) (latest mask.Charge) {
	s.Helper()
	done := fsmtest.Must(s.Machine, mask.ChargeCard, o)
	s.Read(func(v *store.View) {
		for _, latest = range mask.ChargesBy(v, store.ID(s.Actor.ID)).Behind(0) {
			break
		}
	})
	s.Equal(latest.ID, done.ID)
	return latest
}

func (s *shop) declines(o mask.Order, want *fsm.Rejection) *fsm.Rejection {
	s.Helper()
	s.As(s.bob)
	return fsmtest.Rejects(s.Machine, mask.ChargeCard, o, want)
}

func (s *shop) left(c mask.Card) (left ledger.Amount) {
	s.Read(func(v *store.View) { u := mask.UsageOf(v, c.ID); left = u.Left(&c, s.Clock) })
	return left
}

func (s *shop) status(c mask.Card) (status mask.Status) {
	s.Read(func(v *store.View) { now, _ := mask.Owned(v, c.Owner, c.ID); status = now.Status })
	return status
}

func (s *shop) waiting(who string) ledger.Amount {
	return s.Balance(ledger.Clearing(identity.AEVION, ledger.Waiting, "KZT", who))
}

func TestTheWalletBehindACardPaysTheMerchant(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	paid := s.pay(c, 4000)
	s.Equal([]any{s.Balance(s.purse), s.Balance(s.till), s.left(c), paid.Left}, []any{ledger.Amount(9_996_000), ledger.Amount(4000), ledger.Amount(6000), ledger.Amount(6000)})
	s.Read(func(v *store.View) {
		m, _ := ledger.Find(v, paid.Received())
		f, _ := ledger.FindEntry(v, paid.Entry)
		from, to := f.Sides()
		s.Equal([]any{m.Account, from, to, f.Kind, f.Actor()}, []any{s.till, string(c.ID), "spotify", "mask-charge", store.ID(s.bob.ID)})
	})
	s.Equal([]int64{s.Score(s.ann.ID), s.Score(s.bob.ID)}, []int64{0, 0})
}

func TestCardsEndWithTheAccountOfTheirOwner(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c, free := s.issue(nil), s.issue(func(t *mask.Terms) { t.Wallet = "" })
	s.pay(c, 10)
	s.As(s.ann)
	fsmtest.Must(s.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	s.declines(order(c, 10), mask.ErrRevoked)
	s.declines(order(free, 10), mask.ErrRevoked)
}

// Otherwise a merchant could charge and refund until the owner can send nothing more in
// this month.
func TestARefundedChargeCountsForNoMonth(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	sent := func() (outgoing int64) {
		s.Read(func(v *store.View) {
			month, _ := limits.MonthOf(s.Clock)
			outgoing = limits.VolumeOf(v, store.ID(s.ann.ID), month).Outgoing
		})
		return outgoing
	}
	paid := s.pay(c, 4000)
	s.Equal(sent(), int64(4000))
	fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Amount: 1000, Booking: booking})
	s.Equal(sent(), int64(3000))
	fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Booking: booking})
	s.Equal(sent(), int64(0))
}

// The check values of the contract.
func TestRiskIsTheSumOfWhatIsUnusual(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	limit := func(t *mask.Terms) { t.Limits[0].Amount, t.Country, t.Wallet = 100_000_000, "KZ", "" } // nothing moves
	from := func(c mask.Card, country string) mask.Order {
		o := order(c, 90_000_000)
		o.Country = country
		return o
	}
	s.As(s.bob)
	calm := s.charge(from(s.issue(limit), "KZ"))
	s.Equal([]any{calm.Risk, calm.Flagged(), calm.Fired}, []any{int64(50), false, []string{"near_limit", "large_amount"}})
	refused := s.declines(from(s.issue(limit), "US"), mask.ErrRisk)
	risk, _ := refused.Detail("riskScore")
	s.Equal(risk.Number, int64(80))
	busy := s.issue(limit)
	for range 6 {
		s.pay(busy, 100)
	}
	flagged := s.charge(from(busy, "KZ"))
	s.Equal([]any{flagged.Risk, flagged.Flagged(), s.Score(s.bob.ID)}, []any{int64(70), true, int64(-4)})
	s.Read(func(v *store.View) { s.Equal(outbox.InboxOf(v, store.ID(s.ann.ID)).Unread, int64(3)) }) // with the deposit

	s.Set("QMASKCARD_OFF_HOURS", "11-13")
	s.Equal(s.pay(s.issue(limit), 100).Fired, []string{"unusual_hour"})
}

func TestAfterAnHourManyChargesAreForgotten(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	for range 6 {
		s.pay(c, 1)
	}
	s.Equal(s.pay(c, 1).Fired, []string{"many_charges"})
	s.Advance(store.Hour)
	s.Equal(len(s.pay(c, 1).Fired), 0)
}

func TestControlsAreData(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	for fact, want := range map[mask.Fact]*fsm.Rejection{
		mask.Merchant: mask.ErrMerchant, mask.Category: mask.ErrCategory, mask.Country: mask.ErrCountry, mask.Channel: mask.ErrChannel,
	} {
		c := s.issue(func(t *mask.Terms) { t.Controls = []mask.Control{{Fact: fact, Values: []string{"a", "b"}}} })
		o := order(c, 1)
		s.declines(o, want)
		o.Merchant.Hash, o.Category.Hash, o.Country, o.Channel = "a", "a", "b", "b"
		fsmtest.Must(s.Machine, mask.ChargeCard, o)
	}
}

func TestACardKeepsToItsFirstMerchant(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(func(t *mask.Terms) { t.Loyal = true })
	s.As(s.ann)
	fsmtest.Must(s.Machine, mask.ChargeCard, order(c, 1)) // who tries the number himself is no merchant
	s.pay(c, 1)
	eve := s.Register("eve@example.org")
	fsmtest.Rejects(s.Machine, mask.ChargeCard, order(c, 1), mask.ErrMerchant)
	s.Equal(eve.ID != "", true)
}

func TestALimitStartsAnewEachMonth(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	on := func(month time.Month, day, hour int) {
		s.Clock = store.TimeOf(time.Date(2030, month, day, hour, 0, 0, 0, time.UTC))
	}
	on(time.March, 28, 12)
	c := s.issue(func(t *mask.Terms) { t.Limits[0].Window = mask.Month })
	march := s.pay(c, 10_000)
	s.Equal(s.status(c), mask.Exhausted)
	on(time.March, 31, 23)
	s.declines(order(c, 1), mask.ErrAboveLimit)
	s.AsNode(func() { fsmtest.Rejects(s.Machine, mask.RenewCard, mask.Subject{ID: c.ID}, mask.ErrNotDue) })

	on(time.April, 1, 0)
	s.AsNode(func() { fsmtest.Must(s.Machine, mask.RenewCard, mask.Subject{ID: c.ID}) })
	s.Equal(s.status(c), mask.Active)
	s.pay(c, 3000)
	for _, refunded := range []ledger.Amount{1000, 9000} { // of March: April never gets more than its limit
		s.As(s.bob)
		fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: march.ID, Amount: refunded, Booking: booking})
	}
	s.Equal(s.left(c), ledger.Amount(10_000))
}

func TestARefundGivesTheLimitBack(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	paid := s.pay(c, 10_000)
	s.Equal(s.status(c), mask.Exhausted)
	part := fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Amount: 4000, Booking: booking})
	s.Equal([]any{part.Left, s.left(c), s.status(c), s.Balance(s.till)}, []any{ledger.Amount(6000), ledger.Amount(4000), mask.Active, ledger.Amount(6000)})
	s.Read(func(v *store.View) { m, _ := ledger.Find(v, part.Transaction); s.Equal(m.Account, s.till) })
	fsmtest.Rejects(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Amount: 6001}, wallet.ErrRefundExceeds)
	s.As(s.Admin())
	fsmtest.Must(s.Machine, wallet.IssueRefunds, wallet.RefundOrders{Rows: []wallet.RefundOrder{{Transaction: paid.Transaction}}, Booking: booking})
	s.Equal([]any{s.left(c), s.Balance(s.purse), s.Balance(s.till)}, []any{ledger.Amount(10_000), ledger.Amount(10_000_000), ledger.Amount(0)})
	s.As(s.bob)
	fsmtest.Rejects(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID}, wallet.ErrRefundExceeds)
}

func TestAnErasedChargeIsNotRefunded(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	paid := s.pay(s.issue(nil), 3000)
	s.Erase(paid.Entry)
	s.As(s.bob)
	fsmtest.Rejects(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID}, wallet.ErrRefundExceeds)
}

func TestMoneyWaitsForAMerchantWithoutAWallet(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	s.bob = s.Register("new@example.org")
	c := s.issue(nil)
	first, second := s.pay(c, 3000), s.pay(c, 500)
	s.Equal([]any{first.Received(), s.waiting(s.bob.ID)}, []any{"", ledger.Amount(3500)})
	s.Read(func(v *store.View) {
		for _, b := range payment.BooksOf(v, identity.AEVION) {
			s.Equal(b.Actual(), b.Expected())
		}
	})
	out := fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: second.ID, Amount: 100, Booking: booking})
	s.Equal([]any{out.Transaction, s.waiting(s.bob.ID)}, []any{"", ledger.Amount(3400)})
	till := s.Open("KZT", "", 0)
	s.Equal([]ledger.Amount{s.Balance(till), s.waiting(s.bob.ID)}, []ledger.Amount{3400, 0})
	out = fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: first.ID, Booking: booking})
	s.Equal([]any{out.Transaction != "", s.Balance(till)}, []any{true, ledger.Amount(400)})
}

func TestMoneyThatHasWaitedIsPassedOnWithoutTheArchive(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	s.bob = s.Register("new@example.org")
	s.pay(s.issue(nil), 3000)
	s.ArchiveAway()
	s.Equal(s.Balance(s.Open("KZT", "", 0)), ledger.Amount(3000))
	s.Read(func(v *store.View) { s.Equal(ledger.FactAt(v, ledger.Size(v)-1).Module, booking.Module) })
}

// Money waits on while its merchant is suspended, even if a wallet becomes the primary one
// meanwhile.
func TestMoneyWaitsUntilAWalletTakesPart(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	s.bob = s.Register("new@example.org")
	till, second := s.Open("KZT", "", 0), s.Open("KZT", "second", 0)
	admin, merchant := s.Admin(), identity.Subject{Tenant: identity.AEVION, User: store.ID(s.bob.ID)}
	s.As(admin)
	fsmtest.Must(s.Machine, wallet.FreezeWallet, wallet.Freeze{ID: second, Reason: "strange"})
	s.As(s.bob)
	fsmtest.Must(s.Machine, wallet.CloseWallet, wallet.Close{ID: till})
	s.pay(s.issue(nil), 70)
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(s.Machine, identity.SuspendUser, merchant)
	s.As(admin)
	fsmtest.Must(s.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: second, Reason: "fine"})
	s.Equal([]ledger.Amount{s.Balance(second), s.waiting(s.bob.ID)}, []ledger.Amount{0, 70})
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(s.Machine, identity.ResumeUser, merchant)
	s.Equal([]ledger.Amount{s.Balance(second), s.waiting(s.bob.ID)}, []ledger.Amount{70, 0})
}

// What an owner pays by hand goes to somebody who is no user, and comes back to nobody
// else.
func TestAnOwnerTakesBackWhatHeHasPaidByHand(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	s.As(s.ann)
	o := order(c, 700)
	o.Proof, o.Card = "", c.ID
	paid := s.charge(o)
	s.Equal([]ledger.Amount{s.Balance(s.purse), s.waiting("")}, []ledger.Amount{9_999_300, 700})
	fsmtest.Must(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Booking: booking})
	s.Equal([]ledger.Amount{s.Balance(s.purse), s.waiting("")}, []ledger.Amount{10_000_000, 0})
}

func TestNoMoneyLeavesWhereNoneMay(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c, bare := s.issue(nil), s.issue(func(t *mask.Terms) { t.Wallet = "" })
	s.As(s.Admin())
	fsmtest.Must(s.Machine, wallet.FreezeWallet, wallet.Freeze{ID: s.purse, Reason: "strange"})
	s.declines(order(c, 1), mask.ErrNoFunds)
	s.As(s.Admin())
	fsmtest.Must(s.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: s.purse, Reason: "fine"})
	s.pay(c, 1)
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(s.Machine, identity.SuspendUser, identity.Subject{Tenant: identity.AEVION, User: store.ID(s.ann.ID)})
	s.declines(order(c, 1), mask.ErrNoFunds)
	s.declines(order(bare, 1), mask.ErrNoFunds)
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(s.Machine, identity.SuspendUser, identity.Subject{Tenant: identity.AEVION, User: store.ID(s.bob.ID)})
}

func TestInProductionAlwaysAWalletPays(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	s.Set("COFFER_SANDBOX", "0")
	c := s.issue(func(t *mask.Terms) { t.Wallet = "" })
	s.pay(c, 5)
	s.Equal(s.Balance(s.till), ledger.Amount(5))
	dollars := s.issue(func(t *mask.Terms) { t.Wallet, t.Currency = "", "USD" })
	s.declines(order(dollars, 5), mask.ErrNoFunds)
}

func TestOfManyChargesAtOnceNoneBreaksALimit(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(func(t *mask.Terms) { t.Limits[0].Amount = 1000 })
	s.As(s.bob)
	requests := make([]fsm.Request, 64)
	for i := range requests {
		requests[i] = fsmtest.Request(s.Machine, mask.ChargeCard, order(c, 90))
	}
	paid := 0
	for _, o := range s.Apply(requests...) {
		if o.Rejection == nil {
			paid++
		}
	}
	s.Equal([]any{paid, s.left(c), s.Balance(s.till)}, []any{11, ledger.Amount(10), ledger.Amount(990)})
}

func TestACardIsRevokedAmidCharges(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	s.As(s.bob)
	first, second := fsmtest.Request(s.Machine, mask.ChargeCard, order(c, 10)), fsmtest.Request(s.Machine, mask.ChargeCard, order(c, 10))
	s.As(s.ann)
	revoke := fsmtest.Request(s.Machine, mask.RevokeCard, mask.Subject{ID: c.ID})
	out := s.Apply(first, revoke, second)
	s.Equal([]bool{out[0].Rejection == nil, out[1].Rejection == nil, mask.ErrRevoked.Is(out[2].Rejection)}, []bool{true, true, true})
	s.Equal(s.Balance(s.till), ledger.Amount(10))
}

func TestOfTwoRefundsAtOnceOnePays(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	paid := s.pay(s.issue(nil), 10)
	refund := func() fsm.Request {
		return fsmtest.Request(s.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Booking: booking})
	}
	out := s.Apply(refund(), refund())
	s.Equal([]bool{out[0].Rejection == nil, wallet.ErrRefundExceeds.Is(out[1].Rejection)}, []bool{true, true})
	s.Equal(s.Balance(s.purse), ledger.Amount(10_000_000))
}

func TestACardExpires(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(nil)
	renew := func(want *fsm.Rejection) {
		t.Helper()
		s.AsNode(func() { fsmtest.Rejects(s.Machine, mask.RenewCard, mask.Subject{ID: c.ID}, want) })
	}
	renew(mask.ErrNotDue)
	s.Clock = c.ExpiresAt
	s.declines(order(c, 1), mask.ErrExpired)
	s.AsNode(func() { fsmtest.Must(s.Machine, mask.RenewCard, mask.Subject{ID: c.ID}) })
	s.Equal(s.status(c), mask.Expired)
	renew(mask.ErrNotDue)
}

func TestAReferenceCountsForGood(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	c := s.issue(func(t *mask.Terms) { t.Once = true })
	o := order(c, 20_000)
	o.Reference = "invoice 7"
	s.declines(o, mask.ErrAboveLimit) // and is not remembered
	o.Amount = 10
	first := fsmtest.Must(s.Machine, mask.ChargeCard, o)
	again := fsmtest.Must(s.Machine, mask.ChargeCard, o) // the card has ended meanwhile
	first.Repeated = true
	s.Equal([]any{again, s.status(c)}, []any{first, mask.Revoked})
	o.Amount = 11
	fsmtest.Rejects(s.Machine, mask.ChargeCard, o, wallet.ErrRefConflict)
}
