package regulatory

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains. Its commands are those of the domains that write reports.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "regulatory",
		Tables:     fsm.Tables{Unbound: []store.Shape{reports}},
		Invariants: []fsm.Invariant{{Name: "superseded reports and their successors name each other", Check: reportsLinked}},
	}
}

func reportsLinked(v *store.View) error {
	for _, r := range reports.Scan(v, store.All{}, nil) {
		if next, _ := reports.Get(v, r.SupersededBy); (r.Status == Superseded) != (next.Filing.Supersedes == r.ID) {
			return fmt.Errorf("report %s is %s with the successor %q", r.ID, r.Status, r.SupersededBy)
		}
		if former, _ := reports.Get(v, r.Filing.Supersedes); r.Filing.Supersedes != "" && former.SupersededBy != r.ID {
			return fmt.Errorf("report %s supersedes %s, which does not say so", r.ID, r.Filing.Supersedes)
		}
	}
	return nil
}
