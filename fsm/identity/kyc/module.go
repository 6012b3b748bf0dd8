package kyc

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "kyc",
		Tables: fsm.Tables{Unbound: []store.Shape{cases, standings, claims}},
		Commands: []fsm.Handler{
			fsm.Handle(SubmitCase, submit), fsm.Handle(DecideSubmission, decideSubmission),
			fsm.Handle(OpenCase, openCase), fsm.Handle(AddDocuments, addDocuments),
			fsm.Handle(DecideCase, decideCase), fsm.Handle(ExpireCases, expireCases),
		},
		Listens: []fsm.Listener{identity.AccountDeleted.Listen(userLeaves), identity.Erased.Listen(userErased), identity.Judging.Listen(Unconcerned)},
		Invariants: []fsm.Invariant{
			{Name: "users stand as their latest case says", Check: standingsRight},
			{Name: "the files of cases are kept", Check: filesKept},
		},
	}
}

func standingsRight(v *store.View) error {
	for _, s := range standings.Scan(v, store.All{}, nil) {
		if k, _ := cases.Get(v, s.Case); k.User != s.User || k.Tenant != s.Tenant || k.Status != s.Status || k.Until != s.Until {
			return fmt.Errorf("%s of %q is %s by a case that says: %q of %q is %q", s.User, s.Tenant, s.Status, k.User, k.Tenant, k.Status)
		}
	}
	for _, k := range cases.Scan(v, store.All{}, nil) {
		s, ok := standings.Get(v, k.User)
		if latest := s.Case == k.ID; !ok || k.Replaced == latest || k.Replaced && !k.Status.over() {
			return fmt.Errorf("a case of %s is %s: replaced %v, the latest %v", k.User, k.Status, k.Replaced, latest)
		}
	}
	return nil
}

func filesKept(v *store.View) error {
	for _, k := range cases.Scan(v, store.All{}, nil) {
		for _, d := range k.Documents {
			if f, _ := file.Get(v, k.Tenant, d.File); d.File != "" && (f.Owner != k.User || f.Purpose != Purpose) {
				return fmt.Errorf("a case of %s has file %s, which is kept for %q of %q", k.User, d.File, f.Purpose, f.Owner)
			}
		}
	}
	return nil
}
