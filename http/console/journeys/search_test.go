package journeys_test

import (
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestComplaintsAreTracedInAEVION(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, "AEVION_RATE_STRICT", "0")
	dana, quim, today := o.Enters(o.Dana), o.Enters(o.Hires("quim", identity.QashOperator)), pagetest.Today()
	paid, payout := o.Transfer(o.Wallet(o.Joins("bob"), 0), 1_250_50), path.Base(o.Payout(2_000_00))
	card := pagetest.Call[struct{ ID, VirtualPAN string }](o.Bank, o.Ann, "/api/qmaskcard/masks", object{"label": "books", "spendLimitCents": 500, "currency": "KZT"})
	standing := pagetest.Call[struct{ Bank struct{ Reference string } }](o.Bank, o.Ann, "/api/qpaynet/wallets/"+o.WalletID+"/bank-reference", object{}).Bank.Reference
	consoletest.BankSays(o.Bank, identity.AEVION, consoletest.Notice("CRDT", "STRAY", `<Refs><EndToEndId>INV-17</EndToEndId></Refs>`))
	for text, says := range map[string]string{
		paid: "ann sent bob 1,250.50 KZT", "1250.50 " + today: "ann sent bob 1,250.50 KZT", today + " 1.250,50 kzt": "ann sent bob 1,250.50 KZT",
		"1251.76 on " + today: "ann sent bob 1,250.50 KZT", // with its fee
		"FIRST":               "Deposit: 10,000.00 KZT", payout: "Payout requested", strings.ToUpper(strings.TrimPrefix(payout, "po_")): "Payout requested",
		card.ID: o.Ann.Email, "**** " + card.VirtualPAN[len(card.VirtualPAN)-4:]: o.Ann.Email, standing: "holds",
		"STRAY": "Unmatched credit STRAY", "INV-17": "Unmatched credit STRAY", "7 KZT 2026-03-02": "Unmatched credit STRAY",
	} {
		dana.Searches(text).Reads(says).Lacks("Nothing was found")
		quim.Searches(text).Reads("Nothing was found").Lacks("Older")
	}
	for _, text := range []string{"1250.51 " + today, "1250.50 EUR " + today, "1250.50 2020-01-01", "001"} {
		dana.Searches(text).Reads("Nothing was found")
	}
	dana.Searches("1.250 "+today).Reads("Nothing was found", "The amount is ambiguous")
	dana.Get(consoletest.WaitingPath).Follows("Unmatched credit").Presses("Dismiss", "reason", "sent back by hand")
	o.Enters(o.Timur).Searches("STRAY").Reads("dana asked", "STRAY").Presses("Dismiss")
	dana.Searches("STRAY").Reads("Unmatched credit STRAY", "cleared on "+today)
	o.Enters(o.Hires("olga", identity.OnCall)).Searches(paid).Reads("do not have a role that can open")
	o.Stranger().Searches(paid).Reads("Sign in to Coffer")
}

func TestAPayoutIsFoundByTheReferencesOfItsBank(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	dana, card := o.Enters(o.Dana), o.Payout(7_00)
	dana.Get(card).Presses("Send 7.00 KZT")
	if _, err := o.Operator.ExportPayouts(t.Context(), identity.AEVION, "csv", 0, io.Discard); err != nil {
		t.Fatal(err)
	}
	_, digits, _ := strings.Cut(path.Base(card), "_")
	refs := "<Refs><EndToEndId>" + digits + "</EndToEndId></Refs>"
	consoletest.BankSays(o.Bank, identity.AEVION, consoletest.Notice("DBIT", "LEFT", refs))
	dana.Searches("LEFT").Reads("Payout requested: 7.00 KZT")
	consoletest.BankSays(o.Bank, identity.AEVION, consoletest.Notice("CRDT", "BACK", refs+"<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>"))
	dana.Searches("BACK").Reads("Payout requested: 7.00 KZT")
	if got := dana.Get("/console/transactions?status=reversed").Exported("amount"); !slices.Equal(got, []string{"7.00", "7.00", "7.00"}) {
		t.Errorf("the request, the payment and the return are exported as %q", got)
	}
}

