package client

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// All credentials descend from the first one, which the nodes' secrets make, and whoever issues a credential can replace it.
// So one person may hold any two credentials. Outside development mode, the second person for a credential is
// therefore a member of staff in the console.

const (
	// Treasury is the scope with which people report what the bank says, set credit limits and decide disputes.
	Treasury = "treasury"
	// network is the scope of the card processor, whose messages create money.
	network = "network"
)

// spending are the scopes with which a credential can send holders' money away, or get a card that pays with it.
var spending = []string{issuing, "transfer", "reveal", "cardpage", "fulfilment", network}

func canSpend(scopes []string) bool {
	return slices.ContainsFunc(scopes, func(scope string) bool { return slices.Contains(spending, scope) })
}

// needsApprover reports whether a new credential for the acting app can move other people's money. The money in a partner's
// app is that partner's own business, so there only the card processor's scope counts.
func needsApprover(ctx *fsm.Context, scopes []string) bool {
	if store.ID(ctx.Actor.Tenant) == Founded(ctx).Tenant {
		return canSpend(scopes)
	}
	return slices.Contains(scopes, network)
}

// CredentialsTakeTwo reports whether a member of staff must approve what lets a credential create or spend money.
func CredentialsTakeTwo(r store.Reader) bool {
	return settings.InProduction(r) && !legacyCredentialActsAlone(r)
}

// approveCredential asks for the approver of a new credential.
func approveCredential(ctx *fsm.Context, wanted identity.WantedKey) error {
	if !CredentialsTakeTwo(ctx) {
		return nil
	}
	return identity.RequireKeyApproval(ctx, wanted)
}

// ActsAsStaff marks the command as one that a person does by hand, with a credential of the given scope. The audit log then
// records the command, and the hash chain gives its postings the source of staff.
func ActsAsStaff(ctx *fsm.Context, scope string) {
	if !fsm.LegacyTreatsKeysAsPrograms(ctx) && ctx.Approver == "" {
		ctx.ActsAsStaff([]string{scope})
	}
}

// ErrFirstCredential refuses the first credential what only a credential with an approver may do.
var ErrFirstCredential = identity.ErrScopeMissing.With(fsm.Text("field", "scope"), fsm.Text("reason",
	"the first credential may not send money, work with cards or speak for the card network, because one person holds it; "+
		"create a credential for this work with POST /as/api/v1/credentials"))

// RefuseFirst returns ErrFirstCredential if the first credential acts. Each command that lets money leave an account, hands
// out a card or its data, or books a message of the card network calls it first.
func RefuseFirst(ctx *fsm.Context) error {
	if CredentialsTakeTwo(ctx) && store.ID(ctx.Actor.ID) == Founded(ctx).Key {
		return ErrFirstCredential
	}
	return nil
}
