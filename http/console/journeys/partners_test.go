package journeys_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

// enrolAtPartner adds a partner in the console. With the key from there it enrols a user,
// who gets 1,500.00 USD.
func enrolAtPartner(b *pagetest.Bank, operator *pagetest.Client) (partner, user string) {
	page := operator.Get("/console/partners").Presses("Add the partner", "name", "Acme "+pagetest.Hostile).Follows("Acme")
	key := page.Presses("Issue the key").Reads("The key is issued").Code()
	page.Presses("Issue the key").Reads("This key was already issued").Lacks(key[1])
	var known struct {
		ID, AccessToken string
		Data            struct{ User struct{ ID string } }
	}
	post := func(path, body string, values ...any) {
		request, err := http.NewRequest(http.MethodPost, b.URL+"/api/v1"+path, strings.NewReader(fmt.Sprintf(body, values...)))
		if err != nil {
			b.T.Fatal(err)
		}
		request.Header = http.Header{"Content-Type": {"application/json"}, "X-Api-Key": {key[0]}, "X-Api-Secret": {key[1]}}
		if known.AccessToken != "" {
			request.Header.Set("Authorization", "Bearer "+known.AccessToken)
		}
		if err := json.Unmarshal(b.Answer(request), &known); err != nil {
			b.T.Fatal(err)
		}
	}
	post("/partner/users", `{"userType":"personal","email":"eva@example.org","countryCode":"CO"}`)
	user = known.Data.User.ID
	post("/partner/kyc", `{"userId":%q,"firstName":"Eva","lastName":"Example","email":"eva@example.org"}`, user)
	post("/partner/auth/token", `{"userId":%q}`, user)
	post("/user/accounts", `{"description":%q,"asset":"USD"}`, pagetest.Hostile)
	post("/user/deposit", `{"toAccountId":%q,"amount":150000,"currency":"USD","provider":"irisbank","description":"Top-up"}`, known.ID)
	return path.Base(page.Path), user
}

func TestAnOperatorStopsPartnersAndTheirUsers(t *testing.T) {
	b := pagetest.Open(t)
	ana := b.Joins("ana")
	b.Grants(ana, identity.QashOperator)
	operator := b.Enters(ana)
	operator.Get("/console/customers").Reads("has 0 customers")
	enrolAtPartner(b, operator)
	operator.Get("/console/customers").Follows("eva@").Reads("Identity: Verified", "1,500.00 USD").Lacks("Freeze…", "Eva Example").
		Presses("Suspend the account", "reason", "doubts").Reads("Restore…").
		Presses("Restore the account", "reason", "none left").
		Presses("Ban permanently", "reason", "fraud").Reads("Banned the customer").Lacks("Restore…").
		Follows("the partner").Presses("Suspend the partner").Reads("Restore…").
		Presses("Restore the partner").Presses("Revoke the key").Reads("Revoked the key").Lacks("Revoke…")
}
