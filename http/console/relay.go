package console

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
)

// Send calls the API and decodes its answer into out, which may be nil. No view may be
// open. Its error is for Explain.
func (v *Visit) Send(r Request, out any) error {
	var answer recorder
	if err := v.relay(&answer, r, v.Request.PostFormValue("key")); err != nil || out == nil {
		return err
	}
	return json.Unmarshal(answer.Bytes(), out)
}

// Forward answers with what the API answers, such as a file whose readers are recorded.
func (v *Visit) Forward(r Request) api.Responder {
	return ResponderFunc(func(w http.ResponseWriter) error {
		if err := v.relay(w, r, ""); err != nil {
			return v.Refused("This cannot be shown", err).Respond(v.Call, w)
		}
		return nil
	})
}

// ResponderFunc writes an answer itself.
type ResponderFunc func(http.ResponseWriter) error

// Respond calls the function.
func (f ResponderFunc) Respond(_ *api.Call, w http.ResponseWriter) error { return f(w) }

func (v *Visit) relay(w http.ResponseWriter, r Request, key string) error {
	as, err := v.credential(r.As)
	if err != nil {
		return err
	}
	as.Tenant = v.console.tenant
	var body []byte
	if len(r.Body) > 0 {
		if body, err = json.Marshal(r.Body); err != nil {
			return err
		}
	}
	request, err := http.NewRequestWithContext(v.Request.Context(), r.Method, r.Path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	if key != "" {
		request.Header.Set("Idempotency-Key", key+r.Step)
	}
	err = v.Call.Relay(w, request, as)
	if err != nil && refusalOf(err).Problem.Code == api.CodeForbidden {
		v.recordDenial(r.Method, strings.TrimPrefix(request.URL.Path, v.console.root))
	}
	return err
}

// credential is the reader as the API knows them.
func (v *Visit) credential(d Desk) (api.Credential, error) {
	switch {
	case v.who.Kind != fsm.User:
		return api.Credential{}, nil
	case d == Desk{}:
		return api.Credential{Scheme: api.Bearer.Schemes()[0], Actor: v.who}, nil
	case !v.Holds(d.Role):
		return api.Credential{}, identity.ErrForbidden
	}
	return api.Credential{Scheme: d.Scheme, Actor: OperatorOf(d.Platform, v.who)}, nil
}

// OperatorOf is a user as an operator of a platform. The caller has checked their role.
func OperatorOf(platform string, user fsm.Actor) fsm.Actor {
	return fsm.Actor{Kind: fsm.Operator, ID: user.ID, From: user.ID + "@" + platform, Tenant: platform}
}

// recorder keeps an answer of the API.
type recorder struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorder) Header() http.Header {
	if r.header == nil {
		r.header = http.Header{}
	}
	return r.header
}

func (r *recorder) WriteHeader(status int) { r.status = status }

// relayed is the scheme under which the console calls as its reader. No request from outside has it.
var relayed = api.Scheme{
	Name: api.Bearer.Schemes()[0], Identify: func(*http.Request) (fsm.Actor, error) { return fsm.Actor{}, api.ErrNoCredential },
}
