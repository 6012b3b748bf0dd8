package staff

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// mostCompared is how many payouts, and how many rows of sign-ins, one card reads.
const mostCompared = 200

// habit is what a customer's approved payouts say of a new one.
type habit struct {
	recent      int           // within 90 days
	largest     ledger.Amount // in its currency
	sameAccount bool
	partial     bool // older ones were not read
}

func habitOf(v *console.Visit, p *payment.Payment) (h habit) {
	payouts, next := store.Collect(payment.ByOwner(v.View, p.Owner, payment.Out, nil), mostCompared)
	to := destination(v, p)
	for _, other := range payouts {
		if other.ApprovedAt == 0 || other.Out.ReturnedAt != 0 {
			continue
		}
		h.sameAccount = h.sameAccount || destination(v, &other) == to
		if other.CreatedAt.Add(90*store.Day) > v.Now() {
			h.recent++
		}
		if other.Currency == p.Currency {
			h.largest = max(h.largest, other.Amount)
		}
	}
	h.partial = len(next) > 0
	return h
}

func (h habit) words(currency string) string {
	words := console.Count(h.recent, "payout", "payouts") + " in 90 days."
	if h.largest > 0 {
		words += " Largest so far " + console.Sum(h.largest, currency) + "."
	}
	if h.partial {
		words += " Only the last " + console.Number(mostCompared) + " payouts were checked."
	}
	return words
}

// checkPayout finds what a thief's payout would show.
func checkPayout(v *console.Visit, p *payment.Payment, c *console.Card) {
	h, verified := habitOf(v, p), console.HTML("Not verified.")
	if k := kyc.Of(v.View, p.Tenant, p.Owner); k.Status == kyc.Verified {
		verified = console.Text("Verified since %v.", v.Day(k.VerifiedAt))
	}
	c.Facts = append(c.Facts, console.F("Customer", console.Text("%v %v", verified, h.words(p.Currency))))
	if p.Out.AskedBy != "" {
		c.Unusual = append(c.Unusual, "Staff requested this payout because the owner cannot access the money")
	} else {
		c.Check(inactive(v, p.Wallet), "The payout cannot be sent, because the wallet is frozen or its owner is suspended", "The wallet is active")
	}
	c.Check(!h.sameAccount, "First payout to this account", "A payout to this account was approved before")
	if h.largest > 0 {
		c.Check(p.Amount > 3*h.largest, console.Text("The amount is at least %v times the customer’s largest payout so far", console.Number(p.Amount/h.largest)), "At most 3 times the largest payout so far")
	}
	checkSignIns(v, p, c)
}

func inactive(v *console.Visit, account store.ID) bool {
	a, _ := ledger.Get(v.View, account)
	return a.Flags&ledger.Inactive != 0
}

// checkSignIns looks at the time from 24 hours before the request on. A device is what its
// program calls itself.
func checkSignIns(v *console.Visit, p *payment.Payment, c *console.Card) {
	var password, device store.Time
	since, rows := p.CreatedAt.Add(-store.Day), 0
	firstSeen := map[string]store.Time{}
	for row := range signIns(v, p, c) {
		if rows++; rows > mostCompared {
			c.Check(row.At >= since, "The customer had too many sign-ins and account changes within a day, so not all were checked", "")
			break
		}
		switch _, program := v.People.From(row.From); row.Action {
		case "password.change", "password.reset":
			password = max(password, row.At)
		case "login":
			firstSeen[program] = row.At
		case "register":
			delete(firstSeen, program)
		}
	}
	for _, at := range firstSeen {
		device = max(device, at)
	}
	c.Check(password >= since, console.Text("Password changed %v", v.When(password)), "No new password within 24 hours")
	c.Check(device >= since, console.Text("Signed in from a new device %v", v.When(device)), "No new device within 24 hours")
}

// signIns visits the owner's trail, newest first. Where the archive is not mounted the card says so,
// and every device since then looks new.
func signIns(v *console.Visit, p *payment.Payment, c *console.Card) iter.Seq[identity.AuditRow] {
	return func(yield func(identity.AuditRow) bool) {
		var lacking error
		defer func() {
			if lacking != nil {
				c.Check(true, "The archive of older sign-ins cannot be read, so a device that the customer used before may be shown as new", "")
			}
		}()
		defer store.CatchArchiveError(&lacking)
		for _, row := range identity.AuditOf(v.View, p.Tenant, identity.AuthTrail, p.Owner, 0) {
			if !yield(row) {
				return
			}
		}
	}
}
