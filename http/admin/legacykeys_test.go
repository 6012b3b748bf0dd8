package admin

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

func TestKeysThatStaffMayHaveSeenAreAnObstacleWhileNobodyCouldApprove(t *testing.T) {
	b := beganAt(t, 6)
	quinn := b.Register("quinn@example.org")
	key := b.NewPartner().Server
	wantNotice(b, planOf(b), "qash-keys", isAbsent)
	goLive(b)
	wantNotice(b, planOf(b), "qash-keys", isObstacle, key.ID+" of Example SAS", "/partner/key/replace", "--role qash-operator", AcceptLockoutsFlag)
	grantRole(b, quinn, identity.QashOperator)
	wantNotice(b, planOf(b), "qash-keys", needsAttention, key.ID)
	bank.By(b, key, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "own"})
	wantNotice(b, planOf(b), "qash-keys", isAbsent)
}

func TestTheStatusListsAKeyThatStaffMayHaveSeenUntilItIsReplaced(t *testing.T) {
	b := beganAt(t, 6)
	key := b.NewPartner().Server
	b.GoLiveWithOldKeys()
	want := Queue{"keys of Qash that staff may have seen", 1, key.ID + " of Example SAS, to be replaced with POST /api/v1/partner/key/replace"}
	b.Read(func(v *store.View) { b.Equal(seenKeyQueues(v, b.Clock), []Queue{want}) })
	bank.By(b, key, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "own"})
	b.Read(func(v *store.View) { b.Equal(len(seenKeyQueues(v, b.Clock)), 0) })
}

func TestAnOpenInvitationDoesNotClearTheObstacleOfOldKeys(t *testing.T) {
	b := beganAt(t, 6)
	b.NewPartner()
	account := bank.By(b, bank.Root, identity.OpenAccount, identity.Invitee{
		Tenant: identity.AEVION, User: identity.Register{Email: "quinn@example.org"}, Role: identity.QashOperator,
	})
	bank.By(b, bank.Root, identity.Invite, identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: account.ID}, Role: identity.QashOperator})
	goLive(b)
	wantNotice(b, planOf(b), "qash-keys", isObstacle, "accept the invitation")
}
