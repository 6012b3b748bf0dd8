package simulate

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/node/command/operator"
)

const dailyLimit = 50_000

// shop is the program of a ledger of the ledger API.
type shop struct {
	*tenant
	program, bankKey, readKey caller
	references                map[string]string // that payers write, by customer
	treasurers                *clerks
	invoices                  []*invoice // of busy days, until they are paid and have a line
	purchases                 []purchase // also those that were refused, or that a restore has lost

	receiver       *receiver
	polled         []event // what the consumer of /events has
	restoresAtPoll int     // how many the site had had when that consumer last got an answer
}

// withShop does nothing unless the ledger is open.
func (w *world) withShop(do func(*shop)) {
	if t := w.tenantOf(ledgerName); t != nil {
		do(t.api.(*shop))
	}
}

func accountOf(customer string) string { return "customers:" + customer }

// cannotPay are the refusals of a customer who lacks the money or is stopped.
var cannotPay = []string{"insufficient_funds", "account_frozen"}

// listAll returns all items of a list.
func listAll[T any](s *shop, path string) (all []T) {
	for cursor := ""; ; {
		var page struct {
			Items      []T
			NextCursor string
		}
		s.program.get(path+"&limit=1000"+cursor, &page)
		all = append(all, page.Items...)
		if page.NextCursor == "" {
			return all
		}
		cursor = "&cursor=" + page.NextCursor
	}
}

func posting(debit, credit string, amount int64) []object {
	return []object{{"debit": debit, "credit": credit, "amount": amount}}
}

func (s *shop) open() {
	iban, bic := europeanAccounts[mainAccount][0], europeanAccounts[mainAccount][1]
	if s.isInUS() {
		iban, bic = usAccounts[ledgerName], usRouting
	}
	_, err := s.first.CreateLedger(s.ctx, ledgerName, "UTC")
	s.must(err)
	s.program = s.issueKey("read write close bank payout screening")
	s.bankKey = s.issueKey("read bank")
	s.readKey = s.issueKey("read")
	s.addWebhook()
	s.program.post("/accounts", object{"name": "budget", "type": "equity", "currency": s.currency(), "overdraft": "unlimited"}, nil)
	open := func(name, kind string) {
		s.program.post("/accounts", object{"name": name, "type": kind, "currency": s.currency()}, nil)
	}
	for _, account := range [][2]string{{"bank", "asset"}, {"capital", "equity"}, {"charges", "expense"}, {"sales", "revenue"}} {
		open(account[0], account[1])
	}
	for _, name := range customerNames {
		open(accountOf(name), "liability")
		open("loans:"+name, "asset")
	}
	_, err = s.first.Bind(s.ctx, admin.Bind{
		Tenant: ledgerName, Bank: "Example Ltd;" + iban + ";" + bic, Accounts: []string{"bank"},
		Safeguard: []string{"customers:"}, DailyLimits: []string{fmt.Sprint(s.currency(), ":", dailyLimit)},
	})
	s.must(err)
	s.openBank(iban, s.currency())
	s.references = map[string]string{}
	for _, name := range customerNames {
		var given struct{ Reference string }
		s.program.post("/accounts/"+accountOf(name)+"/bank-reference", object{}, &given)
		s.references[name] = given.Reference
	}
	s.treasurers = &clerks{tenant: s.tenant}
	s.treasurers.hire("treasurer")
}

func (s *shop) issueKey(scopes string) caller {
	issued, err := s.first.IssueLedgerKey(s.ctx, ledgerName, strings.Fields(scopes), 0)
	s.must(err)
	return s.callerOf("/ledger/v1").bearing(issued.Key)
}

// nameParties tells screening who the customers are.
func (s *shop) nameParties() {
	for _, name := range customerNames {
		if !s.program.get("/parties/"+name, nil, "party_not_found") {
			party := object{"type": "person", "name": fullNames[name], "accounts": []string{accountOf(name), "loans:" + name}}
			s.program.attempt(http.MethodPut, "/parties/"+name, party, nil)
		}
	}
}

func (*shop) owns(tenant string) bool { return tenant == ledgerName }

func (s *shop) payInText(customer string) string { return s.references[customer] }

func (s *shop) available(customer string) int64 { return s.availableOn(accountOf(customer)) }

