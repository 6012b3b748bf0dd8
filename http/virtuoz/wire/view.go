package wire

import (
	"coffer/fsm/approval"
	"coffer/http/api"
	"coffer/store"
)

// Text is a member that is null while it is empty.
func Text[T ~string](text T) *string {
	if text == "" {
		return nil
	}
	return new(string(text))
}

// Time is a member that is null until it has happened.
func Time(at store.Time) *api.Time {
	if at == 0 {
		return nil
	}
	return new(api.Time(at))
}

// Approvals says how far a decision of several people has come.
type Approvals struct {
	Required int         `json:"required"`
	Given    int         `json:"given"`
	By       *[]Approver `json:"by" nullable:"true" doc:"null for customers"`
}

// Approver is one who has agreed.
type Approver struct {
	User store.ID `json:"user_id"`
	At   api.Time `json:"at"`
}

// ApprovalsOf shows a count, which is null while it asks for nobody. Only staff see who agreed.
func ApprovalsOf(count approval.Count, staff bool) *Approvals {
	if count.Required == 0 {
		return nil
	}
	shown := &Approvals{Required: int(count.Required), Given: len(count.By)}
	if staff {
		shown.By = new([]Approver)
		for _, a := range count.By {
			*shown.By = append(*shown.By, Approver{a.User, api.Time(a.At)})
		}
	}
	return shown
}
