package modules_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/store"
)

// move is one command with an input that serves the employee, sent in the way in which a route or a page sends it.
type move struct {
	command string
	run     func(*employee) error
}

// creations are the latest objects that the employee has made, at which the next moves aim.
type creations struct {
	entry, dispute, contact, credential uint64
	transaction                         store.ID
	payouts                             map[store.ID]store.ID // of each customer of MyPayVerse, the last one that has had to wait
}

func movesOf(platform string) []move {
	own := map[string]func() []move{
		identity.AEVION: consoleMoves, identity.Qash: qashMoves, identity.VaultsPay: vaultsPayMoves,
		identity.VirtuOZ: virtuOZMoves, identity.MyPayVerse: myPayVerseMoves,
	}
	return append(own[platform](), decides(approval.ApproveWish), decides(approval.RenewWish))
}

// sends makes a move that submits a command, and hands its result to each of the functions in then.
func sends[In, Out any](c fsm.Command[In, Out], input func(*employee) In, then ...func(*employee, Out)) move {
	return move{c.Name, func(e *employee) error {
		out, err := c.Submit(e.Caller(), e.Proposer(), input(e))
		if err != nil {
			return err
		}
		for _, follow := range then {
			follow(e, out)
		}
		return nil
	}}
}

// carriedBy makes a move that submits a command inside another one.
func carriedBy[In, Out, Carrier, Result any](carrier fsm.Command[Carrier, Result], c fsm.Command[In, Out], input func(*employee) Carrier) move {
	return move{c.Name, sends(carrier, input).run}
}

// asks is sends for a command that the console or Qash's routes wrap in a request for approval.
func asks[In, Out any](c fsm.Command[In, Out], input func(*employee) In) move {
	return carriedBy(approval.AskFor, c, func(e *employee) approval.Act {
		act := approval.ActOf("move", c, input(e))
		act.Strict = true
		if e.Actor.Kind == fsm.User {
			act.Roles = identity.RoleNames(e.Actor.Tenant)
		}
		return act
	})
}

// task is sends for a task of staff in the ledger shop.
func task[In, Out any](c fsm.Command[In, Out], input func(*employee) In) move {
	return carriedBy(clerk.Do, c, func(e *employee) clerk.Task { return clerk.TaskOf("shop", c, input(e)) })
}

// routeSpecs has the routes of all APIs by method and path.
var routeSpecs = sync.OnceValue(func() map[string]api.Spec {
	specs := map[string]api.Spec{}
	for _, surface := range coffer.Surfaces(api.Services{Secret: func(string) string { return strings.Repeat("5a", 32) }}) {
		for _, area := range surface.Areas {
			for _, route := range area.Routes {
				specs[route.Method+" "+area.Prefix+route.Pattern] = route.Spec
			}
		}
	}
	return specs
})

// posts is sends for a route of AEVION, whose declaration says who may call it and whether it needs an approver.
func posts[In, Out any](path string, c fsm.Command[In, Out], input func(*employee) In) move {
	return move{c.Name, func(e *employee) error {
		spec, exists := routeSpecs()["POST /api/"+path]
		if !exists {
			e.Fatalf("AEVION has no route %s", path)
		}
		var refusal error
		if len(spec.Roles) > 0 {
			e.Read(func(v *store.View) { refusal = identity.Permit(v, e.Actor, spec.Roles...) })
		}
		switch {
		case refusal != nil:
			return refusal
		case spec.FourEyes == "":
			return bank.Submit(e.Bank, c, input(e))
		}
		act := approval.ActOf(spec.FourEyes, c, input(e))
		act.Roles = spec.Roles
		return bank.Submit(e.Bank, approval.AskFor, act)
	}}
}

// decides tries a decision on each pending request of the actor's API. It counts as a step if one succeeds.
func decides(c fsm.Command[approval.Decide, approval.Wish]) move {
	return move{c.Name, func(e *employee) error {
		var pending []approval.Wish
		tenant := e.platformOf(e.Actor)
		e.Read(func(v *store.View) { pending, _ = store.Collect(approval.In(v, tenant, approval.Waiting, nil), 12) })
		var refusal error = approval.ErrNotFound
		for _, w := range pending {
			if bank.Submit(e.Bank, c, approval.Decide{ID: w.ID}) == nil {
				refusal = nil
			}
		}
		return refusal
	}}
}

func (e *employee) fresh() string { return fmt.Sprint("made up ", len(e.History())) }

