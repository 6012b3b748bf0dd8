package api

import (
	"fmt"
	"strings"

	"coffer/fsm"
)

// longestLook bounds what the record keeps of an address, in bytes.
const longestLook = 500

// record puts a read on the record of operators. Nothing is shown unless that has worked.
func (c *Call) record() error {
	about := c.request.URL.EscapedPath()
	if c.target.binder.query {
		about = c.request.URL.RequestURI()
	}
	note := fsm.Note{Action: "look", About: strings.ToValidUTF8(about[:min(len(about), longestLook)], "")}
	reader := c.actor
	if reader.Kind == fsm.User { // staff stand there as they do for the console
		reader = fsm.Actor{Kind: fsm.Operator, ID: reader.ID, From: reader.ID + "@" + reader.Tenant, Tenant: reader.Tenant}
	}
	if _, err := fsm.RecordAction.Submit(aside{c, reader}, c.mux.options.Proposer, note); err != nil {
		return fmt.Errorf("%w: record a look: %v", ErrNotApplied, err)
	}
	return nil
}
