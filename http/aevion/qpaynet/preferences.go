package qpaynet

import (
	"slices"

	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/service/notice"
	"coffer/store"
)

type preferencesView struct {
	EmailEnabled   bool     `json:"emailEnabled"`
	InAppEnabled   bool     `json:"inAppEnabled"`
	MutedKinds     []string `json:"mutedKinds"`
	AvailableKinds []string `json:"availableKinds"`
}

func preferencesOf(p outbox.Preferences) preferencesView {
	return preferencesView{!p.NoMail, !p.NoList, append([]string{}, p.Muted...), notice.Kinds()}
}

func (a *Area) preferences(c *api.Call, _ api.Empty) (out preferencesView, err error) {
	err = c.Read(func(v *store.View) error {
		out = preferencesOf(outbox.InboxOf(v, user(c)).Wants)
		return nil
	})
	return out, err
}

type preferRequest struct {
	EmailEnabled api.Optional[bool] `json:"emailEnabled,omitzero"`
	InAppEnabled api.Optional[bool] `json:"inAppEnabled,omitzero"`
	MutedKinds   []string           `json:"mutedKinds,omitempty" validate:"max=50" doc:"Some of availableKinds; all that are muted"`
}

// Check wants kinds that there are.
func (r *preferRequest) Check() *api.Violation {
	kinds := notice.Kinds()
	for _, kind := range r.MutedKinds {
		if !slices.Contains(kinds, kind) {
			return binding.NotOneOf("mutedKinds", kinds)
		}
	}
	slices.Sort(r.MutedKinds)
	r.MutedKinds = slices.Compact(r.MutedKinds)
	return nil
}

type preferResponse struct {
	OK bool `json:"ok"`
	preferencesView
}

func (a *Area) prefer(c *api.Call, in preferRequest) (preferResponse, error) {
	wants, err := outbox.ChangePreferences.Submit(c, a.Proposer, outbox.Wish{
		SetMail: in.EmailEnabled.Given(), Mail: in.EmailEnabled.Value, SetList: in.InAppEnabled.Given(), List: in.InAppEnabled.Value,
		SetMuted: in.MutedKinds != nil, Muted: in.MutedKinds,
	})
	return preferResponse{OK: true, preferencesView: preferencesOf(wants)}, err
}
