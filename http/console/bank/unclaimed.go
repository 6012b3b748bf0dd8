package bank

import (
	"iter"
	"slices"
	"sync"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// UnclaimedOffer adds a surface's own acts or notes to the card of unclaimed money that nothing holds.
type UnclaimedOffer func(*console.Visit, *unclaimed.Money, *console.Card)

// UnclaimedQueues are the money of a platform that its owners cannot reach, and the requests to let it leave. The offer may be nil.
func UnclaimedQueues(platform string, offer UnclaimedOffer) []console.Queue {
	home, roles := unclaimed.Deciders(platform, unclaimed.ToBank)
	if platform == identity.AEVION {
		_, ofDonations := unclaimed.Deciders(platform, unclaimed.ToDonors)
		roles = slices.Concat(roles, ofDonations)
	}
	money := console.QueueOf[unclaimed.Money]{
		Kind: "Unclaimed money", Roles: roles, Matter: unclaimedMatter, Head: unclaimedHead,
		Rows:  func(v *console.Visit) iter.Seq2[store.Cursor, unclaimed.Money] { return unclaimedRows(v, platform) },
		Value: func(_ *console.Visit, m unclaimed.Money) console.Value { return console.ValueOf(m.Amount, m.Currency) },
		Fill:  func(v *console.Visit, m unclaimed.Money, c *console.Card) { fillUnclaimed(v, &m, c, offer) },
	}
	if platform == identity.VirtuOZ {
		_, ofContracts := unclaimed.Deciders(platform, unclaimed.ToParties)
		money.Roles = slices.Concat(roles, ofContracts)
	}
	isRequest := func(w *approval.Wish) bool { return w.Act.Kind == unclaimed.KindOf(platform) }
	return []console.Queue{money, tasks.Queue(home, roles, isRequest)}
}

// unclaimedRows has a zero row for each account without such money, so the menu's limit on rows also limits its work.
// While a request about some money waits, its card stands in the queue in place of the money's.
func unclaimedRows(v *console.Visit, platform string) iter.Seq2[store.Cursor, unclaimed.Money] {
	asked := sync.OnceValue(func() map[store.ID]bool { return askedAccounts(v) })
	return func(yield func(store.Cursor, unclaimed.Money) bool) {
		for id := range unclaimed.Candidates(v.View, platform) {
			m, isUnclaimed := unclaimed.Of(v.View, id)
			if isUnclaimed && asked()[id] {
				m = unclaimed.Money{}
			}
			if !yield(nil, m) {
				return
			}
		}
	}
}

// askedAccounts has the accounts about whose money a request waits. A second request about the same money is stale once the first is approved.
func askedAccounts(v *console.Visit) map[store.ID]bool {
	asked := map[store.ID]bool{}
	for _, w := range console.Wishes(v.Console().Tenant())(v) {
		asked[unclaimed.AccountIn(w.Act)] = true
	}
	return asked
}

func unclaimedMatter(v *console.Visit, m unclaimed.Money) console.Matter {
	_, roles := unclaimed.Deciders(m.Platform, m.Exit)
	if m.Account == "" || !v.Reads(roles...) {
		return console.Matter{}
	}
	return console.Matter{ID: m.Account, Since: m.Since, Others: !v.Holds(roles...), Own: m.Owner != "" && v.Is(m.Owner)}
}

func unclaimedHead(v *console.Visit, m unclaimed.Money) console.Card {
	name := v.AccountName(m.Account)
	if m.Exit == unclaimed.ToParties {
		name = v.Name(m.Tenant, m.Owner) + ", in escrow"
	}
	return console.Card{
		Title: console.Text("Unclaimed money: %v", name), Sum: console.Amount(m.Amount, m.Currency),
		Asked: console.Text("Nobody can access this money, because %v.", m.Cause),
	}
}

func fillUnclaimed(v *console.Visit, m *unclaimed.Money, c *console.Card, offer UnclaimedOffer) {
	partner, isPartner := identity.Partner(v.View, m.Platform, store.ID(m.Tenant))
	if m.Owner != "" {
		c.Facts = append(c.Facts, console.F("Owner", v.Person(m.Tenant, m.Owner)))
	}
	if isPartner {
		c.Facts = append(c.Facts, console.F("Partner or app", partner.Name))
	}
	c.Facts = append(c.Facts, console.F("Account", console.Mono(m.Account)))
	if m.Free < m.Amount {
		c.Facts = append(c.Facts, console.F("On hold", console.Sum(m.Amount-m.Free, m.Currency)))
	}
	for _, p := range m.Stalled[:min(len(m.Stalled), console.PageRows)] {
		c.Unusual = append(c.Unusual, console.Text("The owner’s payout %v of %v is still pending. Reject that payout, or enter it as returned, to release the money that it holds", console.Mono(p.ID), console.Sum(p.Amount, p.Currency)))
	}
	if len(m.Stalled) > console.PageRows {
		more := console.Count(len(m.Stalled)-console.PageRows, "more payout of the owner is pending", "more payouts of the owner are pending")
		c.Unusual = append(c.Unusual, console.Text("%v. Reject those above to see the rest", more))
	}
	checkUnclaimed(v, m, c)
	switch hold := m.Hold(v.View, v.Now()); hold {
	case "":
		offerExit(v, m, c)
		if offer != nil {
			offer(v, m, c)
		}
	case payment.LostDebit:
		c.Unusual = append(c.Unusual, "This money may have been paid out already: an unmatched bank debit could be a payout whose record was lost when a backup was restored. If it is, book the debit here. If not, resolve that statement line first")
		offerDebits(v, m, c)
	case unclaimed.Screening:
		v.AwaitScreening(c, m.Owner)
	default:
		c.BarApproval(console.Text("This money cannot be paid out or returned while %v", explainHold(hold)))
	}
}

// explainHold words a hold for people. The hold's own text is part of rejections, and so cannot change.
func explainHold(hold unclaimed.Hold) string {
	switch hold {
	case payment.NotResumed:
		return "payout exports are paused after a restore from backup. Ask an operator to resume them"
	case payment.LostFile:
		return "it is unknown what the bank has paid from a payout file that was sent before a backup was restored. Import a newer bank statement"
	case unclaimed.Reserved:
		return "a pending payment, a review or a recall (the bank taking back an incoming payment) holds all of it"
	case unclaimed.PartnerDebt:
		return "the partner that it is held with has exceeded a credit limit"
	}
	return string(hold)
}

// checkUnclaimed warns both people of what the books cannot decide.
func checkUnclaimed(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	mayReturn := m.Cause == unclaimed.OwnerSuspended || m.Cause == unclaimed.OwnerUnverified || m.Cause == unclaimed.PartnerSuspended
	c.Check(mayReturn, "The owner is only suspended or unverified, and may regain access to this money. Pay the money out only if your business with them has ended", "")
	restore := payment.RestoreOf(v.View, m.Platform)
	if restore.Epoch != 0 && m.Exit != unclaimed.ToDonors && m.Exit != unclaimed.ToSponsor {
		c.Unusual = append(c.Unusual, console.Text("A backup was restored %v. First import the bank statements that cover all payout files sent before the restore, because one of those files may have paid this money out already", v.When(restore.Time)))
	}
}

func offerExit(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	switch m.Exit {
	case unclaimed.ToBank:
		c.Acts = []console.Ask{payoutForm(v, m)}
	case unclaimed.AsDollars:
		c.Acts = []console.Ask{payoutForm(v, m)}
		c.Note = "The balance is converted 1:1 and paid out in dollars. Fractions of a cent are dropped, as in any exchange."
	case unclaimed.ToDonors:
		c.Acts = []console.Ask{returnForm(v, m, "Return to the donors…")}
		c.Facts = append(c.Facts, console.F("Campaign", console.Mono(ledger.RailOf(m.Account))))
		c.Note = console.Text("Each donor and each sponsor’s pool is refunded the same percentage of what they gave. One request refunds up to %v donations.", console.Number(unclaimed.MaxDonations))
	case unclaimed.ToSponsor:
		c.Acts = []console.Ask{returnForm(v, m, "Return to the sponsor…")}
		c.Note = "Instead of returning the money to the sponsor, you can resume the sponsor’s paused pool, so that its money can be used again."
	default: // The surface offers its own act.
	}
}
