package aevion_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// host gives a surface the state of a test machine.
type host struct{ *bank.Bank }

func (h host) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) error {
	v := h.View()
	defer v.Close()
	return read(v)
}

func services(t *testing.T, secrets map[string]string) api.Services {
	h := host{bank.New(t, fsmtest.Options{})}
	passwords, err := secret.NewPasswords(secret.PasswordOptions{Cost: secret.Cost{MemoryKiB: 8, Passes: 1, Threads: 1}})
	if err != nil {
		t.Fatal(err)
	}
	tokens, err := secret.NewTokens([]byte(strings.Repeat("h", 32)), nil)
	if err != nil {
		t.Fatal(err)
	}
	return api.Services{
		Personal: people(t, h), Proposer: h.Proposer(), Reader: h, Latest: h.View, Revision: h.Machine.Machine().Revision, Passwords: passwords, Tokens: tokens,
		Secret: func(name string) string { return secrets[name] }, Logger: slog.New(slog.DiscardHandler),
	}
}

// people are the data keys of a host, which has its first.
func people(t *testing.T, h host) *personal.Keys {
	given, err := secret.NewDataKeys("a data key for tests of 32 bytes")
	if err != nil {
		t.Fatal(err)
	}
	keys, err := personal.New(personal.Options{Given: given, Reader: h})
	if err != nil {
		t.Fatal(err)
	}
	first, err := keys.First()
	if err != nil {
		t.Fatal(err)
	}
	h.AsNode(func() { fsmtest.Must(h.Machine, identity.UseKeyVersion, first) })
	return keys
}

func TestItIsOffWithoutAKeyForTokens(t *testing.T) {
	surface := aevion.New(services(t, nil))
	if !strings.Contains(surface.Off, "AUTH_JWT_SECRET") || len(surface.Areas) > 0 {
		t.Errorf("it is off because %q, with %d areas", surface.Off, len(surface.Areas))
	}
}

// Another surface has the same login. Who is no user here is sent there.
func TestALoginReachesTheSurfaceOfItsUser(t *testing.T) {
	s := services(t, map[string]string{"AUTH_JWT_SECRET": strings.Repeat("k", 32)})
	type credentials struct {
		Email    string `json:"email"`
		Password string `json:"password"`
	}
	type welcome struct {
		Rival bool `json:"rival"`
	}
	login := func(*api.Call, credentials) (welcome, error) { return welcome{true}, nil }
	rival := api.Surface{Name: "rival", Areas: []api.Area{{Name: "rival", Envelope: api.ProblemDetails{}, Routes: []api.Route{
		api.Recognise(api.Post("/api/auth/login", login, api.Spec{Summary: "x", Auth: api.Public, Shared: true, NoDryRun: true}),
			func(_ *api.Call, in credentials) (api.Fit, error) {
				if in.Email == "bob@example.org" {
					return api.Known, nil
				}
				return api.Stranger, nil
			}),
	}}}}
	mux, err := api.NewMux(api.Options{
		Surfaces: []api.Surface{aevion.New(s), rival}, Reader: s.Reader, Proposer: s.Proposer, Logger: s.Logger, Fatal: func(err error) { t.Error(err) },
		Authorise: func(*store.View, *fsm.Actor, *api.Route) error { return nil }, BodyHash: func([]byte) [32]byte { return [32]byte{} },
	})
	if err != nil {
		t.Fatal(err)
	}
	post := func(path, email, password string) string {
		body := `{"email":"` + email + `@example.org","password":"` + password + `"}`
		r := httptest.NewRequest(http.MethodPost, "/api/auth/"+path, strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		w := httptest.NewRecorder()
		mux.ServeHTTP(w, r)
		return w.Body.String()
	}
	for _, c := range []struct{ path, email, password, want string }{
		{"register", "ann", "correct horse", `"token":"`},
		{"login", "ann", "correct horse", `"token":"`},
		{"login", "ann", "battery staple", `"error":"invalid_credentials"`},
		{"login", "eve", "correct horse", `"error":"invalid_credentials"`},
		{"login", "bob", "correct horse", `"rival":true`},
		{"register", "bob", "correct horse", `"token":"`},
		{"login", "bob", "correct horse", `"token":"`},
	} {
		if got := post(c.path, c.email, c.password); !strings.Contains(got, c.want) {
			t.Errorf("%s of %s answers %s, want %s", c.path, c.email, got, c.want)
		}
	}
}
