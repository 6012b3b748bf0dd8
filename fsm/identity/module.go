package identity

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "identity",
		Tables: fsm.Tables{
			Bound: []store.Shape{tenants, users},
			Unbound: []store.Shape{
				grants, keys, credentials, factors, guessed, challenged, missed, paced,
				sessions, dataKeys, keyVersions, auditRows, trailEnds, censuses, statusCounts, addresses, keyPermits,
			},
		},
		Commands: []fsm.Handler{
			fsm.Handle(CreateTenant, createTenant), fsm.Handle(VerifyEmail, verifyEmail),
			fsm.Handle(GrantRole, grantRole), fsm.Handle(RevokeRole, revokeRole),
			fsm.Handle(CreateKey, createKey), fsm.Handle(RevokeKey, revokeKey),
			fsm.Handle(SuspendUser, suspendUser), fsm.Handle(ResumeUser, resumeUser), fsm.Handle(JudgeUser, judgeUser),
			fsm.Handle(RegisterUser, register), fsm.Handle(StartSession, startSession),
			fsm.Handle(RecordFailure, recordFailure), fsm.Handle(RenameUser, rename),
			fsm.Handle(SetPassword, setPassword), fsm.Handle(RevokeSession, revokeSession),
			fsm.Handle(RevokeOthers, revokeOthers), fsm.Handle(DeleteAccount, deleteAccount),
			fsm.Handle(UseKeyVersion, useKeyVersion), fsm.Handle(RewrapDataKeys, rewrapDataKeys),
			fsm.Handle(DestroyDataKeys, destroyDataKeys),
			fsm.Handle(OfferFactor, offerFactor), fsm.Handle(ConfirmFactor, confirmFactor),
			fsm.Handle(RemoveFactor, removeFactor), fsm.Handle(ResetFactor, resetFactor), fsm.Handle(OfferReset, offerReset),
			fsm.Handle(RequestLetter, requestLetter), fsm.Handle(ReplacePassword, replacePassword),
			fsm.Handle(ProveAddress, proveAddressOf), fsm.Handle(OpenAccount, openAccount), fsm.Handle(Invite, invite),
			fsm.Handle(AddPartner, addPartner), fsm.Handle(SuspendPartner, suspendPartner),
			fsm.Handle(IssuePartnerKey, issuePartnerKey), fsm.Handle(RevokePartnerKey, revokePartnerKey),
			fsm.Handle(AllowKey, allowKey), fsm.Handle(AllowKeyUse, allowKeyUse), fsm.Handle(ReplaceOwnKey, replaceOwnKey),
			fsm.Handle(Apply, apply), fsm.Handle(RequestOTP, requestOTP), fsm.Handle(RedeemOTP, redeemOTP),
			fsm.Handle(StartVerified, startVerified), fsm.Handle(ResetByOTP, resetByOTP),
			fsm.Handle(EnrolUser, enrol), fsm.Handle(ChangeStatus, changeStatus),
		},
		Before:   before,
		Refusals: fsm.Rejections{ErrAuthRequired, ErrInvalidKey, ErrMustReplace, ErrForeignUser, ErrNotActive},
		Listens:  []fsm.Listener{fsm.ChecksSwitchedOn.Listen(markSeenPartnerKeys), fsm.StateRestored.Listen(revokeIssuedKeys)},
		Invariants: []fsm.Invariant{
			{Name: "the census counts the active users", Check: usersCounted},
			{Name: "enrolled users are counted by status", Check: statusesCounted},
			{Name: "sessions belong to users", Check: sessionOwners},
			{Name: "roles belong to users", Check: grantOwners},
			{Name: "API keys belong to tenants and their users", Check: keyOwners},
			{Name: "second factors belong to users", Check: factorOwners},
			{Name: "audit trails are whole", Check: trailsWhole},
			{Name: "data keys belong to users and versions", Check: wrappedKeys},
		},
	}
}

func sessionOwners(v *store.View) error {
	for _, s := range sessions.Scan(v, store.All{}, nil) {
		u, ok := users.Get(v, s.User)
		if !ok {
			return fmt.Errorf("session %s belongs to nobody", s.ID)
		}
		if u.Tenant != s.Tenant {
			return fmt.Errorf("session %s of tenant %q belongs to a user of %q", s.ID, s.Tenant, u.Tenant)
		}
		if (u.DeletedAt != 0 || u.SuspendedAt != 0) && s.RevokedAt == 0 {
			return fmt.Errorf("session %s of a deleted or suspended user is open", s.ID)
		}
	}
	return nil
}

func grantOwners(v *store.View) error {
	for _, g := range grants.Scan(v, store.All{}, nil) {
		u, ok := users.Get(v, g.User)
		if !ok || u.DeletedAt != 0 || !slices.Contains(RoleNames(u.Tenant), g.Role) {
			return fmt.Errorf("%s has the role %s: known %v, deleted %v, tenant %q", g.User, g.Role, ok, u.DeletedAt != 0, u.Tenant)
		}
	}
	return nil
}

func keyOwners(v *store.View) error {
	for _, k := range keys.Scan(v, store.All{}, nil) {
		if _, ok := Active(v, k.Tenant, k.Owner); !HasTenant(v, k.Tenant) || k.Owner != "" && !ok {
			return fmt.Errorf("key %s of tenant %q belongs to nobody: %q", k.ID, k.Tenant, k.Owner)
		}
	}
	return nil
}

func factorOwners(v *store.View) error {
	for _, f := range factors.Scan(v, store.All{}, nil) {
		u, ok := users.Get(v, f.User)
		if !ok || u.DeletedAt != 0 || f.Secret == "" || f.Since == 0 && len(f.Recovery) > 0 {
			return fmt.Errorf("second factor of %s: known %v, deleted %v, since %d with %d recovery codes", f.User, ok, u.DeletedAt != 0, f.Since, len(f.Recovery))
		}
	}
	return nil
}

// trailsWhole reads the journal in order, which is the only fast way through an archive.
func trailsWhole(v *store.View) error {
	found := map[store.Pair[store.Text, store.ID]]trailEnd{}
	for number := range auditRows.Length(v) {
		row := auditRows.At(v, number)
		key := store.PairOf(store.Text(row.Trail), row.User)
		if row.Before != found[key].Last {
			return fmt.Errorf("row %d does not follow the one before on trail %s of %s", number, row.Trail, row.User)
		}
		found[key] = trailEnd{row.Trail, row.User, number + 1, found[key].Count + 1}
	}
	for _, end := range trailEnds.Scan(v, store.All{}, nil) {
		if !users.Has(v, end.User) {
			return fmt.Errorf("trail %s belongs to nobody: %s", end.Trail, end.User)
		}
		if rows := found[store.PairOf(store.Text(end.Trail), end.User)]; rows != end {
			return fmt.Errorf("trail %s of %s has %d rows up to number %d, %d are counted up to %d", end.Trail, end.User, rows.Count, rows.Last, end.Count, end.Last)
		}
	}
	return nil
}
