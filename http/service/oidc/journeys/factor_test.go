package journeys

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
)

var factorsEverywhere = []string{"AEVION_ADMIN_REQUIRE_MFA", "1", "VIRTUOZ_STAFF_MFA_REQUIRED", "1", "MYPAYVERSE_REQUIRE_MFA", "1"}

func TestACodeOrAKeyAloneOpensNoConsole(t *testing.T) {
	b, dana := openBank(t, factorsEverywhere...), employee("dana", everyGroup...)
	for _, method := range []string{"otp", "hwk"} {
		c, page := b.signsIn(saying(dana, said{"amr": []string{method}}))
		b.refused(c, page, http.StatusForbidden, `has confirmed only the amr "`+method+`"`)
		request := b.follows(c, page)
		if !strings.Contains(request, "prompt=login") {
			t.Errorf("the next try does not ask the provider to authenticate anew: %s", request)
		}
		b.enters(saying(dana, said{"amr": []string{"pwd", method}}), identity.StaffTenants...)
	}
}
