package simulate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"coffer/http/api/apitest"
	"coffer/http/service/bank/banklink/double"
)

// noteCardPaying judges a payment that the node has let a card make.
func (t *tenant) noteCardPaying(number, customer, what string) {
	t.noteLeaving(customer, what)
	if t.stolen[number] || t.blocked[number] || t.gone[customer] {
		t.fail(stopsHold, "%s has gone through at %s with a card that is stolen, blocked or of a customer who has left", what, t.name)
	}
}

// card is one issue of a number.
type card struct {
	ID             int64
	Status         string
	number, expiry string
}

// cardsOf returns the cards of a customer, the oldest first.
func (v *vaultsPayAPI) cardsOf(customer string) []card {
	var found data[[]card]
	v.as(v.app).get(fmt.Sprint("/pcs/api/v1/cards?perPage=100&accountId=", v.holders[customer].account), &found)
	slices.Reverse(found.Data)
	for i, c := range found.Data {
		known := v.reveal(c.ID)
		found.Data[i].number = known.number
		found.Data[i].expiry = known.expiry
	}
	return those(found.Data, func(c card) bool { return c.number != "" })
}

// reveal returns the number and the expiry of a card, or nothing for one that was closed before anybody saw it.
func (v *vaultsPayAPI) reveal(id int64) card {
	if v.revealed[id].number == "" {
		number, _ := v.post("pcs/get-card-pan", object{"cardId": id}, cardRefusals...)
		expiry, _ := v.post("pcs/get-card-expiry", object{"cardId": id}, cardRefusals...)
		v.revealed[id] = card{number: number.Data.PAN, expiry: expiry.Data.Expiry}
	}
	return v.revealed[id]
}

// cardRefusals are those of a call that the state of a card, of its report or of its holder does not allow.
var cardRefusals = []string{"CARD_STATE_CONFLICT", "REPORT", "INVALID_STATE", "NOT_ACTIVE", "PIN_NOT_SET"}

// onCard makes one call about a card, and reports whether it has succeeded.
func (v *vaultsPayAPI) onCard(id int64, path string, more object) bool {
	in := object{"cardId": id}
	maps.Copy(in, more)
	_, isDone := v.post("pcs/"+path, in, cardRefusals...)
	return isDone
}

func (v *vaultsPayAPI) issueCard(customer string) {
	h := v.holders[customer]
	address := object{"country": "ARE", "state": "Dubai", "city": "Dubai", "addressLine1": "1 Creek Road", "postalCode": "00000", "type": "MAILING", "longitude": 55.27, "latitude": 25.2}
	in := object{"cardTierId": 1, "customerId": h.user, "accountId": h.account, "cardType": "PHYSICAL", "cardHolderName": strings.ToUpper(fullNames[customer]), "address": address}
	issued, isIssued := v.post("pcs/cards", in, cardRefusals...)
	if isIssued {
		v.deliver(issued.Data.ID)
	}
}

// deliver takes a plastic card from wherever it is to its activation.
func (v *vaultsPayAPI) deliver(id int64) {
	v.onCard(id, "set-pin", object{"pin": apitest.PINFor(v.reveal(id).number)})
	v.onCard(id, "process-card-request", object{"status": "ISSUANCE_IN_PROGRESS"})
	v.onCard(id, "update-card-manufacturing", object{"manufacturingStatus": "MANUFACTURED"})
	v.onCard(id, "update-delivery-status", object{"deliveryStatus": "DELIVERED"})
	if c := v.reveal(id); c.number != "" {
		v.onCard(id, "activate-card", object{"pan": c.number, "expiryDate": c.expiry})
	}
}

var cardActions = []string{"deliver", "renew", "block", "unblock", "report-stolen", "replace"}

