package ledger

import (
	"encoding/json"
	"time"

	"coffer/http/api"
)

// Trial is the smoke test of the ledger API. It reads a ledger, places a hold of one minor unit and releases it again. It books
// no transaction.
var Trial = api.Trial{Surface: "ledger", Walks: []api.Walk{{
	Module: "ledger", Health: Prefix + "/health", Locked: Prefix + "/accounts", Credential: []string{"KEY", "[DEBIT]", "[CREDIT]"},
	Checks: []api.Check{
		{Step: api.Step{Say: "list transactions", Method: "GET", Path: Prefix + "/transactions?limit=1", As: "KEY"}},
		{Choose: chooseAccounts, Step: api.Step{Say: "list accounts", Method: "GET", Path: Prefix + "/accounts?status=open&limit=200", As: "KEY"}},
		{Choose: chooseExpiry, Step: api.Step{Say: "read the clock", Method: "GET", Path: Prefix + "/health"}},
		{Want: "status=held", Declined: "the key may not place a hold", Step: api.Step{
			Say: "hold one minor unit", Method: "POST", Path: Prefix + "/holds", As: "KEY", Key: "smoke-$RUN",
			Body: trialHold, Keep: "HOLD", Member: "id",
		}},
		{Want: "id=$HOLD", Step: api.Step{
			Say: "repeat it under the same key: nothing is held twice", Method: "POST", Path: Prefix + "/holds", As: "KEY", Key: "smoke-$RUN", Body: trialHold,
		}},
		{Want: "status=released", Step: api.Step{Say: "release the hold", Method: "POST", Path: Prefix + "/holds/$HOLD/release", As: "KEY", Body: "{}"}},
	},
}}}

const trialHold = `{"debit":"$DEBIT","credit":"$CREDIT","amount":1,"expiresAt":"$EXPIRY","description":"smoke test"}`

type trialAccount struct {
	Name, Type, Currency string
	Available            int64
	Overdraft            json.RawMessage
}

func (a *trialAccount) canPay() bool {
	growsByCredits := a.Type != "asset" && a.Type != "expense"
	return growsByCredits && (a.Available > 0 || string(a.Overdraft) == `"unlimited"`)
}

// chooseAccounts picks the debit and credit accounts of the test hold from a page of accounts, unless the operator has named
// them. It prefers a debit account that is not a liability, so that it holds the ledger's own money rather than a customer's.
// If no pair fits, the second result says so.
func chooseAccounts(body []byte, kept func(string) string) (map[string]string, string) {
	if kept("CREDIT") != "" {
		return nil, ""
	}
	var page struct{ Items []trialAccount }
	_ = json.Unmarshal(body, &page) // If the response is not a list, the page stays empty and no pair is found.
	for _, wantsOwn := range []bool{true, false} {
		for _, debit := range page.Items {
			if !debit.canPay() || wantsOwn && debit.Type == "liability" {
				continue
			}
			for _, credit := range page.Items {
				if credit.Currency == debit.Currency && credit.Name != debit.Name {
					return map[string]string{"DEBIT": debit.Name, "CREDIT": credit.Name}, ""
				}
			}
		}
	}
	return nil, "no hold can be placed on any of the first 200 accounts: add the line 'ledger KEY DEBIT CREDIT' to the --accounts file, with your API key for KEY and two account names for DEBIT and CREDIT"
}

// chooseExpiry sets the expiry of the test hold to five minutes after the server's time, so that the hold ends by itself if the
// test is killed.
func chooseExpiry(body []byte, _ func(string) string) (map[string]string, string) {
	var health struct{ Time time.Time }
	// If the response has no time, the expiry lies in the past. The hold is then rejected, which fails the test.
	_ = json.Unmarshal(body, &health)
	return map[string]string{"EXPIRY": health.Time.Add(5 * time.Minute).Format(time.RFC3339)}, ""
}
