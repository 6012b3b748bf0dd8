package clearing_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// paperNumber is a card number as a person would keep it: each fact stands there once. It learns
// from the state machine only which commands were accepted, and which issues were made.
type paperNumber struct {
	*shop
	random   *rand.Rand
	accounts []uint64
	story    []string

	issues                  []*paperIssue
	blocked, frozen, barred bool // barred is a control against the merchant
	enrolled                bool
	account                 uint64
	pin                     string
	limit, spentToday       int64
}

type paperIssue struct {
	card              issuing.Card
	activated, closed bool
	report            issuing.Incident
}

var exposing = []issuing.Incident{issuing.Lost, issuing.Stolen, issuing.Fraud, issuing.NotReceived}

// accepts submits a command, and notes it for the report of a failure.
func accepts[In, Out any](n *paperNumber, c fsm.Command[In, Out], in In) bool {
	err := bank.Submit(n.Bank, c, in)
	n.story = append(n.story, fmt.Sprintf("%s %+v: %v\n", c.Name, in, err))
	return err == nil
}

func (n *paperNumber) expired(i *paperIssue) bool { return i.card.Expiry.End() <= n.Clock }

func (n *paperNumber) living(i *paperIssue) bool { return !i.closed && !n.expired(i) }

func (n *paperNumber) exposed() bool {
	return slices.ContainsFunc(n.issues, func(i *paperIssue) bool { return slices.Contains(exposing, i.report) })
}

func (n *paperNumber) pays(i *paperIssue) bool {
	stopped := n.blocked || n.frozen || n.barred || n.exposed() || n.spentToday >= n.limit
	return i.activated && n.living(i) && i.report == "" && !stopped
}

func (n *paperNumber) activate(i *paperIssue) {
	i.activated = true
	for _, earlier := range n.issues[:i.card.Issue] {
		earlier.closed = true
	}
}

// noteRenewals adds the issues that have been made, and closes those that have expired with a renewal.
func (n *paperNumber) noteRenewals() {
	var made []issuing.Card
	n.Read(func(v *store.View) { made = issuing.Issues(v, n.card.Tenant, n.card.PAN.Hash) })
	for _, c := range made[len(n.issues):] {
		i := &paperIssue{card: c}
		n.issues = append(n.issues, i)
		if c.Type == issuing.Virtual {
			n.activate(i)
		}
	}
	for _, i := range n.issues[:len(n.issues)-1] {
		i.closed = i.closed || n.expired(i)
	}
}

// operations each try one thing on an issue. The common ones stand here more than once.
var operations = []func(*paperNumber, *paperIssue){
	(*paperNumber).block, (*paperNumber).toggle, (*paperNumber).resume, (*paperNumber).resume, (*paperNumber).resume,
	(*paperNumber).report, (*paperNumber).decline, (*paperNumber).decline, (*paperNumber).decline,
	(*paperNumber).renewByHand, (*paperNumber).renewByHand, (*paperNumber).deliver, (*paperNumber).deliver, (*paperNumber).deliver,
	(*paperNumber).move, (*paperNumber).enrol, (*paperNumber).setPIN, (*paperNumber).control, (*paperNumber).convert,
	(*paperNumber).pause, (*paperNumber).close,
}

func (n *paperNumber) block(i *paperIssue) {
	n.blocked = accepts(n, issuing.BlockCard, subjectOf(i.card)) || n.blocked
}

func (n *paperNumber) toggle(i *paperIssue) {
	if accepts(n, issuing.ToggleFreeze, subjectOf(i.card)) {
		n.frozen = !n.frozen
	}
}

func (n *paperNumber) resume(i *paperIssue) {
	if accepts(n, issuing.ResumeCard, subjectOf(i.card)) {
		n.blocked, n.frozen = false, false
	}
}

func (n *paperNumber) report(i *paperIssue) {
	incidents := append([]issuing.Incident{issuing.Damaged, issuing.Outdated, issuing.Other}, exposing...)
	n.file(i, incidents[n.random.IntN(len(incidents))])
}

func (n *paperNumber) file(i *paperIssue, incident issuing.Incident) {
	if accepts(n, issuing.FileReport, issuing.Filing{Subject: subjectOf(i.card), Incident: incident}) {
		must(n.shop, issuing.ReviewReport, subjectOf(i.card))
		i.report = incident
		n.frozen = n.frozen || n.exposed()
	}
}

func (n *paperNumber) decline(i *paperIssue) {
	if accepts(n, issuing.DeclineReport, subjectOf(i.card)) {
		i.report = ""
		n.frozen = n.frozen || n.living(i)
	}
}

func (n *paperNumber) renewByHand(i *paperIssue) {
	n.file(i, issuing.Damaged)
	if accepts(n, issuing.RenewCard, subjectOf(i.card)) {
		n.Equal(n.exposed(), false)
		i.report = ""
	}
}