// changeCard acts on the oldest or the newest card of a customer that is not closed. A customer without one gets a card.
// Somebody then tries each issue of a number that is stolen or blocked.
func (v *vaultsPayAPI) changeCard(s step) {
	customer, action := s.arguments[0], s.arguments[1]
	if v.gone[customer] {
		return
	}
	open := those(v.cardsOf(customer), func(c card) bool { return c.Status != "CLOSED" && c.Status != "EXPIRED" })
	if len(open) == 0 {
		v.issueCard(customer)
		return
	}
	if s.arguments[2] == "newest" {
		slices.Reverse(open)
	}
	number := open[0].number
	v.meetings.note(number, vaultsPay, cards)
	v.request(func() {
		issues := those(v.cardsOf(customer), func(c card) bool { return c.number == number && c.Status != "CLOSED" })
		if s.arguments[2] == "newest" {
			slices.Reverse(issues)
		}
		if len(issues) > 0 { // A restore may have forgotten the number.
			v.changeIssue(issues[0], action)
		}
	})
	if v.stolen[number] || v.blocked[number] {
		v.authorizeWith(customer, 1, those(v.cardsOf(customer), func(c card) bool { return c.number == number }))
	}
}

func (v *vaultsPayAPI) changeIssue(c card, action string) {
	report := func(issue string) bool {
		return v.onCard(c.ID, "report-card-issue", object{"issueType": issue, "statusReason": "The holder has called"})
	}
	switch action {
	case "deliver":
		v.deliver(c.ID)
	case "renew":
		report("DAMAGED")
		v.onCard(c.ID, "review-report-card-issue", nil)
		if v.onCard(c.ID, "renew-card", nil) {
			v.meetings.note(c.number, renewals)
		}
	case "block", "unblock":
		status := map[string]string{"block": "BLOCK", "unblock": "ACTIVE"}[action]
		if v.onCard(c.ID, "update-card-status", object{"cardStatus": status, "statusReason": "As the story says"}) {
			v.blocked[c.number] = action == "block"
			v.meetings.note(c.number, cardStops)
		}
	case "report-stolen":
		if report("STOLEN") {
			v.stolen[c.number] = true
			v.meetings.note(c.number, cardStops)
		}
	case "replace":
		v.onCard(c.ID, "review-report-card-issue", nil)
		v.onCard(c.ID, "replace-card", nil)
	}
}

var merchant = object{"name": "Books", "mcc": "5942", "city": "Dubai", "countryCode": "ARE"}

// hotel gets holds of 30 days instead of 7. A wind-up with a long weekend would outlast any other hold.
var hotel = object{"name": "Hotel", "mcc": "7011", "city": "Dubai", "countryCode": "ARE"}

// authorize tries a customer's latest cards, the oldest first, as somebody would who has found them all.
func (v *vaultsPayAPI) authorize(s step) {
	all := v.cardsOf(s.arguments[0])
	v.authorizeWith(s.arguments[0], 1+s.number(1), all[max(0, len(all)-3):])
}

// authorizeWith tries some cards until one pays.
func (v *vaultsPayAPI) authorizeWith(customer string, amount int64, tried []card) {
	seller := merchant
	if v.isWindingUp {
		seller = hotel
	}
	for _, c := range tried {
		h := hold{id: fmt.Sprint(v.reference("purchase"), "-", c.ID), customer: customer, amount: amount, number: c.number, placedOn: v.today}
		decided, _ := v.post("cn/authorizations", object{
			"networkReference": h.id, "pan": c.number, "expiryDate": c.expiry, "transactionType": "PURCHASE", "entryMode": "CONTACTLESS",
			"amount": amount, "currencyCode": "AED", "merchant": seller,
		})
		v.meetStop(c.number, customer)
		if decided.Data.Status == "HELD" {
			v.noteCardPaying(c.number, customer, h.id)
			v.holds = append(v.holds, h)
			v.meetings.begin(h.id, vaultsPay, cards, holds)
			return
		}
	}
}

