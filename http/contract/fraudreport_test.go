package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/aevion/mask"
	"coffer/http/api/clock/clocktest"
)

// walkReportLimits reports one charge too many, and then one too late.
func walkReportLimits(t *testing.T, c *apiContract) {
	clock := &clocktest.Clock{}
	settings := map[string]string{"AUTH_JWT_EXPIRES_IN": "365d", "AEVION_RATE_MONEY": "0", "AEVION_RATE_WRITE": "0"}
	r := bareRoad(t, c, startAPIOn(t, clock, t.TempDir(), settings))
	client := newClient(r.node.URL())
	t.Cleanup(client.close)
	owner := signUp(t, r.node, "owner")
	card := must[struct{ ID string }](t, client, "POST", "/api/qmaskcard/masks", owner.token, `{"label":"A","kind":"recurring","spendLimitCents":100000}`).ID
	var path string
	for i := range mask.MaxReports + 1 {
		charge := must[struct{ ID string }](t, client, "POST", "/api/qmaskcard/charges", owner.token, fmt.Sprintf(`{"maskId":%q,"amountCents":1}`, card))
		path = "/api/qmaskcard/charges/" + charge.ID + "/report"
		if i < mask.MaxReports {
			must[struct{}](t, client, "POST", path, owner.token, "")
		}
	}
	for _, code := range []string{mask.ErrTooManyReports.Code, mask.ErrTooOld.Code} {
		request, err := http.NewRequest(http.MethodPost, r.node.URL()+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Authorization", "Bearer "+sign(t, r.node, owner))
		_, answer := r.send(request, "")
		if !strings.Contains(answer, code) {
			t.Errorf("the answer is %s, want %s", answer, code)
		}
		clock.Advance((mask.ReportDays + 1) * 24 * time.Hour)
	}
}
