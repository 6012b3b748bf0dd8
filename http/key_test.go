package http

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
	"coffer/store"
)

// shop is a surface of many tenants whose servers have API keys.
type shop struct {
	*bank.Bank
	mux http.Handler
}

func (s *shop) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) error {
	v := s.View()
	defer v.Close()
	return read(v)
}

type keyRequest struct {
	Scopes []string `json:"scopes" validate:"required,max=9"`
}

type keyResponse struct {
	ID     store.ID `json:"id"`
	Key    string   `json:"key,omitempty"`
	Tenant string   `json:"tenant"`
}

const firstKey = "the-first-key-of-the-corner-shop!"

func newShop(t *testing.T) *shop {
	s := &shop{Bank: bank.New(t, fsmtest.Options{})}
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(s.Machine, identity.CreateTenant, identity.NewTenant{ID: "corner", Name: "Corner Shop"})
	tokens, err := secret.NewTokens([]byte(strings.Repeat("k", 32)), nil)
	if err != nil {
		t.Fatal(err)
	}
	keys := &auth.Keys{Header: "X-Api-Key", Prefix: "shop_live_", ID: "sk", Tokens: tokens, First: firstKey, FirstOf: "corner"}
	create := func(c *api.Call, in keyRequest) (keyResponse, error) {
		key, text, err := keys.Create(identity.NewKey{Scopes: in.Scopes}, func(n identity.NewKey) (identity.Key, error) {
			return identity.CreateKey.Submit(c, s.Proposer(), n)
		})
		return keyResponse{key.ID, text, key.Tenant}, err
	}
	who := func(c *api.Call, _ api.Empty) (out keyResponse, err error) {
		return out, c.Read(func(*store.View) error {
			out = keyResponse{ID: store.ID(c.Actor().ID), Tenant: c.Actor().Tenant}
			return nil
		})
	}
	s.mux, err = api.NewMux(api.Options{
		Surfaces: []api.Surface{{Name: "shop", Schemes: []api.Scheme{keys.Scheme("apiKey")}, Limits: perCaller, Areas: []api.Area{{
			Name: "shop", Envelope: api.ProblemDetails{}, Rejections: identity.KeyRejections.And(identity.ErrAuthRequired),
			Codes: api.Codes{"invalid_api_key": {}, "scope_missing": {}, "too_many_api_keys": {}},
			Routes: []api.Route{
				api.Post("/keys", create, api.Spec{Summary: "x", Auth: api.Require("apiKey"), Scope: "admin", Rejections: identity.CreateKey.Rejects}),
				api.Get("/me", who, api.Spec{Summary: "x", Auth: api.Require("apiKey"), Scope: "read"}),
				api.Get("/closed", who, api.Spec{Summary: "x", Auth: api.Require("apiKey")}),
			},
		}}}},
		Reader: s, Authorise: authoriser(s), BodyHash: func([]byte) [32]byte { return [32]byte{} }, Strict: true,
		Fatal: func(err error) { t.Error(err) }, Logger: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return time.Unix(1_790_000_000, 0) }, // all calls fall into one window
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// perCaller lets a key call 100 times a minute, and an address without one 20 times.
func perCaller(_ api.Rate, who *fsm.Actor) api.Limit {
	if who.Kind == fsm.Anonymous {
		return api.Limit{Requests: 20}
	}
	return api.Limit{Requests: 100, ByUser: true}
}

// call sends a request with a key and wants a status.
func (s *shop) call(key, method, path, body string, status int) (answer keyResponse) {
	s.Helper()
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	if key != "" {
		r.Header.Set("X-Api-Key", key)
	}
	w := httptest.NewRecorder()
	s.mux.ServeHTTP(w, r)
	if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil || w.Code != status {
		s.Errorf("%s %s answers %d %s, want %d", method, path, w.Code, w.Body, status)
	}
	return answer
}

func TestTheFirstKeyOfATenantComesFromTheEnvironment(t *testing.T) {
	s := newShop(t)
	s.call("", "POST", "/keys", `{"scopes":["admin"]}`, 401)
	s.call(firstKey+"x", "POST", "/keys", `{"scopes":["admin"]}`, 401)
	first := s.call(firstKey, "POST", "/keys", `{"scopes":["admin","read"]}`, 200)
	if first.Tenant != "corner" || !strings.HasPrefix(first.Key, "shop_live_") || len(first.Key) < 80 {
		t.Fatalf("the first key is %+v", first)
	}
	if me := s.call(first.Key, "GET", "/me", "", 200); me.ID != first.ID || me.Tenant != "corner" {
		t.Errorf("the key is %+v to its route", me)
	}
	reader := s.call(first.Key, "POST", "/keys", `{"scopes":["read"]}`, 200)
	s.call(reader.Key, "GET", "/me", "", 200)
	s.call(reader.Key, "POST", "/keys", `no JSON`, 403) // before the body is read
	s.call(first.Key, "POST", "/keys", `{"scopes":["treasury"]}`, 403)
	s.call(first.Key, "GET", "/closed", "", 403) // a route without a scope takes no keys

	digits := len("shop_live_") + 32
	for name, key := range map[string]string{
		"another secret": reader.Key[:digits] + first.Key[digits:], "another id": first.Key[:digits] + reader.Key[digits:], "cut": first.Key[:len(first.Key)-1],
		"no secret": first.Key[:digits], "another surface": "pay" + first.Key[len("shop"):], "its id": string(first.ID),
	} {
		if s.call(key, "GET", "/me", "", 401); t.Failed() {
			t.Fatalf("with a key that is %s", name)
		}
	}
}

// Ids of keys are no secret: they stand in lists and logs.
func TestGuessesAtAKeyDoNotUseItsLimitUp(t *testing.T) {
	s := newShop(t)
	key := s.call(firstKey, "POST", "/keys", `{"scopes":["read"]}`, 200).Key
	guess := key[:len(key)-1] + "_"
	for range 20 {
		s.call(guess, "GET", "/me", "", 401)
	}
	for range 100 {
		s.call(guess, "GET", "/me", "", 429)
	}
	s.call(key, "GET", "/me", "", 200)
}
