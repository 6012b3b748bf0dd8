package api

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
)

func TestAWriteRefusesUnknownFieldsAndSaysWhatWasMeant(t *testing.T) {
	b := newBank(t)
	b.options.StrictRequests = func() bool { return false }
	m := b.mux()
	for _, c := range []struct{ path, body, field, reason string }{
		{"/transfer", transferWith(`"capture":false`), "capture", "is not known"},
		{"/transfer", transferWith(`"Memo":"rent"`), "Memo", "is not known; did you mean memo?"},
		{"/transfer", transferWith(`"payment_ref":"1"`), "payment_ref", "is not known; did you mean paymentRef?"},
		{"/transfer", transferWith(`"dryRun":true`), "dryRun", "is not known; send dryRun in the query"},
		{"/transfers/batch", `{"transfers":[` + transferWith(`"mmeo":""`) + `]}`, "mmeo", "is not known; did you mean memo?"},
		{"/transfer?amount=1", goodTransfer, "amount", "is no parameter here; send amount in the body"},
		{"/transfer?dryRin=true", goodTransfer, "dryRin", "is no parameter here; did you mean dryRun?"},
	} {
		do(t, m, "POST", "/api/money"+c.path, c.body, as("usr_ann")).is(t, http.StatusBadRequest, "error", CodeUnknownField, "field", c.field, "reason", c.reason)
	}
	if len(b.log.requests) != 0 {
		t.Errorf("%d refused requests have reached the log", len(b.log.requests))
	}
	do(t, m, "POST", "/api/money/transfer?dryRun=false&_=1", goodTransfer, as("usr_ann")).is(t, http.StatusOK)
}

type statusRequest struct {
	Status string `json:"status"`
}

func (in *statusRequest) AcceptsUnknown([]string) bool { return in.Status == "frozen" }

func TestExceptionsLetUnknownFieldsPass(t *testing.T) {
	accepting := fine
	accepting.Accepts = []string{"note"}
	routes := []Route{
		Post("/harmless", takes[Empty], fine.With(IgnoreUnknown)), Post("/revoke", takes[Empty], fine.With(AcceptUnknown)),
		Post("/status", takes[statusRequest], fine), Post("/named", takes[Empty], accepting),
	}
	const usually, withSetting, inStrictArea = "usually", "with the setting", "in a strict area"
	always := []string{usually, withSetting, inStrictArea}
	for _, when := range always {
		b := newBank(t, routes...)
		b.options.StrictRequests = func() bool { return when == withSetting }
		area := &b.options.Surfaces[0].Areas[0]
		area.StrictFields, area.StrictQuery = when == inStrictArea, when == inStrictArea
		m := b.mux()
		for _, c := range []struct {
			path, body, ignored string
			passes              []string
		}{
			{"/harmless", `{"why":1}`, "why", []string{usually}},
			{"/revoke?how=1", `{"why":1}`, "why", always},
			{"/status?how=1", `{"status":"frozen","why":1}`, "why, ?how", always},
			{"/status", `{"status":"open","why":1}`, "", nil},
			{"/status?how=1", `{"status":"open"}`, "", nil},
			{"/named?note=1", `{"note":{"any":1}}`, "", always},
			{"/named", `{"note":1,"why":1}`, "", nil},
		} {
			a := do(t, m, "POST", "/api/money"+c.path, c.body, as("usr_ann"))
			status, ignored := http.StatusBadRequest, ""
			if slices.Contains(c.passes, when) {
				status, ignored = http.StatusOK, c.ignored
			}
			if got := a.Header().Get(HeaderIgnored); a.Code != status || got != ignored {
				t.Errorf("%s, %s %s: %d and ignores %q, want %d and %q", when, c.path, c.body, a.Code, got, status, ignored)
			}
		}
	}
}

func TestWhatIsIgnoredBeforeFinalizingIsRememberedWithinBounds(t *testing.T) {
	b := newLegacyBank(t, Post("/harmless", takes[Empty], fine.With(IgnoreUnknown)))
	b.options.Ignored = &IgnoredFields{}
	m := b.mux()
	do(t, m, "POST", "/api/money/harmless", `{"why":1}`).is(t, http.StatusOK)
	do(t, m, "POST", "/api/money/transfer?amount=1", goodTransfer, as("usr_ann")).is(t, http.StatusOK)
	for i := range 40 {
		do(t, m, "POST", "/api/money/transfer", transferWith(fmt.Sprintf(`"f%d":"a secret"`, i/2)), as("usr_ann")).is(t, http.StatusOK)
	}
	const want = "POST /api/money/transfer with ?amount, f0, f1, f2, f3, f4, f5, f6"
	if got := strings.Join(b.options.Ignored.List(), "|"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAnEmptyFilterIsRefused(t *testing.T) {
	type listRequest struct {
		Account string `query:"account"`
		Since   Bound  `query:"since"`
		Cursor  Cursor `query:"cursor"`
		Limit   int    `query:"limit" clamp:"50,200"`
	}
	b := newBank(t, Get("/list", takes[listRequest], fine))
	m := b.mux()
	for query, field := range map[string]string{"account=": "account", "account": "account", "account=+": "account", "account=a&since=": "since"} {
		do(t, m, "GET", "/api/money/list?"+query, "").is(t, http.StatusBadRequest, "error", CodeValidation, "field", field, "reason", ReasonEmpty)
	}
	do(t, m, "GET", "/api/money/list?account=a&cursor=&limit=", "").is(t, http.StatusOK)
	b.options.Surfaces[0].Areas[0].LaxQuery = true
	do(t, b.mux(), "GET", "/api/money/list?account=", "").is(t, http.StatusOK)
}
