package issuing_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

// issuer is an app with a verified user who has an account.
type issuer struct {
	*bank.App
	user    holder.Holder
	account uint64
}

func issuerOn(b *bank.Bank) *issuer {
	i := &issuer{App: b.NewApp(), user: b.VerifiedHolder("lina")}
	i.account = i.Account(i.user.Number, "AED").Number
	return i
}

func newIssuer(t *testing.T) *issuer { return issuerOn(bank.New(t, fsmtest.Options{})) }

func (i *issuer) order(kind issuing.Type) issuing.Order {
	return i.CardOrder(i.user.Number, i.account, kind)
}
func (i *issuer) active(kind issuing.Type) issuing.Card {
	return i.IssueCard(i.user.Number, i.account, kind)
}
func (i *issuer) ordered() issuing.Card { return must(i, issuing.IssueCard, i.order(issuing.Physical)) }

func must[In, Out any](i *issuer, c fsm.Command[In, Out], in In) Out {
	i.Helper()
	return fsmtest.Must(i.Machine, c, in)
}

func it(c issuing.Card) issuing.Subject { return issuing.Subject{Card: c.Number} }

func (i *issuer) card(number uint64) (c issuing.Card) {
	i.Read(func(v *store.View) { c, _ = issuing.Get(v, i.Server.Tenant, number) })
	return c
}

// stand compares the statuses of all cards, the oldest first.
func (i *issuer) stand(want ...issuing.Status) {
	i.Helper()
	var got []issuing.Status
	for c := i.card(1); c.Number != 0; c = i.card(c.Number + 1) {
		got = append(got, c.Status)
	}
	i.Equal(got, want)
}

// attendAt has the leader do what is due, after which nothing is.
func (i *issuer) attendAt(at store.Time) {
	i.Helper()
	i.Clock = at
	i.AsNode(func() { must(i, issuing.AttendDue, fsm.Nothing{}) })
	i.Read(func(v *store.View) {
		next, some := issuing.NextDue(v)
		i.Equal(some && next <= at, false)
	})
}

func TestActiveCardsAreRenewedThirtyDaysBeforeTheOthersExpire(t *testing.T) {
	i := newIssuer(t)
	i.Set("VAULTSPAY_TIERS", `[{"id":1,"title":"Renewing","enableAutoRenewalCard":true}]`)
	end := i.active(issuing.Virtual).Expiry.End()
	i.active(issuing.Physical)
	must(i, issuing.BlockCard, it(i.active(issuing.Virtual)))
	frozen := must(i, issuing.ToggleFreeze, it(i.active(issuing.Virtual)))

	i.attendAt(end.Add(-30*store.Day - store.Minute))
	i.stand(issuing.Active, issuing.Active, issuing.Blocked, issuing.Frozen)
	i.attendAt(end.Add(-30 * store.Day))
	i.stand(issuing.Closed, issuing.Active, issuing.Blocked, issuing.Frozen, issuing.Active, issuing.InProgress)
	must(i, issuing.ToggleFreeze, it(frozen))
	i.attendAt(end.Add(-store.Day))
	i.attendAt(end)
	i.stand(issuing.Closed, issuing.Closed, issuing.Expired, issuing.Closed, issuing.Active, issuing.InProgress, issuing.Active)
}

func TestACardExpiresBeforeTheLeaderNoticesAndCanBeRenewed(t *testing.T) {
	i := newIssuer(t)
	c := i.active(issuing.Physical)
	i.attendAt(c.Expiry.End().Add(-store.Day))
	i.Clock = c.Expiry.End()
	fsmtest.Rejects(i.Machine, issuing.RevealCard, issuing.Look{Subject: it(c), At: issuing.ItsPAN}, issuing.ErrStatus)
	i.ReportCard(c, issuing.Outdated)
	i.stand(issuing.Expired)
	must(i, issuing.RenewCard, it(c))
	i.stand(issuing.Closed, issuing.InProgress)
}

