package staff_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

// alsoEnters signs a browser in to the main console too.
func (h house) alsoEnters(c *pagetest.Client, role string) {
	h.T.Helper()
	who := h.Joins("erlan")
	h.Grants(who, role)
	c.Get("/console/sign-in").Presses("Sign in", "email", who.Email, "password", pagetest.Password).Reads("Sign out")
}

func TestTheOneQueueStepsUpInTheOfficeOfTheCard(t *testing.T) {
	h := open(t, "VIRTUOZ_STAFF_MFA_REQUIRED", "true", "AEVION_FOUR_EYES", "1", "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	c, zarina := h.enters(h.registers("dana", rbac.Operator)), h.registers("zarina", rbac.Customer)
	h.imports(reversedDebit)
	c.Get("/console/waiting").Reads("Set up a second factor")
	h.alsoEnters(c, identity.QGoodAdmin)
	offer := c.Get("/console/waiting").Reads("The pending items of VirtuOZ are not listed").Lacks("Unmatched").
		Follows("second factor").Presses("Show the key", "password", pagetest.Password)
	recovery := strings.Fields(offer.Presses("Turn the second factor on", "code", h.appCode(offer.Code()[0])).Code()[0])
	h.Clock.Advance(6 * time.Minute) // Now the factor is old.

	done := c.Get("/console/waiting").Presses("Credit 7.00 USD", "payee", zarina.Email).Reads("This action needs a new second-factor code").
		Presses("Credit 7.00 USD", "second-factor", recovery[0]).Reads("A second person must approve this", "Waiting for another person")
	if done.Path != "/console/waiting" {
		t.Errorf("the decision leads to %s", done.Path)
	}
}

func TestWorkInAnotherOfficeKeepsTheSessionAlive(t *testing.T) {
	h := open(t)
	dana, c := h.registers("dana", rbac.Compliance), h.Stranger()
	h.alsoEnters(c, identity.OnCall)
	c.Get(root+"/sign-in").Presses("Sign in", "email", dana.Email, "password", pagetest.Password)
	h.Clock.Advance(20 * time.Minute) // Now the session has been idle.
	dana.Token = h.post(dana, "/auth/login", body{"email": dana.Email, "password": pagetest.Password}, "access_token")

	c.Do(http.MethodGet, "/console", nil, "Sec-Fetch-Dest", "empty").Reads("VirtuOZ: compliance") // as the script of a live page asks
	var sessions struct {
		Items []struct {
			Until time.Time `json:"expires_at"`
		}
	}
	if err := json.Unmarshal(h.Send(http.MethodGet, dana, "/api/v1/auth/sessions", nil), &sessions); err != nil || len(sessions.Items) != 2 {
		t.Fatalf("the sessions are %v: %v", sessions, err)
	}
	if left := min(sessions.Items[0].Until.Sub(h.Clock.Now()), sessions.Items[1].Until.Sub(h.Clock.Now())); left > 10*time.Minute {
		t.Errorf("an unattended page has left the session %v", left)
	}
	c.Get("/console/cluster").Reads("The only node is healthy")
	h.allRenewed(dana, 2)
}