func (n *paperNumber) deliver(i *paperIssue) {
	it := subjectOf(i.card)
	if n.pin == "" {
		n.setPIN(i)
	}
	accepts(n, issuing.TrackManufacturing, issuing.Step{Subject: it, Stage: issuing.Manufactured})
	accepts(n, issuing.TrackDelivery, issuing.Step{Subject: it, Stage: issuing.Delivered})
	if accepts(n, issuing.ActivateCard, issuing.Activation{Subject: it, Read: issuing.Presented{PAN: i.card.PAN.Hash, Expiry: i.card.Expiry}}) {
		n.activate(i)
	}
}

func (n *paperNumber) move(i *paperIssue) {
	to := n.accounts[n.random.IntN(len(n.accounts))]
	if accepts(n, issuing.ChangeAccount, issuing.NewAccount{Subject: subjectOf(i.card), Account: to}) {
		n.account = to
	}
}

func (n *paperNumber) enrol(i *paperIssue) {
	if accepts(n, issuing.EnrolCard, issuing.Choice{Subject: subjectOf(i.card), Yes: !n.enrolled}) {
		n.enrolled = !n.enrolled
	}
}

func (n *paperNumber) setPIN(i *paperIssue) {
	pin := fmt.Sprint("pin ", len(n.story))
	if accepts(n, issuing.SetPIN, issuing.NewPIN{Subject: subjectOf(i.card), PIN: issuing.PIN{Hash: pin, Sealed: "sealed"}}) {
		n.pin = pin
	}
}

func (n *paperNumber) control(i *paperIssue) {
	var controls clearing.Controls
	bars := n.random.IntN(4) == 0
	if bars {
		controls.Acceptors.Blocked = clearing.ListOf("A1")
	}
	if accepts(n, clearing.SetControls, clearing.NewControls{Card: i.card.Number, Controls: controls}) {
		n.barred = bars
	}
}

func (n *paperNumber) convert(i *paperIssue) {
	accepts(n, issuing.ApplyConversion, issuing.Application{Subject: subjectOf(i.card)})
	accepts(n, issuing.DecideConversion, issuing.Choice{Subject: subjectOf(i.card), Yes: true})
}

// pause lets time pass until an issue is due for its automatic renewal, or has expired. At least
// two days pass, so the daily limit starts anew.
func (n *paperNumber) pause(i *paperIssue) {
	until := i.card.Expiry.End().Add(-n.random.Int64N(2) * 20 * store.Day)
	n.Clock = max(until, n.Clock.Add(2*store.Day))
	n.spentToday = 0
	n.AsNode(func() { accepts(n, issuing.AttendDue, fsm.Nothing{}) })
}

func (n *paperNumber) close(i *paperIssue) {
	if n.random.IntN(4) == 0 && accepts(n, issuing.CloseCard, subjectOf(i.card)) {
		cancelsRenewal := i != n.issues[0] && !i.activated
		for _, each := range n.issues {
			each.closed = each.closed || each == i || !cancelsRenewal
		}
	}
}

// tryEveryIssue pays with each issue, and compares the answer with the paper. It returns how many have paid.
func (n *paperNumber) tryEveryIssue() (paid int) {
	for _, i := range n.issues {
		r := n.purchaseWith(i.card)
		r.Message.Card.PIN = n.pin
		want := n.pays(i)
		before := n.Funds(n.account).Available
		answer := n.authorize(r)
		approved := answer.Decline.Reason == ""
		debited := n.Funds(n.account).Available < before
		enrolmentDiffers := n.living(i) && n.stored(i.card.Number).Enrolled != n.enrolled
		if approved != want || debited != want || enrolmentDiffers {
			n.Fatalf("card %d: declined %q, debited %v, enrolment differs %v; on paper it pays: %v\n%s",
				i.card.Number, answer.Decline.Reason, debited, enrolmentDiffers, want, n.story)
		}
		if approved {
			n.spentToday++
			paid++
		}
	}
	return paid
}

func TestEveryIssuePaysAsItsNumberDoesOnPaper(t *testing.T) {
	const numbers, steps, dailyAmount = 24, 30, 2
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	s := newShop(t)
	s.Set("VAULTSPAY_TIERS", `[{"id":1,"title":"Renewing","enableAutoRenewalCard":true,"expiryPeriod":12}]`)
	accounts := []uint64{s.card.Account, s.secondAccount()}
	paid := 0
	for at := range numbers {
		kind := []issuing.Type{issuing.Physical, issuing.Virtual}[at%2]
		s.card = s.IssueCard(s.card.Holder, accounts[0], kind)
		n := &paperNumber{
			shop: s, random: random, accounts: accounts, issues: []*paperIssue{{card: s.card, activated: true}},
			enrolled: true, account: accounts[0], pin: s.card.PIN.Hash, limit: 8,
		}
		must(s, clearing.SetLimit, clearing.NewLimit{Card: s.card.Number, ID: dailyAmount, Type: account.Purchase, Value: n.limit})
		for range steps {
			recent := n.issues[max(0, len(n.issues)-3):]
			operations[random.IntN(len(operations))](n, recent[random.IntN(len(recent))])
			n.noteRenewals()
			paid += n.tryEveryIssue()
		}
		for _, i := range n.issues {
			accepts(n, issuing.CloseCard, subjectOf(i.card))
		}
	}
	s.Equal(paid >= numbers/2, true)
}
