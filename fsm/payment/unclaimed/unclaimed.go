// Package unclaimed finds the money that its owners cannot reach, on every payment API, and lets two people pay it out.
//
// It stores nothing. Whether money is unclaimed follows from how its account and its owner stand now, so a suspension moves
// nothing, and its end takes the money off the list again.
//
// # Rules of single APIs
//
//   - A freeze by staff outlasts the deletion of the owner, and also stops an approved payout that is in no file yet. A credit
//     limit is never paid out.
//   - AEVION: A donor's share goes to their primary wallet or waits for one, and is unclaimed in turn if the donor has left.
//     Returning a pool needs the archive if the pool's first entry is archived. If a campaign returns more to the pool later,
//     the pool is paused and listed again. The money of a closed wallet moves when its owner opens one in that currency.
//   - Qash: Less than a cent of USDC buys no dollars, and is not listed. A partner's statement shows a payout of its
//     settlement balance as WITHDRAWN and its return as FUNDING, and neither sends a webhook.
//   - VaultsPay: A credential with the scope treasury can also transfer the money of a deleted holder to an account of the
//     app. For a holder who still exists, the app can reopen the account.
//   - VirtuOZ: A withdrawal has no fee or limit. Compliance enters the originator if the owner has no approved identity, and
//     the signer sees an empty user_id if the owner is unknown. Nobody can sign once the owner is back, or once the author has
//     lost the role. Ending a funded contract takes as many people as a dispute. Money in suspense is flagged again if its
//     payout fails, and staff must decline or roll back that payout if the deposit is taken back first. A bank credit in
//     suspense has no owner on record, so only its payee is screened.
//   - MyPayVerse: Every new payout of such a customer needs a second person, also one by a key. Gas coins, and less than a
//     millionth of a token, stay behind. The platform's administrators do not count as people, so a customer that only they
//     have run is not listed. One administrator can give the customer a new payer, which takes it off the list. A pending
//     payout can still be approved then, and the approver is warned.
//
// # After a restore
//
// A restore forgets the payouts since its backup, so their money is listed again. Coffer holds back payouts through the bank,
// but not those of coins or tokens. AEVION's route is held like the console, and answers unclaimed_money_held.
//
//   - Nothing is paid out until an operator has resumed the exports.
//   - If a file has a lost payout, the money is held until a statement closes after the day of the resumption, or else for
//     seven days. After that, the console only warns the requester and the approver.
//   - While a debit of a lost file is unmatched, no unclaimed money is paid out in its currency. Staff first split the debit
//     of a whole batch.
//   - "Paid by debit" books such a debit to the unclaimed money. It takes two people, and sends nothing. Coffer does not know
//     whose money the debit paid, so the console offers the 50 largest debits that the money covers, and counts the rest.
//     If such a payout comes back, its line stays unmatched until staff match it.
package unclaimed

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Cause says in a clause why the owner cannot reach some money. Requests store it.
type Cause string

// The causes.
const (
	OwnerDeleted     Cause = "its owner has left"
	OwnerBanned      Cause = "its owner is banned"
	OwnerSuspended   Cause = "its owner is suspended"
	OwnerUnverified  Cause = "its owner is not verified"
	PartnerSuspended Cause = "its partner or app is suspended"
	AccountClosed    Cause = "its account is closed"
	NoOwner          Cause = "it was paid to somebody who has no account"
	PoolPaused       Cause = "its pool is paused"
)

// Exit is how unclaimed money leaves.
type Exit string

// The exits.
const (
	ToBank    Exit = "bank"    // by Pay
	AsDollars Exit = "dollars" // by Pay, which first changes it one for one
	ToDonors  Exit = "donors"  // by GiveBack
	ToSponsor Exit = "sponsor" // by GiveBack
	ToChain   Exit = "chain"   // by an act of its API
)

// Hold says in a clause what keeps all of some money from leaving now.
type Hold = payment.UnclaimedHold

// The holds, beside those of payment.HoldAfterRestore.
const (
	Screening   Hold = "screening stops it"
	Freeze      Hold = "its account is frozen or blocked"
	Reserved    Hold = "a payment, a review or a recall holds all of it"
	PartnerDebt Hold = "its partner is beyond a credit limit"
)

// Money is what one account holds for an owner who cannot reach it.
type Money struct {
	Account  store.ID // or a contract of VirtuOZ, or a customer of MyPayVerse
	Platform string
	Tenant   string
	Owner    store.ID // empty for a partner's own money, a pool, and a payee without an account
	Currency string
	Amount   ledger.Amount     // with what is on hold or in Stalled, and without what staff are paying out
	Free     ledger.Amount     // of that, what can leave unless there is a Hold
	Stalled  []payment.Payment // payouts that the owner has ordered, whose money is free once they are rejected
	Cause    Cause
	Since    store.Time // of the cause, or of the account's opening if that is not recorded
	Exit     Exit
}

// Of returns the unclaimed money in an account. It reports false if the account has none, and needs no archive.
func Of(r store.Reader, id store.ID) (Money, bool) {
	a, found := ledger.Get(r, id)
	if !found {
		return ofOther(r, id)
	}
	if ledger.IsOwn(id) {
		return Money{}, false
	}
	m := Money{Account: id, Platform: identity.PlatformOf(r, a.Tenant), Tenant: a.Tenant, Owner: a.OwedTo(), Currency: a.Currency, Exit: ToBank}
	m.count(r, &a)
	if m.Amount <= 0 {
		return Money{}, false
	}
	m.judge(r, &a)
	isDust := m.Exit == AsDollars && m.Amount < usdcPerCent
	if m.Cause == "" || isDust {
		return Money{}, false
	}
	return m, true
}

