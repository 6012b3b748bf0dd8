package journeys

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const readersOwn = "This item concerns your own account"

// confirms makes a customer the same person as the employee of that address.
func (b bank) confirms(who pagetest.Person) {
	b.T.Helper()
	if _, err := b.Operator.ChangeUser(b.T.Context(), "verify", identity.AEVION, who.ID, ""); err != nil {
		b.T.Fatal(err)
	}
}

// requests has, for each kind of second approval, how somebody asks for one that concerns a customer.
var requests = map[string]func(o *consoletest.Office, asker *pagetest.Client){
	"clearing": func(o *consoletest.Office, asker *pagetest.Client) {
		consoletest.BankStates(o.Bank, identity.AEVION, "STRAY,700,KZT,no reference")
		asker.Get(consoletest.WaitingPath).Presses("Credit 7.00 KZT", "payee", o.WalletID)
	},
	"taking a debit": func(o *consoletest.Office, asker *pagetest.Client) {
		consoletest.BankStates(o.Bank, identity.AEVION, "RECALL,-700,KZT,no reference")
		asker.Get(consoletest.WaitingPath).Presses("Take 7.00 KZT", "payee", o.WalletID)
	},
	"refund": func(o *consoletest.Office, asker *pagetest.Client) {
		paid := o.Transfer(o.Wallet(o.Joins("carl"), 0), 10_000)
		asker.Get("/console/refund/"+paid).Presses("Refund 100.00 KZT", "reason", "by mistake")
	},
	"credit by hand": func(o *consoletest.Office, asker *pagetest.Client) {
		deposit := "Deposit " + o.Announce(30_000)
		asker.Get(consoletest.WaitingPath).Follows(deposit).Presses("Credit", "externalRef", "SEEN", "amount", "300")
	},
	"paid by hand": func(o *consoletest.Office, asker *pagetest.Client) {
		card := o.Payout(20_000)
		asker.Get(card).Presses("Send 200.00 KZT")
		asker.Get(card).Presses("Mark 200.00 KZT paid", "externalRef", "BANK-7")
	},
	"closing a line": func(o *consoletest.Office, asker *pagetest.Client) {
		consoletest.BankStates(o.Bank, identity.AEVION, "LESS,40000,KZT,"+o.Announce(50_000))
		asker.Get(consoletest.WaitingPath).Presses("Dismiss the line", "reason", "sent back")
	},
}

// annIsCustomer opens a bank whose customer ann has not confirmed her address yet.
func annIsCustomer(t *testing.T) (bank, *consoletest.Office) {
	b := openBank(t, "AEVION_FOUR_EYES", "1", "AEVION_RATE_STRICT", "0", "QPAYNET_BANK_ACCOUNT", bankAccount)
	o := &consoletest.Office{Bank: b.Bank, Ann: b.Joins("ann")}
	o.WalletID = b.Wallet(o.Ann, 0)
	consoletest.BankStates(b.Bank, identity.AEVION, "FIRST,1000000,KZT,"+o.Announce(1_000_000))
	return b, o
}

func TestASecondApprovalOnTheReadersOwnAccountWaitsForAnotherPerson(t *testing.T) {
	for kind, ask := range requests {
		t.Run(kind, func(t *testing.T) {
			b, o := annIsCustomer(t)
			b.confirms(o.Ann)
			ask(o, b.enters(employee("bob", "treasury"), identity.AEVION))

			offered := b.enters(employee("cleo", "treasury"), identity.AEVION).Get(consoletest.WaitingPath).Reads("1 decision waits", "bob asked", "Approve…")
			ann := b.enters(employee("ann", "treasury"), identity.AEVION)
			ann.Get(consoletest.WaitingPath).Reads("Nothing waits for you", "Waiting for another person").Lacks("Waiting for you 1")
			ann.Get(consoletest.Matters(offered)[0]).Reads("Another person must decide this item", readersOwn).Lacks("Approve…")
		})
	}
}

func TestNobodyIsOfferedToApproveWhatConcernsTheAskersOwnAccount(t *testing.T) {
	for kind, ask := range requests {
		t.Run(kind, func(t *testing.T) {
			b, o := annIsCustomer(t)
			ask(o, b.enters(employee("ann", "treasury"), identity.AEVION))
			bob := b.enters(employee("bob", "treasury"), identity.AEVION)
			bob.Get(consoletest.WaitingPath).Reads("Approve…")

			b.confirms(o.Ann)
			bob.Get(consoletest.WaitingPath).Reads("the requester’s own account", "Reject…").Lacks("Approve…", readersOwn)
		})
	}
}

func TestTheCardOfTheReadersOwnPayoutSaysWhyItIsNotTheirs(t *testing.T) {
	b, o := annIsCustomer(t)
	b.confirms(o.Ann)
	card := o.Payout(20_000)
	b.enters(employee("ann", "treasury"), identity.AEVION).Get(card).Reads(readersOwn)
	b.enters(employee("bob", "treasury"), identity.AEVION).Get(card).Lacks(readersOwn)
}

func TestTheCustomerPageOfStaffSaysWhoTheyAre(t *testing.T) {
	b := openBank(t, "AEVION_RATE_STRICT", "0")
	ann, local := b.Joins("ann"), b.Hires("dana", identity.OnCall)
	bob, cleo := b.enters(employee("bob", "treasury"), identity.AEVION), b.enters(employee("cleo", "treasury"), identity.AEVION)
	bob.Get("/console/customers/"+ann.ID).Reads("The customer can read it").Lacks("member of staff", "their actions").
		Presses("Suspend the account", "reason", "a stolen phone")

	cleo.Get("/console/customers/"+b.linkedUser(identity.AEVION, "bob@example.org")).
		Reads("single sign-on user", "roles at present: qpaynet-admin", "Suspend…").Lacks("The customer can read it", "Customer of").
		Follows("See their actions").Reads("a stolen phone")
	cleo.Get("/console/customers/"+local.ID).Reads("member of staff", "roles at present: on-call").Lacks("The customer can read it")
}

func TestTheOverviewCountsNoStaffOfSingleSignOnOnAnyAPI(t *testing.T) {
	b := openBank(t, "AEVION_RATE_STRICT", "0")
	b.enters(employee("bob", everyGroup...), identity.StaffTenants...)
	b.Enters(b.Hires("alma", identity.Accountant)).Get("/console").Reads("Customers 1 Ledger entries") // Her account is local.
}
