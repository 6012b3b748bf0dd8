package journeys_test

import (
	"net/http"
	"slices"
	"strconv"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestEveryExportedIDAndEveryEntryThatOpensIsFound(t *testing.T) {
	b := openThreeOffices(t)
	consoletest.AnnPaysBob(b.Bank)
	consoletest.OpenShop(b.Bank)
	b.joinsVirtuOZ("zarina", "")
	alma, all := b.Enters(b.Hires("alma", identity.Accountant)), b.everybody()
	b.Grants(b.gina, identity.Accountant, identity.MoneyAdmin)
	gina := b.browser(all)
	for _, c := range []*pagetest.Client{alma, gina} {
		if rows := c.FindsAllOf("/console/transactions"); rows[identity.AEVION] == 0 || rows[identity.VirtuOZ] == 0 || rows["ledger"] == 0 {
			t.Errorf("the main export has %v", rows)
		}
	}
	for api, root := range map[string]string{identity.VirtuOZ: atVirtuOZ, identity.MyPayVerse: atMyPayVerse} {
		if gina.FindsAllOf(root + "/transactions")[api] == 0 {
			t.Errorf("the export of %s is empty", api)
		}
	}
	for _, c := range []*pagetest.Client{alma, b.Enters(b.Hires("dana", identity.MoneyAdmin))} {
		for height := 1; height <= 25; height++ {
			entry := "/console/ledger/" + strconv.Itoa(height)
			found := c.Searches(strconv.Itoa(height)) // The number may be the amount of other entries too.
			if opens := c.Get(entry).Status == http.StatusOK; opens != (found.Path == entry || slices.Contains(found.Links(), entry)) {
				t.Errorf("%s opens: %v, and its number leads to %s", entry, opens, found.Path)
			}
		}
	}
}

func TestAnAccountantFindsTheBooksAndNoCustomer(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	zarina := b.Joins("zarina")
	wallet := b.Wallet(zarina, 10_00)
	consoletest.OpenShop(b)
	alma := b.Enters(b.Hires("alma", identity.Accountant))
	for text, says := range map[string]string{
		wallet: "Balance 10.00 KZT", zarina.ID: "Balance 10.00 KZT", "10 KZT " + pagetest.Today(): zarina.ID,
		"order-17": "Transaction in shop", "stay-4": "300.00 EUR", "shop": "customers", zarina.Email: "Nothing was found",
	} {
		if page := alma.Searches(text).Reads(says); text != zarina.Email {
			page.Lacks("zarina", "Nothing was found")
		}
	}
}

func TestAHitShowsWhatThePageOfItsOwnerDoesNot(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, "AEVION_RATE_STRICT", "0")
	dana, bob := o.Enters(o.Dana), o.Joins("bob")
	card := pagetest.Call[struct{ VirtualPAN string }](o.Bank, o.Ann, "/api/qmaskcard/masks", object{"label": "books", "spendLimitCents": 500, "currency": "KZT"}).VirtualPAN
	four := card[len(card)-4:]
	dana.Searches(four).Reads("Virtual card ending in " + four + ", issued on " + pagetest.Today() + ", active").Lacks(card).Follows("Virtual card").Reads("Virtual cards")

	link := pagetest.Call[struct{ Token, PayURL string }](o.Bank, bob, "/api/qpaynet/requests", object{"toWalletId": o.Wallet(bob, 0), "amountKzt": 7_00})
	dana.Searches(link.Token).Reads("Payment link for 7.00 KZT, pending", bob.Email)
	o.Send(http.MethodPost, o.Ann, "/api/qpaynet/requests/"+link.Token+"/pay", object{"fromWalletId": o.WalletID})
	quim := o.Enters(o.Hires("quim", identity.QashOperator))
	for _, text := range []string{link.Token, link.PayURL} {
		dana.Searches(text).Reads("Entry ", "7.00 KZT", "ann", "bob")
		quim.Searches(text).Reads("Nothing was found")
	}
}
