package books_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestADeveloperReadsALedgerFromItsTreeToATransaction(t *testing.T) {
	b := pagetest.Open(t)
	consoletest.OpenShop(b)
	r := pagetest.NewReader(t)
	r.Open(b.Node.ConsoleLink())
	r.Reads("shop: Cake "+pagetest.Hostile, "+1,234")
	r.Looks("ledger-overview")
	r.Presses("Ledgers")
	r.Reads("Europe/Berlin", "AEVION, built in")
	r.Looks("ledgers")
	r.Presses("shop")
	r.Reads("Accounts of shop", "3 accounts", "507.00", "1,234")
	r.Looks("ledger-tree")
	r.Presses("customers:")
	r.Reads("customers:bob")
	r.Presses("customers:ann")
	r.Reads("Other account", "303.00", pagetest.Hostile)
	r.Looks("ledger-account")
	r.Presses("Holds on this account")
	r.Reads("stay-4", "Held until", "180.00")
	r.Looks("ledger-holds")
	r.Open(b.URL + "/console/search?q=order-17")
	r.Reads("Transaction in shop", "Cake "+pagetest.Hostile, "seventeen", "checked just now")
	r.Looks("ledger-transaction")
	r.Presses(consoletest.LongName)
	r.Reads("Statement", "+4.00")
	r.Looks("ledger-long-name")
}

func TestAStatementStandsByValueDate(t *testing.T) {
	b := pagetest.Open(t)
	shop, payment := consoletest.OpenShop(b)
	c, ann := b.Enters(b.Hires("dana", identity.Auditor)), "/console/ledgers/shop/accounts/customers:ann"

	c.Get(ann).Reads("Balance 303.00 EUR Held 180.00 EUR Available 123.00 EUR").Lacks("Opening balance")
	c.Get(ann+"?from=2025-02-01&to=2025-03-05").Lacks("2025-01-10", "−120.00").
		Reads("Opening balance 500.00 EUR Closing balance 423.00 EUR", "order-17 merchants:bakery", "2025-03-05 −84.00 EUR 423.00 EUR Transaction late bank 2025-02-01 +7.00 EUR 507.00 EUR")
	c.Get(ann+"?from=2025-04-01&to=2025-04-30").Reads("Opening balance 423.00 EUR Closing balance 423.00 EUR", "Nothing was booked")
	c.Get(ann + "?from=yesterday").Reads("Enter a date such as").Lacks("Opening balance")
	c.Get(ann + "?from=2025-02-02&to=2025-02-01").Reads("ends before it begins").Lacks("Opening balance")
	c.Get("/console/ledgers/shop/accounts/bank").Reads("Transaction customers:ann 2025-01-10 +500.00 EUR 500.00 EUR", "Overdraft Unlimited")

	shop.Posts("/transactions/"+payment+"/reverse", object{})
	entry := c.Get("/console/search?q="+payment).Reads("customers:ann merchants:bakery 80.00 EUR", "customers:ann −84.00 EUR 423.00 EUR", "rewards +1,234 POINTS 1,234 POINTS", "Reversed by Entry 12")
	c.Get("/console/ledger/12").Reads("Reverses Entry 9", "rewards −1,234 POINTS 0 POINTS")
	consoletest.ProvedEntry(t, c, entry.Path)

	shop.Posts("/transactions/batch", object{"transactions": slices.Repeat([]any{object{"date": "2025-06-01", "postings": []any{consoletest.Posting("bank", "customers:bob", 1_00)}}}, 120)})
	sums := "Opening balance 0.00 EUR Closing balance 120.00 EUR"
	c.Get("/console/ledgers/shop/accounts/customers:bob?from=2025-06-01").Reads(sums, "EUR 120.00 EUR", "EUR 71.00 EUR").Lacks("EUR 70.00 EUR").
		Follows("Older").Reads(sums, "EUR 70.00 EUR", "EUR 21.00 EUR").Lacks("EUR 71.00 EUR", "EUR 20.00 EUR").
		Follows("Older").Reads(sums, "EUR 20.00 EUR", "EUR 1.00 EUR").Lacks("Older")
}

func TestHoldsAreListedByAccountAndStatus(t *testing.T) {
	b := pagetest.Open(t)
	shop, _ := consoletest.OpenShop(b)
	for i := range 51 {
		hold := shop.Posts("/holds", object{"debit": "merchants:bakery", "credit": "customers:bob", "amount": 1, "reference": fmt.Sprintf("small-%02d", i)})
		if i == 7 {
			shop.Posts("/holds/"+hold+"/release", object{})
		}
	}
	c := b.Enters(b.Hires("dana", identity.Auditor))
	c.Get("/console/ledgers/shop").Follows("Holds").Reads("300.00 EUR 120.00 EUR 180.00 EUR", "small-48").Lacks("small-49").
		Follows("Next page").Reads("small-49", "small-50").Lacks("small-48", "Next page")
	c.Get("/console/ledgers/shop/holds?status=released").Reads("small-07").Lacks("small-08", "stay-4")
	c.Get("/console/ledgers/shop/holds?account=customers:ann").Reads("stay-4").Lacks("small-")
	c.Get("/console/ledgers/shop/holds?account=nobody").Reads("There is no such page")
}

