package veilnetx

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/service/chainlog"
	"coffer/store"
)

// logRoutes serve the Merkle log. Users of AEVION see more of it than strangers.
func (a *Area) logRoutes() []api.Route {
	return chainlog.Routes(a.Services, chainlog.Readers{
		Credential: api.PublicOrBearer, SeesAll: wire.SeesPayments, Concerns: a.concerns, MayOpen: a.mayOpen, Declare: declareReaders,
	})
}

func declareReaders(spec api.Spec, hasContent bool) api.Spec {
	if hasContent {
		spec.Auth = api.BearerOptional
		spec.Description += " It holds the content for both sides of a transfer, for whoever caused the entry, and for auditors."
	}
	return wire.Private(spec)
}

// mayOpen tells who sees the accounts that an entry names. Only a transfer is open to both
// sides: a donor or the holder of a mask stays hidden from whom they pay.
func (a *Area) mayOpen(v *store.View, who fsm.Actor, f *ledger.Fact) bool {
	if who.Kind != fsm.User {
		return false
	}
	return causedBy(a.ChainKeys, f, store.ID(who.ID)) || f.Kind == "transfer" && ownsLeg(v, who, f) || identity.Holds(v, who, identity.Auditor)
}

// concerns tells who sees an entry of a private ledger without a role: its parties, and
// everybody if it is an announcement.
func (a *Area) concerns(v *store.View, who fsm.Actor, f *ledger.Fact) bool {
	return chainlog.IsAnnouncement(f.Kind) || who.Kind == fsm.User && (causedBy(a.ChainKeys, f, store.ID(who.ID)) || ownsLeg(v, who, f))
}

func ownsLeg(v *store.View, user fsm.Actor, f *ledger.Fact) bool {
	return slices.ContainsFunc(f.Legs, func(leg ledger.Leg) bool {
		account, _ := ledger.Get(v, leg.Account)
		return string(account.Owner) == user.ID
	})
}
