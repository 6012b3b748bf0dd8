package cms

import (
	"encoding/json"

	"coffer/fsm"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

func utilityRoutes() []api.Route {
	return []api.Route{
		api.Post("/platform/cms/workflow/next-status", nextStatus, api.Spec{Summary: "Ask whether an editorial step is possible", Permission: rbac.AskWorkflow, ReadOnly: true}),
		api.Post("/platform/i18n/message", translate, api.Spec{
			Summary: "Look up a translation and fill it in", Permission: rbac.Translate, ReadOnly: true, Rejections: fsm.Rejections{content.ErrNoDocument},
		}),
	}
}

type workflowRequest struct {
	Kind   content.Kind   `json:"kind" validate:"required,oneof=legal help email landing" doc:"All kinds have the same steps"`
	Status content.Status `json:"current_status" validate:"required,oneof=draft in_review approved published superseded archived"`
	Action content.Action `json:"action" validate:"required,oneof=submit return approve publish archive"`
}

type workflowResponse struct {
	Allowed bool             `json:"allowed"`
	Next    *string          `json:"next_status"`
	Actions []content.Action `json:"allowed_actions"`
}

func nextStatus(c *api.Call, in workflowRequest) (workflowResponse, error) {
	next, allowed := in.Status.After(in.Action)
	err := c.Read(func(*store.View) error { return nil }) // session and role are checked in a view
	return workflowResponse{allowed, wire.Text(next), in.Status.Actions()}, err
}

type messageRequest struct {
	Key string `json:"key" validate:"required,max=120"`
	language
	Args api.JSON `json:"args" validate:"object,max=16384" doc:"Texts, numbers or flags for each {name}"`
}

type messageResponse struct {
	Message string `json:"message"`
	Locale  string `json:"locale" doc:"The one found"`
	Bundle  int64  `json:"bundle_version"`
}

func translate(c *api.Call, in messageRequest) (out messageResponse, err error) {
	values, err := valuesOf("args", in.Args)
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		text, ok := platform.Translate(v, in.Key, in.locales(c)...)
		if !ok {
			return content.ErrNoDocument
		}
		out = messageResponse{wire.Fill(text.Words, values), text.Locale, platform.Current(v).Bundle}
		return nil
	})
	return out, err
}

// valuesOf reads the members of an object as texts. Numbers keep their digits, and null is no value.
func valuesOf(field string, object api.JSON) (map[string]string, error) {
	var members map[string]api.JSON
	_ = json.Unmarshal(object, &members) // it is an object, or absent
	values := map[string]string{}
	for name, member := range members {
		text := string(member)
		switch member.Kind() {
		case '{', '[':
			return nil, api.Invalid(field, "must contain only strings, numbers or booleans")
		case 'n':
			continue
		case '"':
			_ = json.Unmarshal(member, &text) // it is a string
		}
		values[name] = text
	}
	return values, nil
}