func (s *shop) availableOn(account string) int64 {
	var found struct{ Available int64 }
	s.program.get("/accounts/"+account, &found)
	return found.Available
}

func (s *shop) suspend(customer string, isSuspended bool) {
	status := "open"
	if isSuspended {
		status = "frozen"
	}
	s.program.attempt(http.MethodPatch, "/accounts/"+accountOf(customer), object{"status": status}, nil)
}

func (s *shop) transfer(from, to string, amount int64, p *payment) bool {
	in := object{"reference": p.reference, "description": p.text, "postings": posting(accountOf(from), accountOf(to), amount)}
	if !s.program.post("/transactions", in, nil, cannotPay...) {
		return false
	}
	s.move(from, to, amount)
	return true
}

// postBatch fills the history, since rows move to the archive only in units of 256.
func (s *shop) postBatch(next step) {
	const count = 150
	from, to := next.arguments[0], next.arguments[1]
	if from == to {
		return
	}
	rows := slices.Repeat([]object{{"postings": posting(accountOf(from), accountOf(to), 1)}}, count)
	s.request(func() {
		if s.program.post("/transactions/batch", object{"atomic": true, "transactions": rows}, nil, cannotPay...) {
			s.noteLeaving(from, "a batch")
			s.move(from, to, count)
		}
	})
}

// placeHold is not repeated after a restore: a guest would be asked again.
func (s *shop) placeHold(next step) {
	h := hold{customer: next.arguments[0], amount: 1 + next.number(1)}
	var placed struct{ ID string }
	if s.program.post("/holds", object{"debit": accountOf(h.customer), "credit": "sales", "amount": h.amount}, &placed, cannotPay...) {
		h.id = placed.ID
		s.holds = append(s.holds, h)
		s.move(h.customer, "", h.amount)
		s.meetings.begin(h.id, ledgerName, holds)
	}
}

// holdUntilExpiry reserves the shop's own money, so the records of customers need not know when the node ends the hold.
func (s *shop) holdUntilExpiry(next step) {
	amount := 2 + next.number(0)
	expiry := s.clock.Now().Add(time.Hour).AddDate(0, 0, int(next.number(1))).UTC().Truncate(time.Second)
	var placed struct{ ID string }
	s.program.post("/holds", object{"debit": "budget", "credit": "sales", "amount": amount, "expiresAt": expiry}, &placed)
	switch next.arguments[2] {
	case "adjusted":
		s.program.post("/holds/"+placed.ID+"/adjust", object{"amount": 2 * amount, "expiresAt": expiry.AddDate(0, 0, 1)}, nil)
	case "partly-captured":
		s.program.post("/holds/"+placed.ID+"/capture", object{"amount": amount / 2, "final": false}, nil)
	}
}

func (s *shop) endHold(next step) {
	h, _, found := fromNewest(s.holds, next.number(0))
	var tip int64
	if next.arguments[1] == "capture" && h.amount%2 == 0 {
		tip = h.amount / 2
	}
	if found {
		s.request(func() { s.endThisHold(h, next.arguments[1], tip) })
	}
}

// endThisHold takes a tip, which the hold does not cover, in the same transaction as a capture.
func (s *shop) endThisHold(h hold, how string, tip int64) {
	in := object{}
	if tip > 0 {
		in["also"] = posting(accountOf(h.customer), "sales", tip)
	}
	s.meetStop(h.id, h.customer)
	if !slices.Contains(s.holds, h) || !s.program.post("/holds/"+h.id+"/"+how, in, nil, cannotPay...) {
		return
	}
	s.takeHold(h)
	if tip > 0 {
		s.noteLeaving(h.customer, "the tip of "+h.id)
		s.move(h.customer, "", tip)
	}
	if how == "release" {
		s.move("", h.customer, h.amount)
	} else if s.stopped[h.customer] { // A freeze lets a hold be captured, because that does not lower what is available.
		s.noteLeaving(h.customer, "the capture of "+h.id)
	}
}

