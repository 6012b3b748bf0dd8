package api

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

// transferWith is a good transfer with further members.
func transferWith(members string) string {
	return goodTransfer[:len(goodTransfer)-1] + "," + members + "}"
}

// newLegacyBank is a bank whose upgrade is not finalized.
func newLegacyBank(t *testing.T, extra ...Route) *bank {
	b := newBank(t, extra...)
	b.options.LegacyIgnoresUnknown = func() bool { return true }
	return b
}

func TestUnknownMembersAreNamed(t *testing.T) {
	type nestedRequest struct {
		Payee struct {
			Name string `json:"name"`
		} `json:"payee"`
		Metadata JSON `json:"metadata"`
	}
	m := newLegacyBank(t, Post("/nested", takes[nestedRequest], fine)).mux()
	row := transferWith(`"capture":false`)
	for name, c := range map[string]struct{ path, body, want string }{
		"none":               {"/transfer", goodTransfer, ""},
		"two":                {"/transfer", transferWith(`"capture":false,"Memo":null`), "capture, Memo"},
		"not what is inside": {"/transfer", transferWith(`"card":{"cvc":"1"}`), "card"},
		"of an object":       {"/nested", `{"payee":{"name":"a","bic":"b"},"metadata":{"free":1},"bic":1}`, "payee.bic, bic"},
		"of rows, once":      {"/transfers/batch", `{"transfers":[` + goodTransfer + "," + row + "," + row + `],"async":true}`, "transfers[].capture, async"},
		"as text":            {"/transfer", transferWith(`"a\r\nSet-Cookie: b":1,"c, d.e[]~/":1,"\u00fc<":1,"":1`), `a%0D%0ASet-Cookie:%20b, c%2C%20d%2Ee%5B%5D~%2F, %C3%BC%3C, ""`},
		"cut":                {"/transfer", transferWith(`"` + strings.Repeat("a", 63) + `üb":1`), strings.Repeat("a", 63) + "..."},
	} {
		for _, key := range []string{"", strings.ReplaceAll(name, " ", "-")} {
			a := do(t, m, "POST", "/api/money"+c.path, c.body, as("usr_ann"), func(r *http.Request) {
				if key != "" {
					r.Header.Set(headerKey, key)
				}
			})
			if got := a.Header()[HeaderIgnored]; a.Code != http.StatusOK || strings.Join(got, "|") != c.want || c.want == "" && got != nil {
				t.Errorf("%s, key %q: %d with %q, want %q", name, key, a.Code, got, c.want)
			}
		}
	}
}

func TestTheListOfUnknownMembersIsBoundedAndBrowsersMayReadIt(t *testing.T) {
	var members []string
	for i := range 5000 {
		members = append(members, fmt.Sprintf(`"%d%s":0`, i, strings.Repeat("ü", 20)))
	}
	a := do(t, newLegacyBank(t).mux(), "POST", "/api/money/transfer", transferWith(strings.Join(members, ",")), as("usr_ann"), header(headerOrigin, "https://shop.example"))
	a.is(t, http.StatusOK)
	if got := a.Header().Get(HeaderIgnored); len(got) > 1024 || !strings.HasPrefix(got, "0%C3%BC") || !strings.HasSuffix(got, ", ...") {
		t.Errorf("%d bytes: %.2000s", len(got), got)
	}
	if exposed := a.Header().Get(headerExposeHeaders); !strings.Contains(exposed, HeaderIgnored) {
		t.Errorf("browsers may read %s", exposed)
	}
}

func TestTheSettingRefusesUnknownMembersAndIsAskedOnlyForThem(t *testing.T) {
	b, asked := newLegacyBank(t), 0
	b.options.StrictRequests = func() bool { asked++; return true }
	m := b.mux()
	post := func(path, body string) answer {
		return do(t, m, "POST", "/api/money"+path, body, as("usr_ann"))
	}
	row := transferWith(`"capture":false`)
	post("/transfer", row).is(t, http.StatusBadRequest, "error", CodeUnknownField, "field", "capture")
	post("/transfer?dryRun=true", row).is(t, http.StatusBadRequest, "error", CodeUnknownField)
	post("/transfers/batch", `{"transfers":[`+goodTransfer+","+row+`]}`).is(t, http.StatusBadRequest, "error", CodeUnknownField, "field", "capture", "index", 1.0)
	if len(b.log.requests) != 0 {
		t.Errorf("%d refused requests have reached the log", len(b.log.requests))
	}
	post("/transfer", goodTransfer).is(t, http.StatusOK)
	if asked != 3 {
		t.Errorf("the setting was read %d times for 3 bodies with unknown members", asked)
	}
}

type partRequest struct {
	Amount Integer       `json:"amount" null:"strict,unless=cents"`
	Cents  Optional[int] `json:"cents" null:"strict,unless=amount"`
	Memo   string        `json:"memo"`
}

func TestTheSettingRefusesNullForAllAndIsAskedOnlyForThat(t *testing.T) {
	type partsRequest struct {
		partRequest
		Rest *partRequest  `json:"rest"`
		Rows []partRequest `json:"rows" validate:"max=3"`
	}
	b := newBank(t, Post("/parts", takes[partsRequest], fine))
	strict, asked := false, false
	b.options.StrictRequests = func() bool { asked = true; return strict }
	m := b.mux()
	for body, refusal := range map[string][]any{
		`{}`:                                     nil,
		`{"memo":null,"rest":null}`:              nil,
		`{"amount":null,"cents":5}`:              nil,
		`{"amount":5,"cents":null}`:              nil,
		`{"amount" : null}`:                      {"field", "amount", "error", CodeValidation},
		`{"\u0061mount":null}`:                   {"field", "amount"},
		`{"cents":null,"amount":null}`:           {"field", "amount"},
		`{"amount":5,"rest":{"cents":null}}`:     {"field", "rest.cents"},
		`{"rows":[{"cents":5},{"amount":null}]}`: {"field", "amount", "index", 1.0},
	} {
		t.Run(body, func(t *testing.T) {
			strict, asked = false, false
			a := do(t, m, "POST", "/api/money/parts", body, as("usr_ann"))
			a.is(t, http.StatusOK)
			if asked != (refusal != nil) || a.Header()[HeaderIgnored] != nil {
				t.Errorf("asking the setting is %t, and %q is ignored", asked, a.Header()[HeaderIgnored])
			}
			strict = true
			status := http.StatusOK
			if refusal != nil {
				status = http.StatusBadRequest
			}
			do(t, m, "POST", "/api/money/parts", body, as("usr_ann")).is(t, status, refusal...)
		})
	}
}
