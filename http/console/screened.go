package console

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/store"
)

// waitsForScreening is all that staff learn about a screening case, unless they are screening officers or auditors.
const waitsForScreening HTML = "Sanctions screening has not cleared this item yet"

// SeesCase reports whether the reader may know of a screening case. A screening officer sees the cases of the APIs in their
// console, and an auditor sees those of the tenants that they may see. Nobody sees a case about themselves.
func (v *Visit) SeesCase(c *screening.Case) bool {
	mayRead := v.Holds(screening.Officers(v.console.tenant)) || v.Holds(identity.Auditor) && v.Sees(c.Subject.Tenant)
	return mayRead && c.ID != "" && c.Sees(v.View, v.who)
}

// seesActOn reports whether the reader may see a line of the audit log about the screening case with the given id. A rejected
// request may name a case that does not exist. Only auditors of the main console see such a line.
func (v *Visit) seesActOn(id store.ID) bool {
	c, exists := screening.CaseOf(v.View, id)
	if !exists {
		return v.console.main() && v.Holds(identity.Auditor)
	}
	return v.SeesCase(&c)
}

// hidesCaseWork reports whether a command must be left out of the recent activity that the reader sees, so that other staff do
// not learn about the work of screening officers. The recent activity does not record what an approval request was about, so
// all approval commands of an officer are hidden.
func (v *Visit) hidesCaseWork(a *fsm.Answered) bool {
	mayBeOnCase := strings.HasPrefix(a.Command, "approval.") || strings.HasPrefix(a.Command, "screening.")
	if !mayBeOnCase || a.Actor.Kind != fsm.User || v.Reads(identity.ScreeningOfficer) {
		return false
	}
	u, _ := identity.Get(v.View, a.Actor.Tenant, store.ID(a.Actor.ID))
	return slices.Contains(identity.RolesOf(v.View, u), identity.ScreeningOfficer)
}

// isOutdatedDecision reports whether an error means that a screening case or an approval request has changed since the form for
// deciding it was rendered.
func isOutdatedDecision(r *api.Refusal) bool {
	return slices.Contains([]string{approval.ErrStale.Code, screening.ErrRevised.Code, screening.ErrUnfit.Code, screening.ErrNoDraft.Code}, r.Problem.Code)
}

// AwaitScreening marks a Card as held by screening. It replaces the Card's actions with left, the ones that still work, and
// always removes the approve action. If the reader is the item's owner, the Card says only that the item concerns their own
// account, so that they do not learn of the screening.
func (v *Visit) AwaitScreening(c *Card, owner store.ID, left ...Ask) {
	c.Acts = left
	if owner != "" && v.Is(owner) {
		c.BarApproval(ReadersOwn)
		return
	}
	c.BarApproval(waitsForScreening)
}

// IsScreened reports whether screening blocks a payout that has not gone to the bank yet, by holding the payout itself or by
// stopping its owner.
func (v *Visit) IsScreened(p *payment.Payment) bool {
	return p.Held(v.View) || p.Undispatched() && wallet.Screened(v.View, p.Wallet)
}

// CheckScreening calls AwaitScreening if IsScreened is true for the payout. If screening has stopped only the owner, and does
// not hold the payout itself, the Card keeps giveBack, the action that returns the money to the owner. Call it after Acts is
// set.
func (v *Visit) CheckScreening(c *Card, p *payment.Payment, giveBack Ask) {
	switch {
	case p.Held(v.View):
		v.AwaitScreening(c, p.Owner)
	case v.IsScreened(p):
		v.AwaitScreening(c, p.Owner, giveBack)
	}
}
