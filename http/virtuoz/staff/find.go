package staff

import (
	"iter"
	"regexp"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/fsm/regulatory"
	"coffer/http/console"
	"coffer/store"
)

// Find adds VirtuOZ to the search. It finds a thing only for those who can open its page.
func Find(s *console.Search) {
	if s.Opens("/users/{id}") {
		findUsers(s)
	}
	if s.Opens("/transactions/{id}") {
		findTransactions(s)
	}
	id := store.ID(s.Text)
	if c, ok := escrow.Get(s.View, id); ok {
		addHit(s, "contracts", id, "Contract of "+console.Sum(c.Terms.Amount, c.Terms.Currency), string(c.Status))
	}
	if t, err := ticket.Find(s.View, s.Actor(), id); err == nil {
		addHit(s, "tickets", id, "Ticket", nameOf(s.Visit, t.Requester))
	}
	if t, ok := compliance.GetTransfer(s.View, id); ok {
		addHit(s, "travel-rule", id, "Travel Rule transfer", string(t.Status))
	}
	if r, ok := regulatory.GetReport(s.View, id); ok && !s.Is(r.Filing.Subject) {
		addHit(s, "reports", id, "Report", reportTitle(&r))
	}
	if w, ok := custody.GetWithdrawal(s.View, id); ok {
		addWithdrawal(s, &w)
	}
	if s.Opens("/withdrawals/{id}") && s.MayBeReference() && onChain.MatchString(s.Text) {
		findWithdrawals(s)
	}
}

// onChain is the form of the hashes and addresses of all networks.
var onChain = regexp.MustCompile(`^[0-9A-Za-z]{26,90}$`)

func sameOnChain(a, b string) bool {
	return strings.TrimPrefix(strings.ToLower(a), "0x") == strings.TrimPrefix(strings.ToLower(b), "0x")
}

func addHit(s *console.Search, list string, id store.ID, what, about string) {
	if s.Opens("/" + list + "/{id}") {
		s.Add(console.Hit{Path: path(list, id), What: what, About: about, Where: "VirtuOZ"})
	}
}

func addWithdrawal(s *console.Search, w *custody.Withdrawal) {
	addHit(s, "withdrawals", w.ID, "Withdrawal, "+strings.ToLower(console.Words(w.Status)), nameOf(s.Visit, w.User))
}

// findUsers takes a name, an id, an e-mail address, the reference for bank transfers, or a deposit address.
func findUsers(s *console.Search) {
	ids := []store.ID{store.ID(s.Text), funds.PayerOf(s.View, s.Text)}
	if m, ok := member.ByEmail(s.View, s.Email); ok && s.Email != "" {
		ids = append(ids, m.User.ID)
	}
	for _, network := range asset.Networks {
		a, _ := custody.FindAddress(s.View, network.Name, s.Text)
		ids = append(ids, a.Owner)
	}
	for _, id := range ids {
		if m, ok := member.Get(s.View, id); ok {
			addHit(s, "users", id, nameOf(s.Visit, id), s.People.Text(m.User.Address))
		}
	}
	s.Named(identity.VirtuOZ, may(s.Visit, rbac.ReadKYC), func(u *identity.User) console.Hit {
		return console.Hit{Path: path("users", u.ID), What: nameOf(s.Visit, u.ID), About: s.People.Text(u.Address), Where: "VirtuOZ"}
	})
}

func findTransactions(s *console.Search) {
	add := func(t funds.Transaction, found bool) {
		if found && !t.ConcernsPerson(s.View, reader(s.Visit)) {
			s.AddRecord(transactionRecord(s.Visit, &t))
		}
	}
	add(funds.Get(s.View, store.ID(s.Text)))
	if m, ok := ledger.Find(s.View, s.Text); ok { // Each leg of an entry has an id of its own.
		entry := ledger.FactAt(s.View, m.Height-1)
		add(funds.Get(s.View, store.ID(entry.TransactionID())))
		add(funds.Get(s.View, store.ID(entry.Transaction())))
	}
	add(funds.ByExternal(s.View, s.Text))
	for _, p := range s.Payments(identity.VirtuOZ) {
		add(funds.OfPayment(s.View, &p))
	}
	transactionList(s.Visit).Find(s)
	if !onChain.MatchString(s.Text) {
		return
	}
	all := func(after store.Cursor) iter.Seq2[store.Cursor, custody.Deposit] {
		return custody.Deposits(s.View, after)
	}
	console.Scan(s, "deposits", func(after string) iter.Seq2[string, custody.Deposit] { return console.Behind(after, all) }, func(d custody.Deposit) {
		if sameOnChain(d.TxID, s.Text) {
			add(funds.Get(s.View, d.Transaction))
		}
	})
}

func findWithdrawals(s *console.Search) {
	all := func(after store.Cursor) iter.Seq2[store.Cursor, custody.Withdrawal] {
		return custody.Withdrawals(s.View, custody.Filter{}, after)
	}
	console.Scan(s, "withdrawals", func(after string) iter.Seq2[string, custody.Withdrawal] { return console.Behind(after, all) }, func(w custody.Withdrawal) {
		if sameOnChain(w.TxID, s.Text) || sameOnChain(w.Terms.To, s.Text) {
			addWithdrawal(s, &w)
		}
	})
}
