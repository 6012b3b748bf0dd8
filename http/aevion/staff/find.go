package staff

import (
	"iter"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/store"
)

// Find adds payment links, virtual cards and their charges to the search. A card's number is encrypted,
// so its last four characters take a scan.
func Find(s *console.Search) {
	if r, ok := wallet.RequestByToken(s.View, identity.AEVION, s.TokenHash()); ok && !s.AddTransaction(r.Transaction) {
		s.AddOfCustomer(r.Owner, "Payment link for "+console.Sum(r.Amount, r.Currency)+", "+string(r.StatusAt(s.Now())))
	}
	add := func(c mask.Card, what string) {
		usage := mask.UsageOf(s.View, c.ID)
		state := console.Words(c.StatusAt(usage.Left(&c, s.Now()), s.Now()))
		s.AddOfCustomer(c.Owner, what+", issued on "+payment.DayOf(c.CreatedAt).String()+", "+strings.ToLower(state))
	}
	if c, ok := mask.Get(s.View, store.ID(s.Text)); ok {
		add(c, "Virtual card")
	}
	if charge, ok := mask.GetCharge(s.View, store.ID(s.Text)); ok && !s.AddTransaction(charge.Transaction) {
		c, _ := mask.Get(s.View, charge.Card)
		s.AddOfCustomer(c.Owner, "Charge of "+console.Sum(charge.Amount, charge.Currency)+", "+string(charge.Status()))
	}
	if s.LastFour == "" {
		return
	}
	all := func(after store.Cursor) iter.Seq2[store.Cursor, mask.Card] { return mask.All(s.View, after) }
	console.Scan(s, "virtual-cards", func(after string) iter.Seq2[string, mask.Card] { return console.Behind(after, all) }, func(c mask.Card) {
		if strings.HasSuffix(s.People.Text(c.Terms.Number), s.LastFour) {
			add(c, "Virtual card ending in "+s.LastFour)
		}
	})
}
