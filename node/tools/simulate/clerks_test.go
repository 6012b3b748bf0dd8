package simulate

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"
)

// clerks are the two members of staff who clear the statement lines of a payment API in the console.
type clerks struct {
	*tenant
	console  string // the path of their pages
	staff    [2]*person
	browsers [2]*browser
	payees   map[string]string // what a form wants to be told of each customer
}

// openAccount names the bank account of the API, whose settings begin with a prefix.
func (c *clerks) openAccount(prefix, iban, bic, currency string) {
	country := iban[:2]
	if c.isInUS() {
		iban, bic, country = usAccounts[c.name], "TESTUS33", "US"
	}
	c.set(prefix+"_BANK_ACCOUNT", "Example Ltd;"+iban+";"+bic)
	c.set(prefix+"_HOLDER_ADDRESS", "Main Street;1;1000;Capital;"+country)
	c.openBank(iban, currency)
	c.payees = map[string]string{}
}

// hire makes two accounts in AEVION's directory, which has the staff of Qash and VaultsPay too.
func (c *clerks) hire(role string) {
	c.console = "/console"
	for i, name := range []string{"tilda", "ulric"} {
		c.staff[i] = c.employ(name, role)
	}
}

// employ makes an account with a role and a second factor.
func (c *clerks) employ(name, role string) *person {
	p := c.register(name + "." + c.name)
	c.changeUser("grant", aevion, p.id, role)
	var app struct{ Secret string }
	auth := c.atAEVION(p)
	auth.post("/auth/mfa", object{"password": password}, &app)
	p.appSecret = app.Secret
	auth.post("/auth/mfa/confirm", object{"code": c.code(p)}, nil)
	return p
}

// browserOf returns the browser of a clerk who has just signed in, since a decision may need a fresh second factor.
func (c *clerks) browserOf(clerk int) *browser {
	p := c.staff[clerk]
	c.token("console"+p.name, 3*time.Minute, func() string {
		c.browsers[clerk] = c.newBrowser()
		form := c.browsers[clerk].open(c.console + "/sign-in")
		home := form.press("Sign in", "email", emailOf(p.name), "password", password, "code", c.code(p))
		if home == nil || !bytes.Contains(home.body, []byte("Sign out")) {
			c.fail(manualWorks, "%s cannot sign in: %s", p.name, home)
		}
		return ""
	})
	return c.browsers[clerk]
}

func (c *clerks) waitingLines() (lines []line) {
	for _, l := range c.waiting() {
		if l.Reason != "unclaimed" && l.ID != l.Payment {
			lines = append(lines, line{ID: string(l.ID), BankReference: l.Reference, Amount: int64(l.Amount), Reason: l.Reason})
		}
	}
	return lines
}

// mayRefuseLine are the words of the refusals after which a line waits, or needs another remedy.
var mayRefuseLine = []string{"The wallet is closed", "account or partner was not found", "line is on sanctions hold", "refund the account twice", "The account is frozen"}

// ask has the first clerk ask for a line to be cleared, and returns the page of that request.
func (c *clerks) ask(l line, button string, fields ...string) (request string, isAsked bool) {
	return c.askOn(c.browserOf(0).open(c.console+"/waiting/"+l.ID), l, button, fields...)
}

// askOn is ask with a page that shows the line.
func (c *clerks) askOn(shown *page, l line, button string, fields ...string) (request string, isAsked bool) {
	queue := shown.press(button, fields...)
	if queue == nil && bytes.Contains(shown.body, []byte("Sanctions screening has not cleared this item yet")) {
		return "", false
	}
	if queue == nil {
		c.fail(manualWorks, "the line %+v has no button %q: %s", l, button, shown)
	}
	if button == "Credit " && bytes.Contains(shown.body, []byte("was sent to the bank before a backup was restored")) {
		if queue.isGood() {
			c.fail(paidOnce, "the line %+v has gone back to its payer, and can still be credited", l)
		}
		return "", false
	}
	if !c.isAccepted(queue) {
		return "", false
	}
	requests := c.browserOf(0).open(c.console + "/waiting?kind=second-approvals").links("/waiting/apr_")
	if len(requests) != 1 {
		c.fail(nobodyAlone, "after %s, these requests wait: %v", queue, requests)
	}
	return requests[0], true
}

