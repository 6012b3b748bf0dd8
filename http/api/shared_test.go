package api

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm"
)

type (
	credentials struct {
		Email    string `json:"email" validate:"required"`
		Password string `json:"password" validate:"required"`
	}
	nickRegister struct {
		credentials
		Nick string `json:"nick"`
	}
	countryRegister struct {
		credentials
		Country string `json:"country"`
	}
	whose struct {
		Surface string `json:"surface"`
	}
)

// club is a small surface that shares its door with others.
type club struct {
	name  string
	users map[string]string // passwords by e-mail
	tries int
	err   error
}

func (c *club) fit(call *Call, in credentials) (Fit, error) {
	if call.Actor().Tenant != c.name {
		return Stranger, errors.New("it asks " + c.name + " as " + call.Actor().Tenant)
	}
	c.tries++
	password, known := c.users[in.Email]
	switch {
	case !known:
		return Stranger, c.err
	case password == in.Password:
		return Proved, c.err
	}
	return Known, c.err
}

// surfaceOf has routes that answer with the name of the surface.
func surfaceOf[Register any](c *club) Surface {
	shared := Spec{Summary: "x", Auth: Public, Shared: true, Unknown: IgnoreUnknown}
	answers := func() (whose, error) { return whose{c.name}, nil }
	return Surface{
		Name: c.name, Tenant: c.name, Hosts: func() []string { return []string{c.name + ".example"} },
		Limits: func(Rate, *fsm.Actor) Limit { return Limit{Requests: 1000} },
		Areas: []Area{{Name: c.name, Envelope: flat{}, Routes: []Route{
			Get("/health", func(*Call, Empty) (whose, error) { return answers() }, shared),
			Post("/register", func(*Call, Register) (whose, error) { return answers() }, shared),
			Recognise(Post("/login", func(*Call, credentials) (whose, error) { return answers() }, shared), c.fit),
		}}},
	}
}

func twoClubs() (first, second *club, surfaces []Surface) {
	first = &club{name: "first", users: map[string]string{"both@x": "one", "same@x": "same", "ann@x": "one"}}
	second = &club{name: "second", users: map[string]string{"both@x": "two", "same@x": "same", "bob@x": "two"}}
	return first, second, []Surface{surfaceOf[nickRegister](first), surfaceOf[countryRegister](second)}
}

func TestASharedPathFindsItsSurface(t *testing.T) {
	_, _, surfaces := twoClubs()
	b := newBank(t)
	b.options.Surfaces = surfaces
	m := b.mux()
	const who = `{"email":"ann@x","password":"one"`
	for _, c := range []struct{ host, method, path, body, want string }{
		{"", "GET", "/health", "", "first"},
		{"SECOND.example:443", "GET", "/health", "", "second"},
		{"second.example", "POST", "/login", who + `}`, "second"}, // its host wins over all else
		{"first.example", "POST", "/register", who + `,"country":"KZ"}`, "first"},
		{"", "POST", "/register", who + `}`, "first"},
		{"", "POST", "/register", who + `,"nick":"a"}`, "first"},
		{"", "POST", "/register", who + `,"country":"KZ"}`, "second"},
		{"", "POST", "/register", who + `,"nick":"a","country":"KZ"}`, "second"},
		{"", "POST", "/login", who + `}`, "first"},
		{"", "POST", "/login", `{"email":"bob@x","password":"two"}`, "second"},
		{"", "POST", "/login", `{"email":"bob@x","password":"bad"}`, "second"}, // nobody else has the name
		{"", "POST", "/login", `{"email":"both@x","password":"two"}`, "second"},
		{"", "POST", "/login", `{"email":"both@x","password":"bad"}`, "first"},
		{"", "POST", "/login", `{"email":"same@x","password":"same"}`, "first"},
		{"", "POST", "/login", `{"email":"eve@x","password":"bad"}`, "first"},
	} {
		do(t, m, c.method, c.path, c.body, func(r *http.Request) { r.Host = c.host }).is(t, 200, "surface", c.want)
	}
	do(t, m, "POST", "/login", `{"email":"ann@x"}`).is(t, 400, "error", CodeValidation)
	do(t, m, "POST", "/login", `{"email"`).is(t, 400, "error", CodeValidation)
	do(t, m, "POST", "/login", `{"email":"`+strings.Repeat("a", BodyLimit)+`"}`).is(t, 413, "error", CodePayloadTooLarge)
}

// Who guesses is counted before any password is looked at, and every surface
// looks, so that the time does not tell which one knows somebody.
func TestALoginIsCountedBeforeItIsRecognised(t *testing.T) {
	first, second, surfaces := twoClubs()
	surfaces[0].Limits = func(Rate, *fsm.Actor) Limit { return Limit{Requests: 2} }
	b := newBank(t)
	b.options.Surfaces = surfaces
	m := b.mux()
	for _, status := range []int{200, 200, 429} {
		do(t, m, "POST", "/login", `{"email":"bob@x","password":"two"}`).is(t, status)
	}
	if first.tries != 2 || second.tries != 2 {
		t.Errorf("%d and %d tries of 2", first.tries, second.tries)
	}
}

func TestASurfaceThatIsOffSharesNothing(t *testing.T) {
	first, second, surfaces := twoClubs()
	off := map[string]bool{}
	for i := range surfaces {
		surfaces[i].On = func() bool { return !off[surfaces[i].Name] }
	}
	b := newBank(t)
	b.options.Surfaces = surfaces
	m := b.mux()
	second.err = errors.New("storage fails")
	do(t, m, "POST", "/login", `{"email":"ann@x","password":"one"}`).is(t, 500, "error", CodeInternal)
	off["second"] = true
	do(t, m, "POST", "/login", `{"email":"bob@x","password":"two"}`).is(t, 200, "surface", "first")
	off["first"], off["second"], second.err = true, false, nil
	do(t, m, "POST", "/register", `{"email":"ann@x","password":"one","nick":"a"}`).is(t, 200, "surface", "second")
	do(t, m, "POST", "/login", `{"email":"ann@x","password":"one"}`).is(t, 200, "surface", "second")
	off["second"] = true
	do(t, m, "GET", "/health", "").is(t, 404)
	do(t, m, "OPTIONS", "/health", "").is(t, 404)
	if first.tries != 0 {
		t.Errorf("a surface that is off, or that nobody contests, is asked %d times", first.tries)
	}
}

func TestOnlySharedPathsMayBeEqual(t *testing.T) {
	_, _, surfaces := twoClubs()
	surfaces[1].Areas[0].Routes[1].Spec.Shared = false
	b := newBank(t)
	b.options.Surfaces = surfaces
	if _, err := NewMux(b.options); err == nil || !strings.Contains(err.Error(), "/register and /register are the same pattern") {
		t.Errorf("one that does not share: %v", err)
	}
	defer func() {
		if recover() == nil {
			t.Error("a route recognises what it does not handle")
		}
	}()
	Recognise(Post("/x", func(*Call, Empty) (Empty, error) { return Empty{}, nil }, fine), (&club{}).fit)
}