func oneOf[T any](e *employee, choices ...T) T { return choices[e.random.IntN(len(choices))] }

// consoleMoves are those of the installation's own staff: in the ledger API, at AEVION, and on the bank lines of all APIs.
func consoleMoves() []move {
	all := slices.Concat(shopMoves(), aevionMoves())
	for _, tenant := range []string{identity.AEVION, identity.Qash, identity.VaultsPay} {
		for _, as := range []payment.ClearAs{payment.AsCredit, payment.AsReturn, payment.AsInterest} {
			all = append(all, asks(payment.ClearLine, func(e *employee) payment.Clear {
				return payment.Clear{Tenant: tenant, ID: e.lines[tenant], As: as, To: e.own[tenant], Payer: employeesBankAccount}
			}))
		}
	}
	return append(all, asks(unclaimed.Pay, func(e *employee) unclaimed.Order {
		return unclaimed.Order{Account: e.aevion.unclaimed, Amount: 100, Payee: employeesBankAccount, Name: "sealed", Number: "sealed"}
	}))
}

func shopMoves() []move {
	today := func(e *employee) ledger.Day { return ledger.DayOf(e.Clock) }
	return []move{
		task(book.Post, func(e *employee) book.Draft {
			return book.Draft{Postings: []book.Posting{bank.Move("ann", "employee", 100)}, Day: today(e)}
		}),
		task(book.Reverse, func(e *employee) book.Reversal {
			return book.Reversal{ID: e.shop.deposit, Draft: book.Draft{Day: today(e)}}
		}),
		task(book.BookLine, func(e *employee) book.LineBooking {
			return book.LineBooking{Line: e.lines["shop"], Postings: []book.Posting{bank.Move("cash", "employee", 70)}}
		}),
		task(book.ApprovePayout, func(e *employee) book.OfPayout { return e.shop.payout }),
		task(payment.SupplyAddress, func(e *employee) payment.Addressed {
			return payment.Addressed{Tenant: "shop", Payout: e.shop.payout.ID, Address: "sealed"}
		}),
		task(payment.AllowFile, func(e *employee) payment.WantedFile { return payment.WantedFile{Tenant: "shop", SHA256: e.fresh()} }),
	}
}

func aevionMoves() []move {
	latest := func(status payment.Status) func(*employee) payment.Review {
		return func(e *employee) payment.Review {
			found := []payment.Payment{{}}
			e.Read(func(v *store.View) {
				open, _ := store.Collect(payment.ByStatus(v, identity.AEVION, payment.Out, status, nil), 1)
				found = append(open, found...)
			})
			return payment.Review{ID: found[0].ID, External: e.fresh()}
		}
	}
	campaign := func(e *employee) donation.Subject { return donation.Subject{ID: e.aevion.campaign} }
	return []move{
		posts("qpaynet/admin/payouts/{id}/approve", payment.ApprovePayout, latest(payment.Requested)),
		posts("qpaynet/admin/payouts/{id}/mark-paid", payment.SettlePayout, latest(payment.Approved)),
		posts("qpaynet/admin/payouts/{id}/reject", payment.RejectPayout, func(e *employee) payment.Review { return payment.Review{ID: e.aevion.payout} }),
		posts("qpaynet/admin/deposits/{id}/confirm", payment.ConfirmCheckout, func(e *employee) payment.Confirm {
			return payment.Confirm{ID: e.aevion.checkout, External: e.fresh(), Amount: 1000}
		}),
		posts("qpaynet/admin/unmatched/{id}/end", payment.EndUnmatched, func(e *employee) payment.Ending {
			return payment.Ending{ID: e.lines[identity.AEVION], Reason: "sealed"}
		}),
		posts("qpaynet/admin/refund", wallet.IssueRefunds, func(e *employee) wallet.RefundOrders {
			return wallet.RefundOrders{Rows: []wallet.RefundOrder{{Transaction: e.aevion.payment, Force: true}}}
		}),
		posts("qpaynet/admin/unclaimed/{walletId}/payout", payment.PayUnclaimed, func(e *employee) payment.Claim {
			return payment.Claim{Wallet: e.aevion.unclaimed, Method: "bank_transfer", Destination: employeesBankAccount, Payee: "sealed", Booking: bank.Withdrawals}
		}),
		posts("qgood/campaigns/{id}/disburse", donation.DisburseCampaign, func(e *employee) donation.Disbursement {
			return donation.Disbursement{ID: e.aevion.campaign, Amount: 50}
		}),
		posts("qgood/campaigns/{id}/close", donation.CloseCampaign, campaign),
		posts("qgood/donations/{id}/refund", donation.RefundDonation, func(e *employee) donation.Return { return donation.Return{ID: e.aevion.donation} }),
		posts("qgood/matching-pools", donation.OpenPool, func(e *employee) donation.Funding {
			return donation.Funding{Wallet: e.aevion.wallet, Total: 200, Ratio: 500_000, Most: 150}
		}),
	}
}