func (c *clerks) isAccepted(p *page) bool {
	isForeseen := slices.ContainsFunc(mayRefuseLine, func(words string) bool { return bytes.Contains(p.body, []byte(words)) })
	if !p.isGood() && !isForeseen {
		c.fail(manualWorks, "%s", p)
	}
	if !p.isGood() {
		c.lastRefusal = p.String()
	}
	return p.isGood()
}

// decide clears a line with two people, and reports whether it is cleared. A request that cannot be approved is rejected.
func (c *clerks) decide(l line, button string, fields ...string) bool {
	request, isAsked := c.ask(l, button, fields...)
	if !isAsked || !c.secondRequest(request, button) {
		return false
	}
	c.logEvent("  clerks clear %s %d: %s %q", l.BankReference, l.Amount, button, fields)
	return true
}

// secondRequest has the second clerk approve a request, or reject it if that fails.
func (c *clerks) secondRequest(request, button string) bool {
	c.awaitApprover()
	shown := c.browserOf(1).open(request)
	outcome := shown.press(button)
	if outcome != nil && c.isAccepted(outcome) {
		return true
	}
	c.isAccepted(shown.press("Reject request"))
	return false
}

// clearsAlone lets the first clerk try to approve their own request.
func (c *clerks) clearsAlone(customer string) (success string) {
	l, _, found := fromNewest(those(c.waitingLines(), func(l line) bool { return l.Amount > 0 && strings.HasPrefix(l.Reason, "no_") }), 0)
	if !found {
		return ""
	}
	request, isAsked := c.ask(l, "Credit ", "payee", c.payees[customer])
	if !isAsked {
		return ""
	}
	outcome := c.browserOf(0).open(request).press("Credit ")
	if outcome != nil && outcome.isGood() {
		return "one clerk's credit of a line"
	}
	c.isAccepted(c.browserOf(1).open(request).press("Reject request"))
	return ""
}

func (c *clerks) book(l line, p purpose) bool {
	switch {
	case p.kind == ownMoney:
		return c.decide(l, "capital")
	case p.kind != customersMoney:
		return c.decide(l, "charge")
	case l.Amount < 0:
		return c.take(l, p)
	case p.credit != nil && p.credit.goesBack:
		return c.giveBack(l, p.credit)
	}
	if c.decide(l, "Credit ", "payee", c.payees[p.customer], "noPayout", "true") {
		return true
	}
	if !c.gone[p.customer] {
		return false
	}
	if p.credit != nil && !p.credit.isRecalled {
		return c.giveBack(l, p.credit)
	}
	return c.bookForHeir(l, p)
}

func (c *clerks) offers(l line, button string) bool {
	return bytes.Contains(c.browserOf(0).open(c.console+"/waiting/"+l.ID).body, []byte(button))
}

func (c *clerks) bookBlindly(l line, customer string) bool {
	button := "Credit "
	if l.Amount < 0 {
		button = "Take "
	}
	return c.offers(l, button) && c.decide(l, button, "payee", c.payees[customer], "noPayout", "false")
}

// take takes a debit from a customer, or from the heir of one who has no account any more.
func (c *clerks) take(l line, p purpose) bool {
	if !c.decide(l, "Take ", "payee", c.payees[p.customer], "noPayout", "true") {
		return c.gone[p.customer] && c.bookForHeir(l, p)
	}
	c.noteFirstBooking(l, p)
	return true
}

func (c *clerks) noteFirstBooking(l line, p purpose) {
	if p.credit != nil && c.bookedFirst[p.credit] == 0 {
		c.bookedFirst[p.credit] = l.Amount
	}
}