func TestComplaintsAreTracedInTheLedgerAPI(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	_, payment := consoletest.OpenShop(b)
	dana, quim := b.Enters(b.Hires("dana", identity.MoneyAdmin)), b.Enters(b.Hires("quim", identity.QashOperator))
	for text, says := range map[string]string{
		"84 EUR 2025-03-05": payment, "80,00 on 2025-03-05": payment, "1234 POINTS 2025-03-05": payment, "stay-4": "300.00 EUR",
		"12.34 2025-03-05": "Nothing was found", "84 EUR " + pagetest.Today(): "Nothing was found", // The value date counts.
	} {
		dana.Searches(text).Reads(says)
		quim.Searches(text).Reads("Nothing was found")
	}
}

func TestScansOfALongLedgerGoOnWhereTheyStopped(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	ann, from, to, _ := consoletest.AnnPaysBob(b)
	row := object{"fromWalletId": from, "toWalletId": to, "amountKzt": 100}
	rows := append(slices.Repeat([]any{row}, 2100), object{"fromWalletId": from, "toWalletId": to, "amountKzt": 777})
	b.Send(http.MethodPost, ann, "/api/qpaynet/transfers/batch", object{"transfers": rows, "atomic": true})
	c, today := b.Enters(b.Hires("dana", identity.MoneyAdmin)), pagetest.Today()

	c.Searches("52").Reads("Entry 52,")
	c.Searches("2052").Reads("Entry 2,052,")
	c.Searches("0052").Reads("Nothing was found")
	c.Searches("7.77 "+today).Reads("Nothing was found", "The search is incomplete").Follows("Older").Reads("1 hit", "entry 2,103").Lacks("Older")
	c.Searches("2500 "+today).Reads("1 hit", "entry 2 ", "The search is incomplete")
	c.Searches("1 "+today).Reads("50 hits", "entry 52 ").Lacks("entry 53 ").Follows("Older").Reads("entry 53 ").Lacks("entry 52 ")

	large := c.Get("/console/transactions?min=100").Reads("No transaction in this part", "One page searches up to 2,000 records")
	large.Follows("Older").Reads("2,500.00 KZT", "10,000.00 KZT").Lacks("Older", "1.00 KZT")
	if got := large.Exported("amount"); !slices.Equal(got, []string{"2500.00", "10000.00"}) {
		t.Errorf("the export has %v", got)
	}
	part, rest, _ := strings.Cut(c.Get("/console/transactions.csv?min=100&limit=1").Body, "has reached its limit. The rest is at ")
	if rest = c.Get(strings.TrimSpace(rest)).Body; !strings.Contains(part, "2500.00") || strings.Contains(part, "10000.00") || !strings.Contains(rest, "10000.00") {
		t.Errorf("an export of one row has %s, and its rest has %s", part, rest)
	}
	ids := c.Get("/console/transactions").Follows("Older").Exported("id")
	if slices.Sort(ids); len(ids) != 2103 || len(slices.Compact(ids)) != 2103 {
		t.Errorf("the export has %d rows, or one of them twice", len(ids))
	}
}

