package contract

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/http/api"
	"coffer/store"
)

// charity is a campaign for 20 KZT to which ann gives twice, the first time by name.
type charity struct {
	*client
	admin, olga, ann apiUser
	purse, campaign  string
	given            []string // donations
}

func openCharity(t *testing.T, c *client, admin, olga, ann apiUser) *charity {
	h := &charity{client: c, admin: admin, olga: olga, ann: ann, purse: openWallet(t, c, ann.token, "purse")}
	openWallet(t, c, olga.token, "till")
	must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":10000}`, h.purse))
	h.campaign = "/api/qgood/campaigns/" + must[struct{ ID string }](t, c, "POST", "/api/qgood/campaigns", olga.token,
		`{"title":"Books for Aral","description":"A school library for a village.","targetKzt":2000}`).ID
	must[any](t, c, "POST", h.campaign+"/approve", admin.token, "")
	for _, how := range []string{`"anonymous":false`, `"anonymous":true`} {
		h.given = append(h.given, must[struct{ DonationID string }](t, c, "POST", h.campaign+"/donations", ann.token,
			`{"amountKzt":1500,"message":"For the kids",`+how+`}`).DonationID)
	}
	return h
}

func TestDonorAndOrganizerHearOfDonations(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	h := openCharity(t, c, signUp(t, n, "admin"), signUp(t, n, "olga"), signUp(t, n, "ann"))
	must[any](t, c, "POST", h.campaign+"/disburse", h.admin.token, `{"amountKzt":1000}`)
	must[any](t, c, "POST", "/api/qgood/donations/"+h.given[1]+"/refund", h.admin.token, `{"reason":"given twice"}`)
	must[any](t, c, "POST", h.campaign+"/close", h.olga.token, "")
	names := map[store.ID]string{store.ID(h.olga.id): "olga", store.ID(h.ann.id): "ann"}
	var heard []string
	said := regexp.MustCompile(`"(?:status|raisedCents|donorCount|donorName|balanceKzt)":[^,}]*`)
	told(t, n, func(m api.Message, data []byte) {
		if !strings.HasPrefix(m.Type, "deposit") && !strings.HasPrefix(m.Type, "rank") {
			heard = append(heard, names[m.User]+" "+m.Type+" "+strings.ReplaceAll(strings.Join(said.FindAllString(string(data), -1), " "), `"`, ""))
		}
	})
	want := []string{
		"ann balance.updated balanceKzt:10000 status:active",
		"olga campaign.approved raisedCents:0 donorCount:0 status:active",
		"olga donation.received donorName:ann status:completed", "ann donation.received donorName:ann status:completed",
		"ann balance.updated balanceKzt:8500 status:active",
		"olga donation.received donorName:null status:completed", "ann donation.received donorName:null status:completed",
		"olga campaign.goal_reached raisedCents:3000 donorCount:2 status:active",
		"ann balance.updated balanceKzt:7000 status:active",
		"olga balance.updated balanceKzt:1000 status:active",
		"ann refund.issued status:completed", "ann balance.updated balanceKzt:8500 status:active",
	}
	if !slices.Equal(heard, want) {
		t.Errorf("heard\n%s\nwant\n%s", strings.Join(heard, "\n"), strings.Join(want, "\n"))
	}
}

// What everybody sees of a donation leads neither to the donor nor to another donation.
// Who leaves takes the name and the messages along.
func TestEverybodySeesOnlyWhatDonorsShow(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	h := openCharity(t, c, signUp(t, n, "admin"), signUp(t, n, "olga"), signUp(t, n, "ann"))
	paid := must[struct{ Transactions []struct{ ID string } }](t, c, "GET", "/api/qpaynet/transactions", h.ann.token, "").Transactions
	shown := func() (all string) {
		for _, path := range []string{h.campaign, h.campaign + "/donations", "/api/qgood/campaigns", "/api/qgood/stats"} {
			r, err := c.do("GET", path, "", "", nil)
			if err != nil {
				t.Fatal(err)
			}
			all += string(r.body)
		}
		return all
	}
	before := shown()
	for _, secret := range []string{h.ann.id, h.purse, paid[0].ID, paid[1].ID, h.ann.email} {
		if strings.Contains(before, secret) {
			t.Errorf("everybody sees %s in %s", secret, before)
		}
	}
	if names := strings.Count(before, `"donorName":"ann"`); names != 2 { // one donation, in two answers
		t.Errorf("the name of one donation is shown %d times", names)
	}
	must[any](t, c, "DELETE", "/api/auth/account", h.ann.token, `{"password":"`+apiPassword+`"}`)
	if after := shown(); strings.Contains(after, "ann") || strings.Contains(after, "kids") || !strings.Contains(after, `"total":2`) {
		t.Errorf("of somebody who has left everybody sees %s", after)
	}
}
