package journeys_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestEachKindOfAEVIONWaitsOldestFirst(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t, "AEVION_RATE_STRICT", "0", "AEVION_WEBHOOK_ALLOW_PRIVATE", "1", "QPAYNET_WEBHOOK_RETRY", "1s")
	dana, timur, bobs := o.Enters(o.Dana), o.Enters(o.Timur), o.Wallet(o.Joins("bob"), 0)
	line := func(name string, i int) *pagetest.Page {
		consoletest.BankStates(o.Bank, identity.AEVION, fmt.Sprintf("%s%d,%d,KZT,%[1]s", name, 9-i, 700+i))
		lines := consoletest.Matters(dana.Get(consoletest.WaitingPath + "?kind=unmatched-lines"))
		return dana.Get(lines[len(lines)-1])
	}
	hook := o.Create("/api/qpaynet/webhook-subs", object{"url": "https://127.0.0.1:1/hook", "events": []string{"request.paid"}})
	for _, c := range []struct {
		kind string
		add  func(i int)
	}{
		{"payouts", func(int) { o.Payout(10_000) }},
		{"payouts", func(int) { dana.Get(o.Payout(20_000)).Presses("Send 200.00 KZT") }},
		{"deposits", func(i int) { o.Announce(30_000 + i) }},
		{"unmatched-lines", func(i int) { line("GIFT", i) }},
		{"returns-to-payers", func(i int) {
			line("BACK", i).Presses("Return 7.0", "name", "Eva", "account", "DE89370400440532013000")
			timur.Get(consoletest.WaitingPath + "?kind=second-approvals").Presses("Return 7.0")
		}},
		{"second-approvals", func(i int) { line("FEE", i).Presses("Book 7.0") }},
		{"second-approvals", func(int) {
			o.Send(http.MethodPost, o.Dana, "/api/qpaynet/admin/refund/bulk", object{"items": []any{object{"txId": o.Transfer(bobs, 1000)}}})
		}},
		{"identity-checks", func(i int) {
			o.Send(http.MethodPost, o.Joins(fmt.Sprint("kim", i)), "/api/qpaynet/kyc/submit", object{"fullName": "Kim Lee", "iin": "900101300123"})
		}},
		{"campaigns", func(i int) {
			o.Send(http.MethodPost, o.Joins(fmt.Sprint("olga", i)), "/api/qgood/campaigns", object{"title": "Roofs", "targetKzt": 900_000, "description": "Roofs for a village by the sea."})
		}},
		{"webhooks", func(i int) {
			o.Create("/api/qpaynet/webhook-subs/"+hook+"/test", object{})
			givenUp := func() int { return len(consoletest.Matters(dana.Get(consoletest.WaitingPath + "?kind=webhooks"))) }
			for end := time.Now().Add(2 * time.Minute); givenUp() == i && time.Now().Before(end); {
				time.Sleep(100 * time.Millisecond)
			}
		}},
	} {
		consoletest.KeepsOrder(o.Bank, timur, c.kind, c.add)
	}
}

func TestEachKindOfTheOtherOfficesWaitsOldestFirst(t *testing.T) {
	b := openThreeOffices(t)
	c, admin := b.browser(b.everybody()), b.joinsVirtuOZ("aigul", identity.Admin)
	customer := func(name string, i int) pagetest.Person { return b.joinsVirtuOZ(fmt.Sprint(name, i), "") }
	post := func(who pagetest.Person, path string, body object) object {
		return pagetest.Call[object](b.Bank, who, "/api/v1"+path, body)
	}
	var contracts []string // They are disputed from the newest, so that only the time of the dispute fits.
	buyer, seller := customer("buyer", 0), customer("seller", 0)
	for range 3 {
		made := post(buyer, "/escrow", object{"title": "Servers", "amount": "80.00", "currency": "USD", "counterparty_email": seller.Email})
		contracts = append(contracts, fmt.Sprint("/escrow/", made["escrow_id"]))
	}
	payee := pagetest.Call[struct{ User object }](b.Bank, pagetest.Person{}, "/api/v1/auth/register",
		object{"email": "payee@example.org", "password": pagetest.Password, "display_name": "Payee"}).User["user_id"]
	type created struct{ Result struct{ CustomerID string } }
	shop := pagetest.Call[created](b.Bank, b.ada, "/api/v1/customers/create", object{"name": "Shop", "rpcUrl": "https://bsc-dataseed.binance.org/"}).Result.CustomerID
	post(b.ada, "/customers/wallet", object{"customerId": shop, "userId": "ann"})

	for kind, add := range map[string]func(i int){
		"travel-rule": func(int) {
			post(b.cora, "/compliance/travel-rule", object{"direction": "incoming", "asset": "BTC", "network": "bitcoin", "amount": "0.5"})
		},
		"transactions": func(i int) {
			post(admin, "/admin/transactions", object{
				"type": "manual_credit", "user_id": payee, "amount": "2.00", "currency": "USD", "external_reference": fmt.Sprint("line ", i), "description": "By hand",
			})
		},
		"disputes": func(i int) {
			post(buyer, contracts[2-i]+"/fund", object{})
			post(buyer, contracts[2-i]+"/dispute", object{"reason": "not_as_described", "description": "Four units fail."})
		},
		"identity-checks": func(i int) {
			post(customer("kim", i), "/me/kyc", object{
				"full_name": "Kim Lee", "birth_date": "1990-04-01", "country": "KZ", "address": "Almaty",
				"document": object{"type": "passport", "number": fmt.Sprint("N123456", i), "country": "KZ", "expires_on": "2099-01-01"},
				"files":    []object{{"kind": "front", "filename": "passport.pdf", "data": []byte("%PDF-1.7 passport")}},
			})
		},
		"payouts": func(i int) {
			post(b.ada, "/assetsTransaction/WithdrawAsset", object{
				"customerId": shop, "userId": "ann", "walletAddress": "0x" + strings.Repeat("1", 40), "amount": fmt.Sprint(500 + i),
			})
		},
	} {
		consoletest.KeepsOrder(b.Bank, c, kind, add)
	}
	c.Get(consoletest.WaitingPath+"?api=mypayverse&min=501").Reads("2 decisions wait", "Payout of Shop").Lacks(payoutTitle)
	c.Get(consoletest.WaitingPath+"?api=virtuoz&currency=btc&max=0.3").Reads("1 decision waits", transferTitle)
}