// bookForHeir books the line of a customer who has no account any more. A recalled credit that goes to the heir before its recall
// changes no record, because the node may take its recall from there without staff.
func (c *clerks) bookForHeir(l line, p purpose) bool {
	if !c.book(l, purpose{customer: heir}) {
		return false
	}
	c.noteFirstBooking(l, p)
	if c.bookedFirst[p.credit] <= 0 {
		c.move(p.customer, heir, l.Amount)
	}
	return true
}

// giveBack returns a credit to its payer.
func (c *clerks) giveBack(l line, back *credit) bool {
	fields := append([]string{"name", fullNames[back.customer], "message", returnText(back)}, c.payerFields()...)
	if !c.decide(l, "Return ", fields...) {
		return false
	}
	back.goesBack = true
	if c.isInUS() {
		c.noteReturnIDs()
	}
	earlier := c.returnsOf(back)[min(c.timesReturned[back], len(c.returnsOf(back))):]
	c.timesReturned[back]++
	if len(earlier) > 0 { // A restore has lost this return, and it has got its former id.
		earlier[0].isLost = false
		c.importFilesAbout(earlier[0])
	}
	c.meetings.note(c.objectOf(back), returns)
	return true
}

// noteReturnIDs reads the ids of open returns from their queue, because a NACHA file has only their first digits.
func (c *clerks) noteReturnIDs() {
	queue := c.browserOf(0).open(c.console + "/waiting?kind=returns-to-payers")
	for _, id := range payoutID.FindAllString(string(queue.body), -1) {
		c.returnIDs[id[len("po_"):][:15]] = id
	}
}

// isReturnOpen looks a return up in the console, because no API lists it.
func (c *clerks) isReturnOpen(o *order) bool {
	return bytes.Contains(c.browserOf(0).open(c.console+"/waiting/"+o.id).body, []byte("The return is in payout file"))
}

// returnCredit is for a payer who has written no reference, and wants the money back.
func (c *clerks) returnCredit(s step) {
	l, _, found := fromNewest(those(c.waitingLines(), func(l line) bool { return l.Amount > 0 && strings.HasPrefix(l.Reason, "no_") }), s.number(0))
	if !found {
		return
	}
	back := c.purposes[c.movementOf(l).Number].credit
	if back != nil && !back.isRecalled && back.recalledPart == 0 {
		c.giveBack(l, back)
	}
}

// bookPayouts clears a line that no payout has taken: the sum of a batch, or the line of a payout that a restore has lost.
func (c *clerks) bookPayouts(l line, orders []*order) {
	switch first := orders[0]; {
	case len(orders) == 1 && first.isLost && first.returns == nil:
		c.book(l, purpose{customer: first.customer})
	case l.Reason == "not_as_approved" && c.offers(l, "The statement line contains this item’s reference"):
		c.decide(l, "Match ", "ids", first.digits())
	case l.Reason == "not_as_approved":
		c.importFilesAbout(first)
	case l.Amount < 0:
		c.split(l, orders)
	case l.Reason == "ach_return", l.Reason == "maybe_repeat" && c.offers(l, "The statement line contains this item’s reference"):
		c.decide(l, "Match ", "ids", first.digits())
	case l.Reason == "maybe_repeat" && first.isReported:
		c.dismiss(l)
	}
}

// split names the payouts of a sum. Those that a restore has lost become lines of their own.
func (c *clerks) split(l line, orders []*order) {
	var ids, amounts []string
	for _, o := range orders {
		switch {
		case o.isLost && o.returns != nil:
			return // Its credit has to be returned again first.
		case o.isLost:
			amounts = append(amounts, decimalOf(o.amount))
		default:
			ids = append(ids, o.id)
		}
	}
	if !c.decide(l, "Match ", "ids", strings.Join(ids, " "), "further", strings.Join(amounts, ";")) {
		return
	}
	for i, o := range those(orders, func(o *order) bool { return o.isLost }) {
		c.parts[fmt.Sprint(l.BankReference, "#", 1+len(ids)+i)] = o
	}
}
