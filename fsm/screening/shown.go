package screening

import (
	"fmt"

	"coffer/fsm"
)

// Show names no subject, because any operator reads it.
func (c *Case) Show() fsm.Object {
	return fsm.Object{Kind: "case", ID: string(c.ID), Fields: []fsm.Field{
		{Name: "status", Value: string(c.Status)},
	}}
}

// Show is what a second person sees of it.
func (l *List) Show() fsm.Object {
	return fsm.Object{Kind: "sanctions list", ID: l.Name, Fields: []fsm.Field{
		{Name: "version", Value: fmt.Sprint(l.Version)},
	}}
}

// Show is what a second person sees of it.
func (m *Monitor) Show() fsm.Object {
	return fsm.Object{Kind: "rules of monitoring", Fields: []fsm.Field{
		{Name: "version", Value: fmt.Sprint(m.Version)},
	}}
}