// TestTheKindsOfTheQueueAreKnown fails for a new kind, which then needs a call of KeepsOrder if it has an index.
func TestTheKindsOfTheQueueAreKnown(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	c := b.Stranger()
	c.Get(strings.TrimPrefix(b.Node.ConsoleLink(), b.URL))
	c.Get(consoletest.WaitingPath + "?min=1").Reads("Kind All Alarms Bank files Campaigns Cases Deposits Disputes Identity checks Payouts Reports Returns to payers Roles " +
		"Second approvals Texts Transactions Travel Rule Unclaimed money Unmatched lines Webhooks Withdrawals Currency")
}

// importLines makes lines from L<first> to L<last> wait, each with its number as its amount in minor units.
func importLines(b *pagetest.Bank, first, last int) {
	var rows []string
	for n := first; n <= last; n++ {
		rows = append(rows, fmt.Sprintf("L%04d,%[1]d,KZT,gift", n))
	}
	consoletest.BankStates(b, identity.AEVION, strings.Join(rows, "\n"))
}

func TestEveryLineOfALongQueueIsReachedAndTheOldestComesFirst(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	for _, file := range [][2]int{{1100, 1100}, {1, 30}, {31, 1099}} {
		importLines(o.Bank, file[0], file[1])
	}
	dana := o.Enters(o.Dana)
	page := dana.Get(consoletest.WaitingPath).Reads("At least 1,000 decisions wait", "Amount Unmatched credit L1100")
	all := consoletest.Matters(page)
	for strings.Contains(page.Text, "Newer") {
		page = page.Follows("Newer")
		all = append(all, consoletest.Matters(page)...)
	}
	for i, link := range all {
		all[i], _, _ = strings.Cut(link, "?")
	}
	if distinct := slices.Compact(slices.Sorted(slices.Values(all))); len(all) != 1100 || len(distinct) != 1100 {
		t.Fatalf("the pages list %d lines, of which %d differ", len(all), len(distinct))
	}
	dana.Get(all[0]).Reads("This item needs your decision", "L1100")
	dana.Get(all[1099]).Reads("This item needs your decision", "L1099")
	page.Follows("Oldest").Reads("Unmatched credit L1100")
}

func TestAFilterIsKeptWhilePagingAndAfterADecision(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	importLines(o.Bank, 1, 120)
	o.Payout(10_000)
	dana := o.Enters(o.Dana)
	for query, want := range map[string]string{
		"kind=payouts": "1 decision waits", "api=aevion": "121 decisions wait", "min=1.20": "2 decisions wait", "currency=USD": "Nothing that matches",
		"to=2020-01-01": "Nothing that matches", "from=2999-01-01": "Nothing that matches", "from=2020-01-01&to=2999-01-01": "121 decisions wait",
		"kind=disputes": "Kind must be one", "api=qash": "API must be one", "min=much": "The filter is not valid", "after=x.y.z": "121 decisions wait",
	} {
		dana.Get(consoletest.WaitingPath + "?" + query).Reads(want)
	}
	second := dana.Get(consoletest.WaitingPath+"?kind=unmatched-lines&min=0.61").Reads("60 decisions wait", "L0061").Lacks("L0060", "Payout to").
		Follows("Newer").Reads("10 decisions wait", "L0111").Lacks("L0110", "Payout to")
	back := second.Follows("Unmatched credit L0111").Presses("Book 1.11 KZT").Reads("A second person must approve this", "9 decisions wait").Lacks("L0111")
	if back.Path != second.Path {
		t.Errorf("the decision leads to %s, not back to %s", back.Path, second.Path)
	}
}
