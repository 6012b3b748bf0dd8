package admin

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/store"
)

// This file tells operators about the keys from before version 7 that staff may have seen.

// keyedAPI is a payment API whose staff issue keys for its customers.
type keyedAPI struct {
	name, title string
	route       string // by which a key replaces itself
	acts        string // what needs an approver
}

var keyedAPIs = []keyedAPI{
	{identity.Qash, "Qash", "POST /api/v1/partner/key/replace", "payouts, deposits and transfers"},
	{identity.VaultsPay, "VaultsPay", "POST /as/api/v1/replace-credential", "transfers, card data, PINs, card activations, changes of a card's account, refunds, reversals and new credentials"},
	{identity.MyPayVerse, "MyPayVerse", "POST /api/v1/customers/key/replace", "payouts"},
}

// seenKeys tells which keys will need an approver. It is an obstacle if the console has nobody for that role. At MyPayVerse,
// the customers' own approvers decide.
func (u upgrade) seenKeys() (notices []Notice) {
	if store.VersionOf(u.view) >= 7 || !identity.LimitsExposedKeys(u.view) {
		return nil
	}
	for _, api := range keyedAPIs {
		seen := modules.LegacyKeysSeenByStaff(u.view, api.name)
		if len(seen) == 0 || !u.serves(api.name) {
			continue
		}
		name := api.name + "-keys"
		text := fmt.Sprintf("Staff may have seen %s of %s: %s. With such a key, %s need an approver until its holder replaces it with %s.",
			english.Plural(len(seen), "key", ""), api.title, nameKeys(u.view, seen), api.acts, api.route)
		role := approval.ApproverRoles[api.name]
		if role == "" || hasApprover(u.view, role) {
			notices = append(notices, attention(true, name, text)...)
			continue
		}
		notices = append(notices, u.lockout(name, text+" Nobody could approve them.",
			u.withServingProgram("Invite somebody with coffer user invite EMAIL --role "+role+", and have them accept the invitation."))...)
	}
	return notices
}

// hasApprover reports whether somebody who can sign in has a role. An invitation does not count until it is accepted.
func hasApprover(r store.Reader, role string) bool {
	return slices.ContainsFunc(staffOf(r, identity.AEVION), func(user identity.User) bool {
		credential, isLocal := identity.CredentialOf(r, user)
		return (!isLocal || credential.Hash != "") && slices.Contains(identity.RolesOf(r, user), role)
	})
}

// seenKeyQueues returns a Queue for each API with keys that need an approver until they are replaced.
func seenKeyQueues(r store.Reader, now store.Time) (queues []Queue) {
	for _, api := range keyedAPIs {
		seen := slices.DeleteFunc(identity.PartnerKeys(r, api.name), func(k identity.Key) bool {
			hasExpired := k.ExpiresAt != 0 && k.ExpiresAt <= now
			return k.Exposure != identity.SeenByStaff || !k.MustBeReplaced(r) || hasExpired
		})
		if len(seen) > 0 {
			where := nameKeys(r, seen) + ", to be replaced with " + api.route
			queues = append(queues, Queue{Kind: "keys of " + api.title + " that staff may have seen", Count: min(len(seen), MaxCounted), Where: where})
		}
	}
	return queues
}

// nameKeys names the first keys with their partners.
func nameKeys(r store.Reader, keys []identity.Key) string {
	const most = 20
	var names []string
	for _, k := range keys[:min(len(keys), most)] {
		partner, _ := identity.Partner(r, identity.PlatformOf(r, k.Tenant), store.ID(k.Tenant))
		names = append(names, fmt.Sprintf("%s of %s", k.ID, partner.Name))
	}
	if len(keys) > most {
		names = append(names, fmt.Sprint("and ", len(keys)-most, " more"))
	}
	return strings.Join(names, ", ")
}
