package member

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "member",
		Tables: fsm.Tables{
			Bound:   []store.Shape{accounts},
			Unbound: []store.Shape{nominations},
		},
		Commands: []fsm.Handler{
			fsm.Handle(Register, register), fsm.Handle(ConfirmEmail, confirmEmail), fsm.Handle(ResetPassword, resetPassword),
			fsm.Handle(LogIn, logIn), fsm.Handle(FinishLogin, finishLogin), fsm.Handle(Refresh, refresh),
			fsm.Handle(EndSession, endSession), fsm.Handle(EndSessions, endSessions),
			fsm.Handle(EnrolFactor, identity.OfferBriefly), fsm.Handle(ShowCode, showCode), fsm.Handle(DisableFactor, identity.DropFactor),
			fsm.Handle(Appoint, appoint), fsm.Handle(ChangeStatus, changeStatus), fsm.Handle(RemoveFactor, removeFactor),
		},
		Listens: []fsm.Listener{
			identity.Changed.Listen(userChanged), identity.SessionEnded.Listen(sessionEnded), identity.Suspended.Listen(userSuspended),
			identity.AccountDeleted.Listen(Closed.follow), identity.Erased.Listen(Erased.follow), identity.AccountOpened.Listen(enlist),
		},
		Invariants: []fsm.Invariant{{Name: "members stand as their users do", Check: standAlike}},
	}
}

func standAlike(v *store.View) error {
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		u, known := identity.Get(v, identity.VirtuOZ, a.User)
		gone := a.Status == Closed || a.Status == Erased
		if !known || gone != (u.DeletedAt != 0) || !gone && (a.Status == Suspended) != (u.SuspendedAt != 0) {
			return fmt.Errorf("member %s is %s: known %v, deleted at %d, suspended at %d", a.User, a.Status, known, u.DeletedAt, u.SuspendedAt)
		}
	}
	return nil
}
