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

// waitsForScreening is all that staff learn of a case unless they are officers or auditors.
const waitsForScreening HTML = "It waits for screening"

// SeesCase reports whether the reader may know of a case of screening. An officer sees those of their
// office's APIs, an auditor those of the tenants that they see, and nobody their own.
func (v *Visit) SeesCase(c *screening.Case) bool {
	mayRead := v.Holds(screening.Officers(v.console.tenant)) || v.Holds(identity.Auditor) && v.Sees(c.Subject.Tenant)
	return mayRead && c.ID != "" && c.Sees(v.View, v.who)
}

// seesActOn decides on a line of the audit log. A refused request may name a case that does not exist.
func (v *Visit) seesActOn(id store.ID) bool {
	c, exists := screening.CaseOf(v.View, id)
	if !exists {
		return v.console.main() && v.Holds(identity.Auditor)
	}
	return v.SeesCase(&c)
}

// hidesCaseWork keeps what officers do out of the recent activity of other staff. A node does not
// remember what a request for approval was about, so all those of an officer are left out.
func (v *Visit) hidesCaseWork(a *fsm.Answered) bool {
	mayBeOnCase := strings.HasPrefix(a.Command, "approval.") || strings.HasPrefix(a.Command, "screening.")
	if !mayBeOnCase || a.Actor.Kind != fsm.User || v.Reads(identity.ScreeningOfficer) {
		return false
	}
	u, _ := identity.Get(v.View, a.Actor.Tenant, store.ID(a.Actor.ID))
	return slices.Contains(identity.RolesOf(v.View, u), identity.ScreeningOfficer)
}

// isOutdatedDecision reports whether a case or a request has changed since its form was made.
func isOutdatedDecision(r *api.Refusal) bool {
	return slices.Contains([]string{approval.ErrStale.Code, screening.ErrRevised.Code, screening.ErrUnfit.Code, screening.ErrNoDraft.Code}, r.Problem.Code)
}

// AwaitScreening says on a card that screening holds its matter, and leaves it only the acts that
// still work, which never include an approval. The owner of the matter reads only that it is their own.
func (v *Visit) AwaitScreening(c *Card, owner store.ID, left ...Ask) {
	c.Acts = left
	if owner != "" && v.Is(owner) {
		c.BarApproval(ReadersOwn)
		return
	}
	c.BarApproval(waitsForScreening)
}

// IsScreened reports whether screening holds a payout that no bank has, or stops its owner.
func (v *Visit) IsScreened(p *payment.Payment) bool {
	return p.Held(v.View) || p.Undispatched() && wallet.Screened(v.View, p.Wallet)
}

// CheckScreening is AwaitScreening for a payout that IsScreened. While only its owner is stopped, the
// act that gives the money back to them stays. Call it once the acts are set.
func (v *Visit) CheckScreening(c *Card, p *payment.Payment, giveBack Ask) {
	switch {
	case p.Held(v.View):
		v.AwaitScreening(c, p.Owner)
	case v.IsScreened(p):
		v.AwaitScreening(c, p.Owner, giveBack)
	}
}