func TestTheTreeIsPagedAndJumpsOverALargeBranch(t *testing.T) {
	b := pagetest.Open(t)
	shop := consoletest.CreateLedger(b, "shop")
	t.Run("fill", func(t *testing.T) { // At once, so that the accounts share their writes to the log.
		for part := range 11 {
			t.Run("", func(t *testing.T) {
				t.Parallel()
				own := *b
				own.T = t
				for i := range 91 {
					consoletest.CreatedLedger{Bank: &own, Key: shop.Key}.Opens("liability", "EUR", fmt.Sprintf("many:%04d", part*91+i))
				}
			})
		}
	})
	shop.Opens("asset", "EUR", "many", "many-more", "many0", "manyfold:bank")
	shop.Opens("revenue", "EUR", "manyfold:fees:card", "manyfold:fees:cash")
	shop.Posts("/transactions", object{"postings": []any{consoletest.Posting("manyfold:bank", "manyfold:fees:card", 2_00), consoletest.Posting("manyfold:bank", "manyfold:fees:cash", 3_00)}})

	c := b.Enters(b.Hires("dana", identity.Auditor))
	top := c.Get("/console/ledgers/shop").Lacks("Next page").Reads("many Asset 0.00 EUR many-more Asset 0.00 EUR many0 Asset 0.00 EUR " +
		"many: More than 1,000 accounts Not added up manyfold: 3 accounts Several types Asset 5.00 EUR Revenue 5.00 EUR")
	top.Follows("manyfold:").Reads("manyfold:fees: 2 accounts Revenue 5.00 EUR").Follows("manyfold:fees:").Reads("manyfold:fees:cash Revenue 3.00 EUR")
	top.Follows("many:").Reads("many:0000", "many:0049").Lacks("many:0050").Follows("Next page").Reads("many:0050", "many:0099").Lacks("many:0049")
	c.Get("/console/ledgers/shop?prefix=many:099").Reads("many:0990", "many:0999").Lacks("many:0989", "many:1000")
	c.Get("/console/ledgers/shop?prefix=many:1000").Reads("Statement")
	c.Get("/console/ledgers/shop?prefix="+url.QueryEscape(pagetest.Hostile)).Reads("No account has such a name", pagetest.Hostile)
}

func TestABuiltInLedgerHasATreeAndStatements(t *testing.T) {
	b := pagetest.Open(t)
	_, from, _, _ := consoletest.AnnPaysBob(b)
	c := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	c.Get("/console/ledgers").Follows("aevion").Reads("customers: 2 accounts Liability 9,997.50 KZT", "fees: 1 account Revenue 2.50 KZT", "funding: 1 account Asset 10,000.00 KZT").
		Follows("customers:").Reads(pagetest.Hostile).
		Follows("customers:"+from).Reads("Owner ann", "+10,000.00 KZT 10,000.00 KZT", "−2,502.50 KZT 7,497.50 KZT", "Balance 7,497.50 KZT").
		Follows("Holds on this account").Reads("No holds match this filter")
	c.Get("/console/ledgers/aevion?prefix=customers:wal_none").Reads("No account has such a name")
}

func TestTheListOfLedgersIsPaged(t *testing.T) {
	b := pagetest.Open(t)
	for i := range 51 {
		consoletest.CreateLedger(b, fmt.Sprintf("shop-%02d", i))
	}
	b.Enters(b.Hires("dana", identity.Auditor)).Get("/console/ledgers").Reads("shop-00", "shop-49").Lacks("shop-50", "built in").
		Follows("Next page").Reads("shop-50", "aevion").Lacks("shop-49", "virtuoz", "Next page")
}

func TestLedgersKeepToRolesAndToThemselves(t *testing.T) {
	b := pagetest.Open(t)
	_, payment := consoletest.OpenShop(b)
	consoletest.CreateLedger(b, "other")
	admin, qash, onCall := b.Enters(b.Hires("timur", identity.MoneyAdmin)), b.Enters(b.Hires("quim", identity.QashOperator)), b.Enters(b.Hires("olga", identity.OnCall))

	for _, path := range []string{
		"ledgers/shop", "ledgers/shop/accounts/bank", "ledgers/shop/holds", "ledgers/aevion", "ledger/1", "ledger/9", "ledger/9/proof",
		"transactions?wallet=book:1", "customers?tenant=shop", "deliveries?tenant=shop",
	} {
		if p := admin.Get("/console/" + path); p.Status != http.StatusOK {
			t.Errorf("%s answers an administrator %d", path, p.Status)
		}
		qash.Get("/console/" + path).Reads("There is no such page")
		onCall.Get("/console/" + path).Reads("do not have a role that can open")
	}
	for _, path := range []string{"ledgers/other/accounts/bank", "ledgers/aevion/accounts/customers:book:1", "ledgers/virtuoz", "ledgers/ledger", "ledgers/none"} {
		admin.Get("/console/" + path).Reads("There is no such page")
	}
	for text, says := range map[string]string{
		"shop": "Accounts of shop", "customers:ann": "Statement", "book:1": "Statement", "order-17": "Transaction in shop", payment: "Transaction in shop", "1": "New account bank in shop",
	} {
		admin.Get("/console/search?q=" + text).Reads(says)
		qash.Get("/console/search?q=" + text).Reads("Nothing was found")
	}
	for _, path := range []string{"/console", "/console?show=all", "/console/transactions", "/console/ledgers"} {
		admin.Get(path).Reads("shop").Lacks("book:1")
		qash.Get(path).Lacks("shop", "EUR", "New account")
	}
	admin.Get("/console/transactions").Reads("84.00 EUR 1,234 POINTS")
	admin.Get("/console/supply").Reads("The books balance with what is owed").Lacks("EUR", "POINTS")
}
