package console

import (
	"fmt"

	"coffer/fsm"
	"coffer/http/api"
)

// audit holds the answers of an audited page back until the look is on record.
func (p *Page) audit(get func(*Visit) (api.Responder, error)) func(*Visit) (api.Responder, error) {
	return func(v *Visit) (api.Responder, error) {
		answer, err := get(v)
		if err == nil && p.Audited != nil {
			err = v.recordLook(*p.Audited)
		}
		if err != nil {
			return nil, err
		}
		return answer, nil
	}
}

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