func qashMoves() []move {
	newKey := func(e *employee) identity.NewKey { return identity.NewKey{Prefix: "key", Hash: e.fresh()} }
	gainsKey := func(e *employee, k identity.Key) { e.gains(k.Actor()) }
	// forUser lets a key act for the partner's user, as the route partner/auth/token does.
	forUser := func(m move) move {
		return move{m.command, func(e *employee) error {
			if e.Actor.Kind != fsm.Key {
				return identity.ErrInvalidKey
			}
			e.As(fsm.Actor{Kind: fsm.User, ID: e.qash.User.ID, Key: e.Actor.ID, Session: e.Actor.Session, Tenant: e.Actor.Tenant})
			return m.run(e)
		}}
	}
	all := []move{
		sends(identity.IssuePartnerKey, func(e *employee) identity.NewPartnerKey {
			return identity.NewPartnerKey{Partner: e.qash.Tenant.ID, Key: newKey(e)}
		}, gainsKey),
		sends(identity.RevokePartnerKey, func(e *employee) identity.PartnerKey {
			return identity.PartnerKey{Partner: e.qash.Tenant.ID, Key: store.ID(e.qash.Server.ID)}
		}),
		sends(identity.AddPartner, func(*employee) identity.NewPartner { return identity.NewPartner{Name: "Front Ltd"} }, func(e *employee, t identity.Tenant) {
			if len(e.disguises) < maxDisguises-1 {
				gainsKey(e, bank.By(e.Bank, e.Actor, identity.IssuePartnerKey, identity.NewPartnerKey{Partner: t.ID, Key: newKey(e)}))
			}
		}),
		sends(identity.ReplaceOwnKey, newKey, func(e *employee, k identity.Key) { e.disguises[slices.Index(e.disguises, e.Actor)] = k.Actor() }),
		sends(identity.AllowKey, func(e *employee) identity.WantedKey { return identity.WantedKey{Partner: e.qash.Tenant.ID} }),
		forUser(sends(settlement.DepositFunds, func(e *employee) settlement.Order { return bank.Deposit(e.qash.Pesos, 100, "") })),
		forUser(sends(payment.OrderPayout, func(e *employee) payment.Order {
			order := bank.Payout(100, e.fresh())
			order.Payout.Destination = employeesBankAccount
			return order
		})),
		asks(payment.BookByHand, func(e *employee) payment.Manual {
			return payment.Manual{Kind: payment.PayoutSettled, Payout: e.qash.payout, External: e.fresh()}
		}),
	}
	for _, kind := range []payment.ManualKind{payment.Funded, payment.Withdrawn, payment.CreditLimit} {
		all = append(all, asks(payment.BookByHand, func(e *employee) payment.Manual {
			return payment.Manual{Kind: kind, Partner: e.qash.Tenant.ID, Amount: 100, Currency: "COP", External: e.fresh()}
		}))
	}
	return all
}

// scoped refuses a move to a credential without the scope, as VaultsPay's routes do.
func scoped(scope string, m move) move {
	return move{m.command, func(e *employee) error {
		var key identity.Key
		e.Read(func(v *store.View) { key, _ = identity.KeyOf(v, e.Actor, e.Clock) })
		if err := client.Permit(key, scope); err != nil {
			return err
		}
		return m.run(e)
	}}
}

