package staff_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/modules"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/admin"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

// estate is a custodian with real rails, and the consoles of an operator, a compliance officer and an administrator.
type estate struct {
	custodian
	admin              pagetest.Person
	timur, dana, aigul *pagetest.Client
}

func openEstate(t *testing.T) *estate {
	c := openCustodian(t, "COFFER_SANDBOX", "0", "AEVION_FOUR_EYES", "1", "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	boss := c.joins("aigul", rbac.Admin)
	return &estate{custodian: c, admin: boss, timur: c.enters(c.registers("timur", rbac.Operator)), dana: c.enters(c.officer), aigul: c.enters(boss)}
}

func (e *estate) sets(who pagetest.Person, status string) {
	e.T.Helper()
	e.post(e.admin, "/admin/users/"+who.ID+"/status", body{"status": status, "reason": "Decided"}, "")
}

func (e *estate) referenceOf(who pagetest.Person) string {
	return string(regexp.MustCompile(`RF\d+`).Find(e.Send(http.MethodGet, who, "/api/v1/wallet/balances", nil)))
}

func (e *estate) bankCredits(line, reference string) {
	e.T.Helper()
	consoletest.BankStates(e.Bank, identity.VirtuOZ, line+",70000,USD,"+reference)
}

func (e *estate) bankAnswers(payout, outcome string) {
	e.T.Helper()
	e.imports(fmt.Sprintf("payout_id,outcome,reference,reason\n%s,%s,%[2]s-%[1]s,\n", payout, outcome))
}

// lists compares the unclaimed money of coffer payment waiting, and checks every invariant.
func (e *estate) lists(want ...string) {
	e.T.Helper()
	var waiting admin.WaitingLines
	if err := e.Operator.Call(e.T.Context(), http.MethodGet, "/admin/v1/payments/waiting?tenant=virtuoz", nil, &waiting); err != nil {
		e.T.Fatal(err)
	}
	var got []string
	for _, line := range waiting.Lines {
		if line.Reason == "unclaimed" {
			got = append(got, fmt.Sprintf("%d %s: %s", line.Amount, line.Currency, line.Text))
		}
	}
	if !slices.Equal(got, want) {
		e.T.Fatalf("unclaimed is %q, want %q", got, want)
	}
	err := e.Node.Read(e.T.Context(), fsm.Linearizable, func(v *store.View) error {
		for _, broken := range fsmtest.Broken(v, modules.All()) {
			e.T.Error(broken)
		}
		return nil
	})
	if err != nil {
		e.T.Fatal(err)
	}
}

// ordersCoins returns the id of the withdrawal, and the path of its page.
func (e *estate) ordersCoins(amount string) (id, page string) {
	e.T.Helper()
	e.timur.Get(root).Presses("Order the withdrawal", "amount", amount, "to_address", outside, "beneficiary.name", "Bo Heir", "note", "Her letter").
		Reads("Another staff member must sign it")
	page = e.timur.Get(root + "/withdrawals").Follows("BTC on").Path
	return strings.TrimPrefix(page, root+"/withdrawals/"), page
}

func (e *estate) ordersDollars() {
	e.T.Helper()
	e.timur.Get(root).Presses("Pay out the money", "name", "Bo Heir", "account", "DE89370400440532013000", "note", "Her letter")
	e.aigul.Get(root).Reads("timur asked", "Bo Heir").Presses("Pay out").Reads("Approved the payout")
}

// exported returns the id of the payout in the next file for the bank, or nothing.
func (e *estate) exported() string {
	var file strings.Builder
	if _, err := e.Operator.ExportPayouts(e.T.Context(), identity.VirtuOZ, "csv", 0, &file); err != nil {
		e.T.Log(err)
	}
	return regexp.MustCompile(`pay_\w+`).FindString(file.String())
}

func TestStaffWithdrawTheCoinsOfASuspendedCustomer(t *testing.T) {
	e := openEstate(t)
	e.receives(1, 3)
	e.lists()
	e.sets(e.customer, "suspended")
	e.lists("50000000 BTC: its owner is suspended")
	for _, c := range []struct{ amount, to, want string }{
		{"0.6", outside, "more than the unclaimed money that is available"}, {"0", outside, "must be"}, {"0.5", e.address, "must not be one of ours"},
	} {
		e.timur.Get(root).Presses("Order the withdrawal", "amount", c.amount, "to_address", c.to, "beneficiary.name", "Bo Heir", "note", "Her letter").
			Reads("Not ordered", c.want)
	}
	id, page := e.ordersCoins("0.5")
	e.dana.Get(page).Reads("is waiting for its Travel Rule check", "Fee 0.00000000 BTC").Follows("trv_").Reads("Zarina", "Bo Heir").Presses("Accept the transfer")
	e.timur.Get(page).Reads("is waiting for signatures", "Requested by timur").Lacks("Sign…")

	stale := e.dana.Get(page).Reads("timur ordered the withdrawal on the owner’s behalf")
	e.sets(e.customer, "active")
	stale.Presses("Sign 0.5").Reads("Not signed")
	e.dana.Get(page).Reads("The owner can use the account again").Lacks("Sign…")

	e.sets(e.customer, "suspended")
	e.dana.Get(page).Presses("Sign 0.5")
	e.aigul.Get(page).Presses("Sign 0.5").Reads("is waiting for the signing service")
	e.hears("transfer_out", body{"withdrawal_id": id, "txid": txID(2), "confirmations": 3})
	e.lists()
}

func TestCoinsForAClosedAccountLeaveSuspense(t *testing.T) {
	e := openEstate(t)
	consoletest.ImportList(e.Bank, "own", "stop", "1,company,Brindlewick Shipping,,")
	e.sets(e.customer, "closed")
	e.receives(1, 3)
	_, page := e.ordersCoins("0.5")
	e.lists()
	e.dana.Get(page).Presses("Roll back", "reason", "A wrong address")
	e.lists("50000000 BTC: its owner has left")

	id, page := e.ordersCoins("0.01")
	e.dana.Get(page).Presses("Sign 0.01").Reads("is waiting for the signing service")
	e.hears("transfer_out", body{"withdrawal_id": id, "txid": txID(2), "confirmations": 3})
	e.lists("49000000 BTC: its owner has left")

	id, page = e.ordersCoins("0.49")
	record := e.dana.Get(page).Follows("trv_").Path
	e.post(e.officer, "/compliance/travel-rule", body{
		"transfer_id": strings.TrimPrefix(record, root+"/travel-rule/"), "status": "accepted",
		"originator": body{"name": "Zarina", "account": e.customer.ID, "address": "Almaty"},
	}, "")
	e.dana.Get(page).Presses("Sign 0.49")
	e.aigul.Get(page).Presses("Sign 0.49").Reads("is waiting for the signing service")
	e.hears("transfer_out", body{"withdrawal_id": id, "txid": txID(3), "confirmations": 3})
	e.lists()
	e.timur.Get(root).Reads("Nothing waits for you")
}

func TestCoinsThatTheChainTakesBackDoNotLeaveSuspense(t *testing.T) {
	e := openEstate(t)
	e.sets(e.customer, "closed")
	e.receives(1, 3)
	_, page := e.ordersCoins("0.01")
	stale := e.dana.Get(page)
	e.hears("transfer_in_gone", body{"txid": txID(1), "output_index": 0})
	stale.Presses("Sign 0.01").Reads("Not signed")
	e.dana.Get(page).Reads("The deposit that this money came from was recalled").Presses("Roll back", "reason", "Gone")
	e.lists()
	e.Clock.Advance(time.Second)
	e.receives(1, 3)
	e.lists("50000000 BTC: its owner has left")
}

func TestScreeningBlocksAWithdrawalOutOfSuspense(t *testing.T) {
	e := openEstate(t)
	consoletest.ImportList(e.Bank, "own", "stop", "1,company,Brindlewick Shipping,,"+outside)
	e.sets(e.customer, "closed")
	e.receives(1, 3)
	_, page := e.ordersCoins("0.01")
	e.dana.Get(page).Reads("Sanctions screening has not cleared this item yet").Lacks("Sign…")
	decision := e.dana.Get(root + "/cases").Follows("Payout of")
	decision.Presses("Block under sanctions", "reason", "The same address")
	e.enters(e.registers("omar", rbac.Compliance)).Get(root).Presses("Block under sanctions").Reads("Blocked.")
	e.lists("49000000 BTC: its owner has left")
}

func TestACreditForAnErasedCustomerLeavesSuspenseAndMayComeBack(t *testing.T) {
	const waits = "70000 USD: it names no active customer"
	e := openEstate(t)
	bolat := e.joins("bolat", rbac.Customer)
	reference := e.referenceOf(bolat)
	e.sets(bolat, "closed")
	e.sets(bolat, "erased")
	e.bankCredits("LATE", reference)
	for _, answers := range [][]string{{"returned"}, {"settled", "returned"}, {"settled"}} {
		e.lists(waits)
		e.ordersDollars()
		e.lists()
		payout := e.exported()
		for _, answer := range answers {
			e.bankAnswers(payout, answer)
		}
	}
	e.lists()
	e.timur.Get(root).Reads("Nothing waits for you")
}

func TestARecalledCreditDoesNotLeaveSuspense(t *testing.T) {
	e := openEstate(t)
	recall := strings.Replace(reversedDebit, "CRDT", "DBIT", 1)
	e.imports(strings.Replace(reversedDebit, "<RvslInd>true</RvslInd>", "", 1))
	e.ordersDollars()
	e.imports(recall)
	if payout := e.exported(); payout != "" {
		t.Errorf("the file has %s", payout)
	}
	e.dana.Get(root+"/transactions?status=pending").Follows("Bank payout").Presses("Decline 7.00", "note", "Recalled").Reads("Declined")
	e.lists()
}

func TestAPayoutThatReturnsToAClosedAccountLeavesAgain(t *testing.T) {
	e := openEstate(t)
	consoletest.ImportList(e.Bank, "own", "stop", "1,company,Brindlewick Shipping,,")
	bolat := e.joins("bolat", rbac.Customer)
	e.bankCredits("IN", e.referenceOf(bolat))
	e.sets(bolat, "suspended")
	e.ordersDollars()
	payout := e.exported()
	e.bankAnswers(payout, "settled")
	e.sets(bolat, "closed")
	e.sets(bolat, "erased")
	e.bankAnswers(payout, "returned")
	e.lists("70000 USD: its owner has left")
	e.ordersDollars()
	e.bankAnswers(e.exported(), "settled")
	e.lists()
}

func TestAListedOwnerWhoHasLeftStopsAPayoutOutOfSuspense(t *testing.T) {
	e := openEstate(t)
	owner := e.joins("edda", rbac.Customer)
	e.post(owner, "/me/kyc", body{ // Only this name outlasts the account.
		"full_name": "Edda Quillmark", "birth_date": "1990-04-01", "country": "BE", "address": "Ghent",
		"document": body{"type": "passport", "number": "E7654321", "country": "BE", "expires_on": "2099-01-01"},
		"files":    []body{{"kind": "front", "filename": "passport.pdf", "data": []byte(scan)}},
	}, "")
	e.bankCredits("IN", e.referenceOf(owner))
	e.sets(owner, "suspended")
	e.ordersDollars()
	payout := e.exported()
	e.bankAnswers(payout, "settled")
	e.sets(owner, "closed")
	consoletest.ImportList(e.Bank, "own", "stop", "1,person,Edda Quillmark,,")
	e.bankAnswers(payout, "returned")
	e.ordersDollars()
	e.dana.Get(root + "/cases").Reads("Customer")
	if again := e.exported(); again != "" {
		t.Errorf("the file has %s", again)
	}
}

func TestMoneyOfACustomerWhoCannotWithdrawIsPaidOut(t *testing.T) {
	decides := func(e *estate, decision body) {
		e.post(e.officer, "/admin/kyc/"+e.customer.ID+"/decision", decision, "")
	}
	for _, c := range []struct {
		name, cause string
		happens     func(*estate)
	}{
		{"becomes staff", "its owner has become staff", func(e *estate) {
			if _, err := e.Operator.ChangeUser(e.T.Context(), "grant", identity.VirtuOZ, e.customer.ID, rbac.Support); err != nil {
				e.T.Fatal(err)
			}
		}},
		{"is rejected", "its owner is not verified", func(e *estate) { decides(e, body{"decision": "reject", "note": "Forged"}) }},
		{"expires", "its owner is not verified", func(e *estate) {
			decides(e, body{"decision": "reject", "note": "Blurred"})
			e.showsPassport(e.customer)
			e.lists()
			decides(e, body{"decision": "approve", "expires_at": e.Clock.Now().Add(3 * time.Minute)})
			e.Clock.Advance(3 * time.Minute)
			leader := &fsmtest.Caller{Context: e.T.Context(), From: fsm.Origin{Actor: fsm.Actor{Kind: fsm.Node, ID: "test"}, RequestID: fsm.NewRequestID()}}
			if _, err := kyc.ExpireCases.Submit(leader, e.Node, fsm.Nothing{}); err != nil {
				e.T.Fatal(err)
			}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			e := openEstate(t)
			e.bankCredits("IN", e.referenceOf(e.customer))
			c.happens(e)
			e.lists("70000 USD: " + c.cause)
			e.ordersDollars()
			e.bankAnswers(e.exported(), "settled")
			e.lists()
		})
	}
}

func TestAContractWithoutActivePartiesIsResolvedFromTheQueue(t *testing.T) {
	e := openEstate(t)
	seller := e.joins("bolat", rbac.Customer)
	e.bankCredits("IN", e.referenceOf(e.customer))
	contract := e.post(e.customer, "/escrow", body{"title": "Servers", "amount": "700.00", "currency": "USD", "counterparty_email": seller.Email}, "escrow_id")
	e.post(e.customer, "/escrow/"+contract+"/fund", body{}, "")
	e.sets(e.customer, "suspended")
	e.lists() // The seller can still open a dispute.
	e.sets(seller, "suspended")
	e.lists("70000 USD: no party to its contract can act")
	e.timur.Get(root).Lacks("Unclaimed money")
	e.dana.Get(root).Reads("Unclaimed money: zarina, in escrow").Presses("Refund 700.00", "note", "Nothing was delivered").Reads("Paid out 700.00")
	e.lists("70000 USD: its owner is suspended")
}