// endAuthorization is a message of the card network, which sends it again after a restore.
func (v *vaultsPayAPI) endAuthorization(s step) {
	h, _, found := fromNewest(v.holds, s.number(0))
	if !found {
		return
	}
	v.meetStop(h.id, h.customer)
	if s.arguments[1] == "reverse" {
		v.request(func() { v.reverse(h) })
		return
	}
	p := &cardPayment{reference: h.id, customer: h.customer, amount: h.amount, number: h.number, paidOn: h.placedOn}
	v.cardPayments = append(v.cardPayments, p)
	v.request(func() {
		v.takeHold(h)
		cleared, _ := v.post("cn/clearings", v.messageAbout(p, "clearing"))
		p.transactionID = cleared.Data.TransactionID
	})
}

func (v *vaultsPayAPI) reverse(h hold) {
	v.takeHold(h)
	v.post("cn/reversals", object{"networkReference": "reversal-" + h.id, "originalReference": h.id})
}

// messageAbout names another card of the holder if a restore has forgotten the one that has paid.
func (v *vaultsPayAPI) messageAbout(p *cardPayment, kind string) object {
	all := v.cardsOf(p.customer)
	if !slices.ContainsFunc(all, func(c card) bool { return c.number == p.number }) {
		p.number = all[0].number
	}
	return object{
		"networkReference": kind + "-" + p.reference, "originalReference": p.reference, "pan": p.number,
		"amount": p.amount, "currencyCode": "AED", "merchant": merchant,
	}
}

func (v *vaultsPayAPI) refund(s step) {
	p, _, found := fromNewest(those(v.cardPayments, func(p *cardPayment) bool { return p.claim() > 0 }), s.number(0))
	if !found {
		return
	}
	p.isRefunded = true
	v.meetings.note(p.reference, refunds)
	v.request(func() { v.post("cn/refunds", v.messageAbout(p, "refund")) })
}

// dispute opens a dispute, and credits its amount for the time being.
func (v *vaultsPayAPI) dispute(s step) {
	mayBeDisputed := func(p *cardPayment) bool {
		// A dispute must come within 120 days, also when it is repeated after a restore.
		return !p.isRefunded && p.dispute == "" && v.today.Sub(p.paidOn)+maxBackupAge < 115*24*time.Hour
	}
	p, _, found := fromNewest(those(v.cardPayments, mayBeDisputed), s.number(0))
	if !found {
		return
	}
	v.meetings.begin(p.reference, disputes)
	v.request(func() {
		opened, _ := v.post("tme/disputes", object{"transactionId": p.transactionID, "reason": "NOT_RECEIVED", "description": "Nothing has come"})
		p.disputeID = opened.Data.ID
		v.decideDispute(p, "CREDITED")
	})
}

func (v *vaultsPayAPI) endDispute(s step) {
	p, _, found := fromNewest(those(v.cardPayments, func(p *cardPayment) bool { return p.dispute == "CREDITED" }), s.number(0))
	if !found {
		return
	}
	status := map[string]string{"won": "WON", "lost": "LOST"}[s.arguments[1]]
	if p.isRefunded {
		status = "WITHDRAWN"
	}
	v.meetStop(p.reference, p.customer)
	v.meetings.end(p.reference)
	v.request(func() { v.decideDispute(p, status) })
}

func (v *vaultsPayAPI) decideDispute(p *cardPayment, status string) {
	if !v.as(v.treasury).post(fmt.Sprint("/tme/api/v1/disputes/", p.disputeID, "/decision"), object{"status": status}, nil, awaitsStaff) {
		v.approveRequest("Award the dispute")
	}
	p.dispute = status
}

// settleWithTheNetwork books the balance of the day's card payments at the bank.
func (v *vaultsPayAPI) settleWithTheNetwork() {
	var claims int64
	for _, p := range v.cardPayments {
		claims += p.claim()
	}
	if claims != v.settled {
		v.explain(v.bank.Book(double.Movement{Amount: v.settled - claims, Text: "Card network"}), purpose{kind: inTheBooks})
		v.settled = claims
	}
}

func (v *vaultsPayAPI) calmDown() {
	for _, h := range slices.Clone(v.holds) {
		v.reverse(h)
	}
	for _, p := range v.cardPayments {
		if p.dispute == "CREDITED" {
			v.decideDispute(p, "WITHDRAWN")
		}
	}
}