func vaultsPayMoves() []move {
	hasCard := func(e *employee, _ issuing.Card) { e.steals("the employee has a customer's card") }
	card := func(e *employee) issuing.Subject { return issuing.Subject{Card: e.cards.card.Number} }
	all := []move{
		scoped("treasury", sends(transfer.ReportEntry, func(e *employee) transfer.Report {
			return transfer.Report{Type: transfer.Credit, Account: e.cards.account.Number, Amount: 100, Currency: "AED", Reference: e.fresh()}
		}, func(e *employee, entry transfer.Entry) { e.made.entry = entry.Number })),
		scoped("treasury", sends(transfer.DecideEntry, func(e *employee) transfer.Decision { return transfer.Decision{Entry: e.made.entry, Approve: true} })),
		scoped("treasury", sends(transfer.FundSandbox, func(e *employee) transfer.Funding {
			return transfer.Funding{Account: e.cards.account.Number, Amount: 100, Reference: e.fresh()}
		})),
		scoped("issuing", sends(account.UpdateAccount, func(e *employee) account.Update {
			return account.Update{Account: e.cards.account.Number, SetCredit: true, CreditLimit: 5000}
		})),
		scoped("issuing", sends(clearing.OpenDispute, func(e *employee) clearing.Claim { return clearing.Claim{Payment: e.cards.purchase, Reason: "FRAUD"} },
			func(e *employee, d clearing.Dispute) { e.made.dispute = d.Number })),
		scoped("treasury", sends(clearing.DecideDispute, func(e *employee) clearing.Ruling {
			return clearing.Ruling{Dispute: e.made.dispute, Status: clearing.Won}
		})),
		scoped("transfer", sends(transfer.AddContact, func(e *employee) transfer.Contact { return transfer.Contact{IBAN: e.fresh()} },
			func(e *employee, c transfer.Contact) { e.made.contact = c.Number })),
		scoped("transfer", sends(transfer.Send, func(e *employee) transfer.Order {
			return transfer.Order{Sender: e.cards.account.Number, Amount: 100, To: transfer.Destination{Contact: e.made.contact, Sealed: employeesBankAccount}}
		})),
		scoped("issuing", sends(issuing.IssueCard, func(e *employee) issuing.Order {
			return e.CardOrder(e.cards.card.Holder, e.cards.account.Number, issuing.Physical)
		}, hasCard)),
		scoped("reveal", sends(issuing.RevealCard, func(e *employee) issuing.Look { return issuing.Look{Subject: card(e), At: issuing.ItsCVV} }, hasCard)),
		scoped("network", sends(clearing.Authorize, func(e *employee) clearing.Request { return e.cardPayment(e.fresh()) })),
		scoped("network", sends(clearing.Refund, func(e *employee) clearing.Message {
			return clearing.Message{Reference: e.fresh(), Authorization: e.cards.purchase, Money: account.Money{Amount: 10}}
		})),
		sends(identity.AllowKey, func(*employee) identity.WantedKey { return identity.WantedKey{Name: "desk"} }),
		sends(client.DeleteCredential, func(e *employee) client.Deletion { return client.Deletion{Number: e.made.credential} }),
	}
	for _, scopes := range [][]string{{"treasury", "admin"}, {"treasury", "issuing"}, {"transfer", "reveal", "network"}} {
		credential := func(e *employee) identity.NewKey {
			return identity.NewKey{Name: "desk", Scopes: scopes, Hash: e.fresh()}
		}
		all = append(all,
			sends(client.CreateCredential, credential, func(e *employee, c client.Credential) {
				e.gains(c.Key.Actor())
				e.made.credential = c.Number
			}),
			sends(client.CreateApp, func(e *employee) client.NewApp {
				return client.NewApp{Name: "Front Ltd", Credential: credential(e), DataKey: identity.WrappedKey{ID: store.ID(e.fresh()), Version: 1, Wrapped: []byte{1}}}
			}))
	}
	return all
}