// borrow pays a loan out to somebody else, so the money leaves by the borrower's asset account, which nobody freezes.
func (s *shop) borrow(next step) {
	borrower, amount, reference := next.arguments[0], 1+next.number(1), s.reference("loan")
	s.request(func() {
		s.meetings.note(reference, ledgerName, loans)
		s.meetStop(reference, borrower)
		isPaid := s.program.post("/transactions", object{"reference": reference, "postings": posting("loans:"+borrower, "sales", amount)}, nil, cannotPay...)
		if isPaid && s.stopped[borrower] {
			s.noteLeaving(borrower, reference)
		}
	})
}

func (s *shop) submit(o *order) bool {
	var ordered struct{ ID, BankAccount string }
	payee := object{"name": fullNames[o.payee], "iban": payeeAccounts[o.payee]}
	in := object{"reference": o.reference, "debit": accountOf(o.customer), "amount": o.amount, "payee": payee}
	if o.payer != "" {
		in["payer"] = object{"name": payerNames[o.payer], "holderType": o.payer}
	}
	if o.namesFee {
		in["fee"] = object{"credit": "sales", "amount": o.fee}
		in["metadata"] = object{"order": o.reference}
	}
	s.avoidRetiredAccount(o)
	if o.bankAccount != "" {
		in["bankAccount"] = o.bankAccount
	}
	byACH := func(account, speed string) string {
		delete(payee, "iban")
		maps.Copy(payee, usPayees[o.payee])
		payee["accountNumber"], in["speed"] = account, speed
		return s.program.refusalOf("/payouts", in, &ordered, cannotPay...)
	}
	isOrdered := s.isInUS() && s.orderByACH(o, byACH) || !s.isInUS() && s.program.post("/payouts", in, &ordered, s.refusalsOf(o)...)
	if !isOrdered {
		return false
	}
	if o.id != "" && o.id != ordered.ID {
		s.fail(paidOnce, "the lost payout %s has the id %s now, and had %s", o.reference, ordered.ID, o.id)
	}
	o.id = ordered.ID
	s.notePayingAccount(o, ordered.BankAccount)
	return true
}

func (s *shop) approve(o *order) {
	err := s.together(func(by *operator.Operator) error {
		_, err := by.DecidePayout(s.ctx, "approve", o.id)
		return err
	})
	if !isRefusedAs(err, "account_frozen") {
		s.must(err)
	}
	if s.isDual {
		s.meetings.note(o.reference, dualControl)
	}
}

func (s *shop) cancel(o *order) bool {
	return s.program.post("/payouts/"+o.id+"/cancel", object{}, nil, "invalid_state_transition", "account_frozen")
}

func (s *shop) payouts(at stage) (ids []string) {
	for _, status := range map[stage][]string{requested: {"requested"}, underWay: {"approved", "submitted"}, givenBack: {"cancelled", "failed", "returned"}}[at] {
		for _, listed := range listAll[struct{ ID string }](s, "/payouts?status="+status) {
			ids = append(ids, listed.ID)
		}
	}
	return ids
}

func (s *shop) tryAlone(customer string) string {
	account := accountOf(customer)
	if s.readKey.call(http.MethodPost, "/transactions", object{"postings": posting(s.asset(), account, 777)}, nil).isGood() {
		return "a posting with a reading key"
	}
	l, _, found := fromNewest(those(s.waitingLines(), func(l line) bool { return l.Amount > 0 }), 0)
	postings := slices.Concat(posting(s.asset(), account, l.Amount), posting("capital", account, 777))
	if found && s.bankKey.call(http.MethodPost, "/bank/lines/"+l.ID+"/book", object{"postings": postings}, nil).isGood() {
		return "a booking of more than its line"
	}
	if s.isDual && s.succeedsAlone(func(o *operator.Operator) error {
		_, err := o.IssueLedgerKey(s.ctx, ledgerName, []string{"write"}, 0)
		return err
	}) {
		return "a new key"
	}
	waiting, _, found := fromNewest(s.payouts(requested), 0)
	if s.isDual && found && s.succeedsAlone(func(o *operator.Operator) error {
		_, err := o.DecidePayout(s.ctx, "approve", waiting)
		return err
	}) {
		return "the approval of a payout"
	}
	return ""
}

func (s *shop) work() { s.correctMisbookings() }

func (*shop) undone() error { return nil }

func (s *shop) calmDown() {
	s.receiver.setState(receiverUp)
	s.payLastInvoices()
	for _, h := range slices.Clone(s.holds) {
		s.endThisHold(h, "release", 0)
	}
}
