package console

import (
	"fmt"

	"coffer/fsm"
	"coffer/http/api"
)

// recordLook puts the address of this page on the record of operators. No view may be open.
func (v *Visit) recordLook(d Desk) error {
	as, err := v.credential(d)
	if err != nil {
		return err
	}
	note := fsm.Note{Action: "look", About: v.Request.URL.Path}
	if _, err := fsm.RecordAction.Submit(looker{v.Call.Aside(), as.Actor}, v.console.Proposer, note); err != nil {
		return fmt.Errorf("%w: record a look: %v", api.ErrNotApplied, err)
	}
	return nil
}

// looker is the reader as the operator of a desk.
type looker struct {
	fsm.Caller
	operator fsm.Actor
}

func (l looker) Origin() fsm.Origin {
	return fsm.Origin{Actor: l.operator, RequestID: fsm.NewRequestID()}
}
