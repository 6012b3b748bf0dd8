package approval

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// ApproverRoles has, for each platform, the role of the staff who approve what its employees ask for.
var ApproverRoles = map[string]string{identity.Qash: identity.QashOperator, identity.VaultsPay: identity.CardStaff}

// secondPerson asks for the approver whom a dangerous act needs.
func secondPerson(ctx *fsm.Context, act fsm.Danger) error {
	if act.Subject == "" {
		return secondOperator(ctx, act)
	}
	return secondEmployee(ctx, act)
}

// secondEmployee keeps the act of a platform's operator or administrative API key as a request for that platform's staff,
// and refuses it. If a colleague has asked for the same, two people want the act, and it may go on. A key never counts as
// such a colleague, because one person may hold many keys.
func secondEmployee(ctx *fsm.Context, act fsm.Danger) error {
	ctx.Announce(act.Command, act.Payload)
	w := employeeWish(ctx, act)
	effects, err := w.try(ctx)
	if err != nil {
		return err
	}
	earlier, isAsked := w.findEarlier(ctx)
	switch {
	case !isAsked && act.Command == identity.AllowKeyUse.Name && w.countAlike(ctx) >= identity.MaxPendingUses:
		return fsm.ErrApproverRequired.With(fsm.Number("max", identity.MaxPendingUses))
	case !isAsked:
	case act.Command == identity.AllowKeyUse.Name: // It never becomes stale, though each attempt encrypts its payee anew.
		return earlier.pending()
	case earlier.isStale(ctx, effects):
		earlier.Ending = Stale
		earlier.Expire(ctx)
	case earlier.AskedBy == w.AskedBy:
		return earlier.pending()
	default:
		earlier.attribute(ctx)
		decided(ctx, earlier, Approved, "")
		return nil
	}
	w.ID = ctx.NewID("apr")
	w.begin(ctx, effects)
	if w.KeyOf != "" { // The state machine itself records all that operators ask.
		fsm.Record(ctx, fsm.AuditRecord{Actor: w.recordedAsker(), Command: act.Command, Input: act.Payload, Waits: true})
	}
	return fsm.Declined(w.pending())
}

// employeeWish returns the request that the actor would make. It has no id yet.
func employeeWish(ctx *fsm.Context, act fsm.Danger) Wish {
	platform := identity.PlatformOf(ctx, ctx.Actor.Tenant)
	wanted := Act{Kind: act.Subject, Roles: []string{ApproverRoles[platform]}, Command: act.Command, Payload: act.Payload, Strict: true}
	w := WishOf(ctx.Actor, wanted, ctx.Now)
	if ctx.Actor.Kind == fsm.Key {
		w.KeyOf = ctx.Actor.Tenant
		w.Tenant = platform
	}
	return w
}

// findEarlier returns a pending request for the same act that the actor has made, or that the actor may approve.
func (w *Wish) findEarlier(ctx *fsm.Context) (Wish, bool) {
	for _, other := range In(ctx, w.Tenant, Waiting, nil) {
		isSame := other.Act.Command == w.Act.Command && other.Act.Kind == w.Act.Kind && other.ExpiresAt > ctx.Now
		if !isSame {
			continue
		}
		mayApprove := w.Operator && other.Operator && other.apart(ctx) == nil && other.Lapse(ctx) == ""
		if other.AskedBy == w.AskedBy || mayApprove {
			return other, true
		}
	}
	return Wish{}, false
}

// countAlike returns how many pending requests for the same command the author has made.
func (w *Wish) countAlike(ctx *fsm.Context) (count int) {
	for _, other := range In(ctx, w.Tenant, Waiting, nil) {
		if other.AskedBy == w.AskedBy && other.Act.Command == w.Act.Command && other.ExpiresAt > ctx.Now {
			count++
		}
	}
	return count
}

// pending tells the author of a request that it waits, and gives its id.
func (w *Wish) pending() *fsm.Rejection {
	return fsm.ErrApproverRequired.With(fsm.Text("approvalId", string(w.ID)))
}

// IsOfEmployee reports whether the request is one that fsm.Command.AgreedByStaff has made.
func (w *Wish) IsOfEmployee() bool {
	return ApproverRoles[w.Tenant] != "" && len(w.Act.Roles) > 0
}

// MayBeAuthor reports whether an operator of a platform cannot be told from the one who has made the request. A token and an
// account of the console may belong to one person, so both operators must be of the same kind.
func (w *Wish) MayBeAuthor(r store.Reader, operator store.ID) bool {
	isOfOtherKind := identity.TenantOf(r, operator) != identity.TenantOf(r, w.AskedBy)
	return w.Operator && (isOfOtherKind || identity.SamePerson(r, operator, w.AskedBy))
}

// recordedAsker is like asker, but leaves out the proof of an API key, which the audit log must not keep.
func (w *Wish) recordedAsker() fsm.Actor {
	who := w.asker()
	if who.Kind == fsm.Key {
		who.Session = ""
	}
	return who
}
