package unclaimed

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/wallet"
	"coffer/store"
)

// All iterates over the unclaimed money of a platform, in an order that is the same for the same state.
func All(r store.Reader, platform string) iter.Seq[Money] {
	return func(yield func(Money) bool) {
		for id := range Candidates(r, platform) {
			m, isUnclaimed := Of(r, id)
			if isUnclaimed && !yield(m) {
				return
			}
		}
	}
}

// Candidates iterates once over each account of a platform for which Of may report true, and reads no wallet of a customer
// in good standing. It yields an empty id for a row that leads to no new account, so a caller can limit its work by counting.
func Candidates(r store.Reader, platform string) iter.Seq[store.ID] {
	return func(yield func(store.ID) bool) {
		s := search{r: r, yield: yield, seen: map[store.ID]bool{}}
		_ = s.platform(platform) // It is false if the caller has had enough.
	}
}

// search has the steps of Candidates. Each reports whether the caller wants more.
type search struct {
	r     store.Reader
	yield func(store.ID) bool
	seen  map[store.ID]bool
}

func each[K, T any](rows iter.Seq2[K, T], visit func(T) bool) bool {
	for _, row := range rows {
		if !visit(row) {
			return false
		}
	}
	return true
}

func (s *search) platform(name string) bool {
	switch name {
	case identity.VirtuOZ:
		return s.virtuOZ()
	case identity.MyPayVerse:
		return s.customers()
	}
	return each(wallet.AllUnclaimed(s.r, name, nil), func(u wallet.Unclaimed) bool { return s.offer(u.Wallet) }) &&
		each(wallet.AllSuspended(s.r, name), s.wallet) &&
		s.parts(name, ledger.Waiting, ledger.Matching, ledger.Treasury) &&
		each(identity.Partners(s.r, name, nil), s.partner)
}

func (s *search) partner(t identity.Tenant) bool {
	tenant := string(t.ID)
	if t.SuspendedAt != 0 {
		return s.parts(tenant, ledger.Settlement) && each(wallet.All(s.r, tenant, nil), s.wallet)
	}
	ofHolder := func(number uint64) bool {
		h, _ := holder.Get(s.r, tenant, number)
		return s.owner(h.User)
	}
	return s.yield("") &&
		each(wallet.AllSuspended(s.r, tenant), s.wallet) &&
		each(holder.List(s.r, tenant, holder.Filter{Status: holder.Blocked}), ofHolder) &&
		each(account.AllClosed(s.r, tenant), func(a account.Account) bool { return s.offer(a.Wallet) }) &&
		each(identity.PendingUsers(s.r, tenant), func(u identity.User) bool { return s.owner(u.ID) })
}

func (s *search) parts(tenant string, codes ...string) bool {
	for _, code := range codes {
		for a := range ledger.Parts(s.r, tenant, code) {
			if !s.offer(a.ID) {
				return false
			}
		}
	}
	return true
}

func (s *search) owner(id store.ID) bool {
	return s.yield("") && each(wallet.ByOwner(s.r, id, nil), s.wallet)
}

func (s *search) wallet(w wallet.Wallet) bool { return s.offer(w.ID) }

func (s *search) offer(id store.ID) bool {
	if s.seen[id] {
		return s.yield("")
	}
	s.seen[id] = true
	return s.yield(id)
}