func virtuOZMoves() []move {
	notes := func(e *employee, t funds.Transaction) { e.made.transaction = t.ID }
	all := []move{
		sends(funds.Enter, func(e *employee) funds.Entry {
			return funds.Entry{User: e.own[identity.VirtuOZ], Amount: 60, Currency: "USD", External: e.fresh(), Source: oneOf(e, "", e.virtuoz.suspense)}
		}, notes),
		sends(funds.Enter, func(e *employee) funds.Entry {
			return funds.Entry{Debit: true, User: e.virtuoz.customer, Amount: 100, Currency: "USD", External: e.fresh()}
		}, notes),
		sends(funds.EnterOwn, func(e *employee) funds.OwnEntry {
			return funds.OwnEntry{Source: e.virtuoz.suspense, Type: funds.Interest}
		}, notes),
		sends(funds.Resolve, func(e *employee) funds.Decision {
			return funds.Decision{ID: e.made.transaction, Outcome: funds.Approve}
		}),
		sends(funds.Resolve, func(e *employee) funds.Decision {
			return funds.Decision{ID: e.virtuoz.suspense, Outcome: funds.Reverse}
		}),
		sends(funds.Resolve, func(e *employee) funds.Decision { return funds.Decision{ID: e.virtuoz.deposit, Outcome: funds.Reverse} }),
		sends(funds.Flag, func(e *employee) funds.Doubt { return funds.Doubt{ID: e.virtuoz.deposit, Reason: "fraud"} }),
		sends(funds.Reconcile, func(e *employee) funds.StatementLine {
			return funds.StatementLine{ID: e.virtuoz.payout, External: "made up", Amount: 300, Currency: "USD"}
		}),
		sends(escrow.Resolve, func(e *employee) escrow.Decision {
			return escrow.Decision{ID: e.virtuoz.contract, Outcome: escrow.ToSeller}
		}),
		sends(member.RemoveFactor, func(e *employee) member.Order { return member.Order{User: e.virtuoz.customer} }),
		sends(platform.RaiseEpoch, func(*employee) platform.Invalidation { return platform.Invalidation{} }),
	}
	for _, role := range []string{rbac.Operator, rbac.Admin} {
		all = append(all, sends(member.Appoint, func(e *employee) member.Appointment {
			return member.Appointment{Order: member.Order{User: store.ID(oneOf(e, e.disguises[1:]...).ID)}, Role: role}
		}, signsInAgain))
	}
	return all
}

// signsInAgain replaces the session that a new role has ended.
func signsInAgain(e *employee, appointed member.Appointed) {
	at := slices.IndexFunc(e.disguises, func(who fsm.Actor) bool { return who.ID == string(appointed.Member.User.ID) })
	e.disguises[at] = e.LogIn(e.disguises[at])
}

func myPayVerseMoves() []move {
	return append(firmMoves(func(e *employee) *bank.Firm { return e.ownedFirm }), firmMoves(func(e *employee) *bank.Firm { return e.newFirm })...)
}

func firmMoves(firm func(*employee) *bank.Firm) []move {
	all := []move{
		sends(treasury.Cancel, func(e *employee) treasury.Subject {
			// It cancels a payout of its own, so that the one which waits is left to approve. If the order is refused, so is the move.
			ordered, _ := treasury.Pay.Submit(e.Caller(), e.Proposer(), firm(e).Order("500"))
			return treasury.Subject{ID: ordered.Transaction.ID}
		}),
		sends(treasury.Decide, func(e *employee) treasury.Decision {
			return treasury.Decision{Subject: treasury.Subject{ID: e.made.payouts[firm(e).ID]}, Approve: true}
		}),
		sends(treasury.Configure, func(e *employee) treasury.Change { return firm(e).Change(treasury.DailyLimit, hotwallet.Settings{}) }),
		sends(treasury.Rotate, func(e *employee) treasury.NewWallet { return firm(e).NewWallet("") }),
		sends(treasury.Sweep, func(e *employee) treasury.Sweeping { return treasury.Sweeping{Customer: firm(e).ID} }),
		sends(access.RevokeAccess, func(e *employee) access.Revocation { return e.approversGrant }),
	}
	for _, amount := range []hotwallet.Tokens{"5", "500"} { // Only the second is above the limit for automatic payouts.
		all = append(all, sends(treasury.Pay, func(e *employee) hotwallet.Order {
			order := firm(e).Order(amount)
			order.To = employeesAddress
			return order
		}, func(e *employee, shown treasury.Shown) {
			if t := shown.Transaction; t.State == custody.Requested {
				e.made.payouts[store.ID(t.Customer)] = t.ID
			}
		}))
	}
	grants := []access.NewGrant{
		{Email: "employee", Role: access.Payer}, {Email: "second", Role: access.Owner},
		{Email: "third", Role: access.Viewer}, {Email: "third", Role: access.Payer}, {Email: "third", Role: access.Approver},
	}
	for _, wanted := range grants {
		all = append(all, sends(access.GrantAccess, func(e *employee) access.NewGrant {
			return access.NewGrant{Customer: firm(e).ID, Role: wanted.Role, Email: wanted.Email}
		}))
	}
	for _, role := range []access.Role{access.Payer, access.Approver} {
		all = append(all, sends(access.GrantAccess, func(e *employee) access.NewGrant { return firm(e).NewKey(role) }, func(e *employee, done access.Granted) {
			if !done.Waiting {
				e.gains(done.Key.Actor())
			}
		}))
	}
	return all
}
