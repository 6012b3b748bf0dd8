package staff

import (
	"iter"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/console"
	"coffer/store"
)

// onChain is the form of an address and of a hash, in lower case.
var onChain = regexp.MustCompile(`^0x([0-9a-f]{40}|[0-9a-f]{64})$`)

// find adds to the search what belongs to the customers in which the reader has a role. It reads
// nothing of any other, so neither a hit nor the offer to go on tells of one.
func find(s *console.Search) {
	list, digits := transactionList(s.Visit), "0x"+strings.TrimPrefix(strings.ToLower(s.Text), "0x")
	add := func(t hotwallet.Transaction) { s.AddRecord(list.Record(t)) }
	if _, t, err := treasury.Find(s.View, s.Actor(), treasury.Subject{ID: store.ID(s.Text)}, access.Read); err == nil {
		add(t)
	}
	for customer := range access.Customers(s.View, s.Actor()) {
		findOfCustomer(s, customer, digits)
		if t, ok := hotwallet.WithKey(s.View, string(customer.ID), s.Key); ok {
			add(t)
		}
		if onChain.MatchString(digits) {
			for _, t := range hotwallet.WithHash(s.View, string(customer.ID), digits) {
				add(t)
			}
		}
	}
	list.Find(s)
	if !onChain.MatchString(digits) {
		return
	}
	rows := func(after string) iter.Seq2[string, hotwallet.Transaction] {
		return list.Rows(&console.Selection{}, after)
	}
	console.Scan(s, "token-transfers", rows, func(t hotwallet.Transaction) {
		if t.Hash == digits || t.From == digits || t.To == digits {
			add(t)
		}
	})
}

// findOfCustomer finds the customer, its wallets and its users. Only owners learn who has a role in it.
func findOfCustomer(s *console.Search, customer identity.Tenant, address string) {
	add := func(path, what, about string) {
		s.Add(console.Hit{Path: path, What: what, About: about, Where: "MyPayVerse"})
	}
	id, page := string(customer.ID), path("customers", customer.ID)
	w, hasWallet := hotwallet.WalletAt(s.View, id, address)
	switch person, known := identity.ByEmail(s.View, identity.MyPayVerse, s.Email); {
	case s.Text == id || strings.EqualFold(s.Text, customer.Name) || s.FitsName(customer.Name):
		add(page, customer.Name, "Customer")
	case hasWallet && w.User == "":
		add(page, customer.Name, "Hot wallet")
	case known && s.Email != "" && access.RoleOf(s.View, s.Actor(), customer.ID).May(access.Own):
		if slices.ContainsFunc(access.Grants(s.View, customer.ID), func(g access.Grant) bool { return g.Holder == person.ID }) {
			add(page, customer.Name, s.Address+" has a role in this customer")
		}
	}
	if !hasWallet {
		w, _ = hotwallet.WalletOf(s.View, id, s.Text)
	}
	if _, total := hotwallet.List(s.View, hotwallet.Filter{Customers: []string{id}, User: s.Text}, 0, 0); total > 0 {
		w.User = s.Text
	}
	if w.User != "" {
		add(path("transactions")+"?"+url.Values{"user": {w.User}}.Encode(), "User "+w.User, customer.Name)
	}
}