func TestARenewedCardPaysUntilItsSuccessorIsActivated(t *testing.T) {
	i := newIssuer(t)
	old := i.active(issuing.Physical)
	next := must(i, issuing.RenewCard, i.ReportCard(old, issuing.Damaged))
	i.Equal([]any{next.PAN, next.PIN, next.Lineage, next.Issue, next.Expiry}, []any{old.PAN, old.PIN, old.Number, uint8(1), old.Expiry + 1})
	meant := func(expiry issuing.Month) (c issuing.Card) {
		i.Read(func(v *store.View) { c, _ = issuing.Presented{PAN: old.PAN.Hash, Expiry: expiry}.Card(v, old.Tenant) })
		return c
	}
	i.Equal([]issuing.Status{meant(0).Status, meant(next.Expiry).Status}, []issuing.Status{issuing.Active, issuing.InProgress})
	must(i, issuing.ActivateCard, i.Ship(next))
	i.Equal([]issuing.Status{meant(0).Status, meant(old.Expiry).Status}, []issuing.Status{issuing.Active, issuing.Closed})
}

func TestAReplacementEndsEveryIssueOfANumberForGood(t *testing.T) {
	i := newIssuer(t)
	old := i.active(issuing.Physical)
	lost := i.ReportCard(must(i, issuing.RenewCard, i.ReportCard(old, issuing.Damaged)), issuing.NotReceived)
	fsmtest.Rejects(i.Machine, issuing.RenewCard, lost, issuing.ErrReport)
	fresh := i.PANs()[0]
	next := must(i, issuing.ReplaceCard, issuing.Replacement{Subject: lost, PANs: []issuing.PAN{old.PAN, fresh}})
	i.Equal([]any{next.PAN.Hash, next.HasPIN(), next.Lineage, i.card(lost.Card).Reported}, []any{fresh.Hash, false, old.Number, issuing.NotReceived})
	i.stand(issuing.Closed, issuing.Closed, issuing.InProgress)
	again := i.order(issuing.Virtual)
	again.PANs = []issuing.PAN{old.PAN}
	fsmtest.Rejects(i.Machine, issuing.IssueCard, again, issuing.ErrNoPAN)
}

func TestLocksAndLinksEndInTime(t *testing.T) {
	i := newIssuer(t)
	right := i.Ship(i.ordered())
	l := must(i, issuing.MakeLink, issuing.NewLink{Subject: right.Subject, Purpose: issuing.ToActivate})
	i.wearOut(right.Subject)
	look := issuing.Look{Subject: right.Subject, At: issuing.ItsPAN}

	i.Advance(10*store.Minute + store.Second)
	fsmtest.Rejects(i.Machine, issuing.UseLink, issuing.Visit{Link: l.ID, Read: right.Read}, issuing.ErrNoLink)
	i.attendAt(i.Clock.Add(49 * store.Minute))
	fsmtest.Rejects(i.Machine, issuing.ActivateCard, right, issuing.ErrActivationLocked)
	fsmtest.Rejects(i.Machine, issuing.RevealCard, look, issuing.ErrReveals)
	i.Advance(store.Minute)
	must(i, issuing.ActivateCard, right)
	must(i, issuing.RevealCard, look)
}

func TestLooksAreAuditedAndTheirResultsHoldNoCardData(t *testing.T) {
	i := newIssuer(t)
	c := must(i, issuing.RevealCard, issuing.Look{Subject: it(i.active(issuing.Physical)), At: issuing.ItsCVV})
	i.Equal(c.PAN.Sealed+c.PIN.Sealed, "")
	must(i, issuing.RevealBatch, issuing.Batch{Cards: []uint64{c.Number}})
	must(i, issuing.UseLink, issuing.Visit{Link: must(i, issuing.MakeLink, issuing.NewLink{Subject: it(c), Purpose: issuing.ToView}).ID})
	var shown []string
	i.Read(func(v *store.View) {
		for _, row := range identity.AuditOf(v, c.Tenant, identity.MoneyTrail, c.User, 0) {
			if row.Action == "card_revealed" {
				shown = append(shown, row.Details[0].Text)
			}
		}
	})
	i.Equal(shown, []string{"page", "production", "cvv"})
}

// wearOut uses up the activations and the looks of a card.
func (i *issuer) wearOut(s issuing.Subject) {
	for range 5 {
		fsmtest.Rejects(i.Machine, issuing.ActivateCard, issuing.Activation{Subject: s}, issuing.ErrMismatch)
	}
	for range 30 {
		must(i, issuing.RevealCard, issuing.Look{Subject: s, At: issuing.ItsPAN})
	}
}
