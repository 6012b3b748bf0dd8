package screening

import (
	"fmt"

	"coffer/fsm"
)

// Show implements fsm.Shown. It leaves out the subject of the case, because every operator can read the result.
func (c *Case) Show() fsm.Object {
	return fsm.Object{Kind: "case", ID: string(c.ID), Fields: []fsm.Field{
		{Name: "status", Value: string(c.Status)},
	}}
}

// Show implements fsm.Shown. It returns the fields that an approver sees on a request that changes this row.
func (l *List) Show() fsm.Object {
	return fsm.Object{Kind: "sanctions list", ID: l.Name, Fields: []fsm.Field{
		{Name: "version", Value: fmt.Sprint(l.Version)},
	}}
}

// Show implements fsm.Shown. It returns the fields that an approver sees on a request that changes this row.
func (m *Monitor) Show() fsm.Object {
	return fsm.Object{Kind: "rules of monitoring", Fields: []fsm.Field{
		{Name: "version", Value: fmt.Sprint(m.Version)},
	}}
}
