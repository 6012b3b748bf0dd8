package unclaimed

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// PeopleGone is the cause at MyPayVerse.
const PeopleGone Cause = "its people are suspended, deleted or removed"

// ofCustomer returns the tokens on all addresses of a customer of MyPayVerse, whose id stands for the account.
// A payout counts in the amount until it is final.
func ofCustomer(r store.Reader, id store.ID) (Money, bool) {
	c, found := hotwallet.CustomerOf(r, string(id))
	if !found {
		return Money{}, false
	}
	all, free := c.Booked(r)
	if all <= 0 {
		return Money{}, false
	}
	since, isDeserted := access.Deserted(r, id)
	if !isDeserted {
		return Money{}, false
	}
	return Money{
		Account: id, Platform: identity.MyPayVerse, Tenant: c.ID, Currency: c.Currency(), Amount: all, Free: free,
		Cause: PeopleGone, Since: cmp.Or(since, c.CreatedAt), Exit: ToChain,
	}, true
}

func (s *search) customers() bool {
	return each(identity.Partners(s.r, identity.MyPayVerse, nil), func(t identity.Tenant) bool { return s.offer(t.ID) })
}