// ofOther is Of for an id that stands for an account.
func ofOther(r store.Reader, id store.ID) (Money, bool) {
	if m, isUnclaimed := ofContract(r, id); isUnclaimed {
		return m, true
	}
	return ofCustomer(r, id)
}

// usdcPerCent is the least amount of USDC that buys any dollars.
const usdcPerCent = 10_000

func (m *Money) count(r store.Reader, a *ledger.Account) {
	m.Amount = a.Balance()
	m.Free = max(a.Spendable(r), 0)
	m.Stalled = undecidedPayouts(r, a)
	for _, p := range payment.OpenPayoutsOf(r, a.ID) {
		isStalled := p.Stalls(r)
		if isStalled {
			m.Stalled = append(m.Stalled, p)
		}
		switch { // The money of a carried payout stays in its account until the bank has paid.
		case isStalled && !p.Carried():
			m.Amount += p.Amount + p.Fee
		case !isStalled && p.Carried() && !screening.IsBlocked(r, p.ID):
			m.Amount -= p.Amount + p.Fee
		}
	}
}

// judge finds the cause and the exit. The cause stays empty while the owner can reach the money.
func (m *Money) judge(r store.Reader, a *ledger.Account) {
	switch a.Code {
	case ledger.Customer:
		m.judgeWallet(r)
	case ledger.Suspense:
		m.judgeSuspense(r)
	case ledger.Waiting:
		m.Cause, m.Since = causeOfUser(r, m.Tenant, m.Owner)
	case ledger.Settlement:
		m.Cause, m.Since = causeOfPartner(r, m.Platform, m.Tenant)
		if m.Currency == "USDC" {
			m.Exit = ToChain
		}
	case ledger.Treasury:
		c, _ := donation.CampaignOf(r, a.ID)
		m.Owner = c.Organizer
		m.Cause, m.Since = causeOfUser(r, m.Tenant, m.Owner)
		m.Exit = ToDonors
	case ledger.Matching:
		if p, _ := donation.PoolOf(r, a.ID); p.Status == donation.PoolPaused {
			m.Cause, m.Since = PoolPaused, p.CreatedAt
		}
		m.Exit = ToSponsor
	}
}

func (m *Money) judgeWallet(r store.Reader) {
	w, _ := wallet.Get(r, m.Tenant, m.Account)
	m.Cause, m.Since = causeOfUser(r, m.Tenant, m.Owner)
	if m.Cause == "" {
		m.Cause, m.Since = causeOfPartner(r, m.Platform, m.Tenant)
	}
	numbered, _ := account.OfWallet(r, w.ID)
	if m.Cause == "" && (w.Status == wallet.Closed || numbered.Status == account.Closed) {
		m.Cause = AccountClosed
	}
	m.Since = cmp.Or(wallet.UnclaimedSince(r, m.Platform, w.ID), m.Since, w.CreatedAt)
	switch currency, isAsset := asset.Find(m.Currency); {
	case m.Platform == identity.Qash && m.Currency == "USDC":
		m.Exit = AsDollars
	case isAsset && currency.Crypto():
		m.Exit = ToChain
	}
}

func causeOfUser(r store.Reader, tenant string, id store.ID) (Cause, store.Time) {
	u, isKnown := identity.Get(r, tenant, id)
	h, _ := holder.OfUser(r, id)
	switch {
	case !isKnown:
		return NoOwner, identity.CreatedAt(r, tenant)
	case u.DeletedAt != 0:
		return OwnerDeleted, u.DeletedAt
	case u.Status == identity.UserBanned:
		return OwnerBanned, u.SuspendedAt
	case u.SuspendedAt != 0, h.Status == holder.Blocked:
		return OwnerSuspended, u.SuspendedAt
	case u.Status == identity.UserPending && h.User == "":
		return OwnerUnverified, u.UpdatedAt
	case tenant == identity.VirtuOZ:
		return causeOfMember(r, id)
	}
	return "", 0
}

func causeOfPartner(r store.Reader, platform, tenant string) (Cause, store.Time) {
	partner, _ := identity.Partner(r, platform, store.ID(tenant))
	if partner.SuspendedAt == 0 {
		return "", 0
	}
	return PartnerSuspended, partner.SuspendedAt
}

// Hold is empty if Free can leave now.
func (m *Money) Hold(r store.Reader, now store.Time) Hold {
	rail, _ := payment.RailOf(r, m.Tenant) // Pay tells of a missing bank account.
	usesBank := rail == payment.Bank && (m.Exit == ToBank || m.Exit == AsDollars)
	switch {
	case screening.StopsCustomer(r, m.Tenant, m.Owner):
		return Screening
	case wallet.IsFrozen(r, m.Account):
		return Freeze
	case m.Free == 0:
		return Reserved
	case usesBank && !settlement.Covered(r, m.Tenant):
		return PartnerDebt
	case usesBank:
		return payment.HoldAfterRestore(r, m.Platform, m.leavesIn(), now)
	}
	return ""
}

// show is the grounds of a decision, so a request is stale once the cause or the free amount has changed.
func (m *Money) show() fsm.Object {
	return fsm.Object{Kind: fsm.AccountKind, ID: string(m.Account), Fields: []fsm.Field{
		{Name: "unclaimed because", Value: string(m.Cause)},
		{Name: "free to leave", Value: money.Text(m.Free, m.Currency)},
	}}
}