func TestTheListIsFilteredAndExported(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, "AEVION_RATE_STRICT", "0")
	dana, timur, today := o.Enters(o.Dana), o.Enters(o.Timur), pagetest.Today()
	shop, payment := consoletest.OpenShop(o.Bank)
	shop.Posts("/transactions/"+payment+"/reverse", object{})
	bob := o.Wallet(o.Joins("bob"), 0)
	o.Send(http.MethodPost, o.Ann, "/api/qpaynet/transfer", object{"fromWalletId": o.WalletID, "toWalletId": bob, "amountKzt": 5_00, "memo": `a;=1+1,"b"`, "paymentRef": "-2"})
	dana.Get("/console/refund/"+o.Transfer(bob, 1_000_00)).Presses("Refund 1,000.00 KZT", "reason", "wrong goods")
	timur.Get(consoletest.WaitingPath).Presses("Refund 1,000.00 KZT")
	dana.Get(o.Payout(3_000_00)).Presses("Reject", "reason", "wrong account")
	o.Payout(2_000_00)
	for query, want := range map[string][]string{
		"status=pending":  {"Payout requested|pending|2000.00|KZT"},
		"status=failed":   {"Payout taken back|failed|3000.00|KZT", "Payout requested|failed|3000.00|KZT"},
		"status=refunded": {"Transfer|refunded|1000.00|KZT"},
		"status=reversed": {"Transaction|reversed|84.00|EUR", "Transaction|reversed|1234|POINTS"},
		"api=aevion&status=completed&min=5&max=1+000,00&from=" + today + "&to=" + today: {"Refund|completed|1000.00|KZT", "Transfer|completed|5.00|KZT"},
		"api=ledger&currency=eur&min=120.00":                                            {"Transaction|completed|120.00|EUR", "Transaction|completed|500.00|EUR"},
		"currency=POINTS&max=1233":                                                      nil,
		"from=2999-01-01":                                                               nil,
		"day=2020-01-01":                                                                nil,
	} {
		page := dana.Get("/console/transactions?" + query)
		if got := page.Exported("type", "status", "amount", "currency"); !slices.Equal(got, want) {
			t.Errorf("%s exports %q, want %q", query, got, want)
		}
		shown := slices.DeleteFunc(page.Links(), func(link string) bool { return !strings.HasPrefix(link, "/console/ledger/") })
		if ids := slices.Compact(page.Exported("id")); len(shown) != len(ids) {
			t.Errorf("%s shows %v and exports %v", query, shown, ids)
		}
	}
	small := "/console/transactions?api=aevion&max=5"
	if got := dana.Get(small).Exported("reference", "description"); !slices.Equal(got, []string{`'-2|ann to bob: a;'=1+1,"b"`}) {
		t.Errorf("texts are exported as %q", got)
	}
	if got := o.Enters(o.Hires("alma", identity.Accountant)).Get(small).Exported("description"); len(got) != 1 || !strings.HasPrefix(got[0], o.Ann.ID+" to usr_") {
		t.Errorf("an accountant gets %q", got)
	}
	quim := o.Enters(o.Hires("quim", identity.QashOperator))
	if got := quim.Get("/console/transactions").Lacks("AEVION", "VirtuOZ").Exported("id"); got != nil {
		t.Errorf("an operator of Qash gets %q", got)
	}
	for query, says := range map[string]string{
		"api=virtuoz": "API must be", "api=none": "API must be", "status=lost": "Status must be", "currency=€": "Currency must be",
		"min=1.000": "Amount from is ambiguous", "max=-1": "Amount to must be an amount", "currency=JPY&max=1.5": "Amount to has too many decimals",
		"min=2&max=1": "“Amount to” must not be less", "from=yesterday": "Date from must be", "day=2026-02-30": "Date to must be",
		"min=%00": "Amount from must be a short text", "from=2026-02-02&to=2026-02-01": "“Date to” must not be before",
	} {
		values, _ := url.ParseQuery(query)
		dana.Get("/console/transactions?" + values.Encode()).Reads(says).Lacks("Export")
		if file := dana.Get("/console/transactions.csv?" + values.Encode()).Reads(says); file.Status != http.StatusBadRequest {
			t.Errorf("the export of %s answers %d", query, file.Status)
		}
	}
}

func TestTheFilterAndTheSearchWorkInABrowser(t *testing.T) {
	b := pagetest.Open(t)
	ann, from, to, _ := consoletest.AnnPaysBob(b)
	b.Send(http.MethodPost, ann, "/api/qpaynet/transfer", object{"fromWalletId": from, "toWalletId": to, "amountKzt": 2_500_00})
	r := pagetest.NewReader(t)
	r.Enters(b, b.Hires("dana", identity.MoneyAdmin))
	r.Open(b.URL + "/console/transactions")
	r.Writes("Amount from", "2,500\r")
	r.Reads("Amount from is ambiguous")
	r.Looks("filter-refused")
	r.Writes("Amount from", "2500\r")
	r.Reads("Transactions that match the filter", "10,000.00", "Export as CSV")
	r.Looks("filter")
	r.Open(b.URL + "/console/search?q=2500+KZT+on+" + pagetest.Today())
	r.Reads("2 hits", "ann to bob")
	r.Looks("search-hits")
}
