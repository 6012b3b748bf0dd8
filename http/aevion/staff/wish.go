package staff

import (
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// wishChecks add what an approver should compare a request with. A command needs none.
var wishChecks = map[string]func(*console.Visit, approval.Act, *console.Card){
	wallet.IssueRefunds.Name:       checkRefunds,
	payment.SettlePayout.Name:      checkPaid,
	payment.ConfirmCheckout.Name:   checkDeposit,
	payment.EndUnmatched.Name:      checkDismissal,
	donation.DisburseCampaign.Name: checkDisbursement,
	donation.RefundDonation.Name:   checkDonation,
}

// wishQueue is what one holder of a role has asked another for.
func wishQueue(role string) console.Queue {
	fits := func(w *approval.Wish) bool {
		hasOwnQueue := w.Act.Command == payment.ClearLine.Name || unclaimed.AccountIn(w.Act) != ""
		return slices.Contains(w.Act.Roles, role) && !hasOwnQueue
	}
	queue := tasks.Queue(identity.AEVION, []string{role}, fits)
	queue.Fill = fillWish
	queue.Matter = func(v *console.Visit, w approval.Wish) console.Matter {
		if !fits(&w) {
			return console.Matter{}
		}
		return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: v.Concerned(w.AskedBy), Own: v.StakeIn(w, concernedBy(v, w.Act)...).Reader}
	}
	return queue
}

func fillWish(v *console.Visit, w approval.Wish, c *console.Card) {
	asked := tasks.Fill(v, &w, c, decision("approvals", w.ID, "approve", nil), decision("approvals", w.ID, "reject", nil))
	parties := concernedBy(v, w.Act)
	for _, m := range asked.Postings {
		payer, _ := ledger.Get(v.View, m.Debit)
		payee, _ := ledger.Get(v.View, m.Credit)
		parties = append(parties, payer.Owner, payee.Owner)
	}
	c.AtStake(v.StakeIn(w, parties...))
	if check, found := wishChecks[w.Act.Command]; found {
		check(v, w.Act, c)
	}
}

func checkPaid(v *console.Visit, act approval.Act, c *console.Card) {
	in := approval.InputOf(act, payment.SettlePayout)
	p, _ := payment.Get(v.View, identity.AEVION, in.ID)
	c.Facts = append(c.Facts, payoutFacts(v, &p)...)
	v.CheckLine(p.Tenant, console.Line{External: in.External, Debit: true, Amount: p.Amount, Currency: p.Currency}, c)
	c.Check(p.Out.Batch == 0, "The payout is not in any payout file", console.Text("The payout is in payout file %v for the bank", p.Out.Batch))
	if v.IsScreened(&p) && p.Unpaid(v.View, in.External) {
		v.AwaitScreening(c, p.Owner, c.Acts...)
	}
}

func checkDeposit(v *console.Visit, act approval.Act, c *console.Card) {
	in := approval.InputOf(act, payment.ConfirmCheckout)
	p, _ := payment.Get(v.View, identity.AEVION, in.ID)
	c.Facts = append(c.Facts, depositFacts(v, &p)...)
	v.CheckLine(p.Tenant, console.Line{External: in.External, Amount: in.Amount, Currency: p.Currency}, c)
	v.CheckNotBooked(payment.CreditByHand{Holder: p.Tenant, To: p.Wallet, Amount: in.Amount, Currency: p.Currency, External: in.External}, c)
	c.Check(in.Amount != p.Amount, console.Text("The amount differs from the %v that the customer announced for this deposit", console.Sum(p.Amount, p.Currency)), "The customer announced this amount for the deposit")
}

func checkDismissal(v *console.Visit, act approval.Act, c *console.Card) {
	in := approval.InputOf(act, payment.EndUnmatched)
	u, _ := payment.GetUnmatched(v.View, identity.AEVION, in.ID)
	v.DescribeLine(u, c)
	if u.Held(v.View, payment.AsDismissed) {
		v.AwaitScreening(c, "", c.Acts...)
	}
}
