package ledger

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// watch is a posting that a waiting request would make. Its twin is another posting with the same accounts and amount,
// which may have moved the same money already.
type watch struct {
	Request  store.ID     `cbor:"1,keyasint"`
	Posting  fsm.Movement `cbor:"2,keyasint"`
	Evidence fsm.Evidence `cbor:"3,keyasint,omitempty"` // a posting with another id of the same kind is no twin
	Twin     string       `cbor:"4,keyasint,omitempty"` // the transaction of the first one
}

// watchFilter has the sorted hashes of the watches without a twin. The writer keeps this one row in memory, so a posting
// that nobody watches reads nothing more.
type watchFilter struct {
	Hashes []uint64 `cbor:"1,keyasint,omitempty"`
}

const watchFilterKey store.ID = "filter"

var (
	watches      = store.NewTable("ledger.watches", (*watch).key).Since(5)
	watchFilters = store.NewTable("ledger.watch_filter", func(*watchFilter) store.ID { return watchFilterKey }).Since(5)
)

func (w *watch) posting() Posting {
	return Posting{Debit: w.Posting.Debit, Credit: w.Posting.Credit, Amount: Amount(w.Posting.Amount)}
}

func (w *watch) key() store.Pair[store.Uint64, store.ID] {
	return store.PairOf(store.Uint64(w.posting().hash()), w.Request)
}

// hash is FNV-1a over the accounts, with the amount as one more word.
func (p Posting) hash() uint64 {
	const offset, prime = 14695981039346656037, 1099511628211
	hash := uint64(offset)
	for _, id := range [...]store.ID{p.Debit, p.Credit} {
		for i := range len(id) {
			hash = (hash ^ uint64(id[i])) * prime
		}
	}
	return (hash ^ uint64(p.Amount)) * prime
}

func watchedHashes(r store.Reader) []uint64 {
	filter, _ := watchFilters.Get(r, watchFilterKey)
	return filter.Hashes
}

// Watch looks out for twins of a request's postings until Unwatch. It leaves out postings between two accounts
// that are the same for all customers.
func Watch(ctx *fsm.Context, request store.ID, postings []fsm.Movement, evidence fsm.Evidence) {
	var added []uint64
	for _, m := range postings {
		w := watch{Request: request, Posting: m, Evidence: evidence}
		namesNobody := isShared(m.Debit) && isShared(m.Credit)
		if !namesNobody && !watches.Has(ctx, w.key()) {
			watches.Put(ctx, w)
			added = append(added, w.posting().hash())
		}
	}
	if len(added) > 0 {
		all := slices.Concat(watchedHashes(ctx), added)
		slices.Sort(all)
		watchFilters.Put(ctx, watchFilter{Hashes: all})
	}
}

func isShared(account store.ID) bool {
	return IsSystem(account) && !IsOwn(account) && !strings.HasPrefix(string(account), Settlement+":")
}

func watchOf(r store.Reader, request store.ID, m fsm.Movement) (watch, bool) {
	wanted := watch{Request: request, Posting: m}
	return watches.Get(r, wanted.key())
}

// Unwatch ends what Watch has begun for the same arguments.
func Unwatch(ctx *fsm.Context, request store.ID, postings []fsm.Movement) {
	for _, m := range postings {
		w, found := watchOf(ctx, request, m)
		if !found {
			continue
		}
		watches.Delete(ctx, w.key())
		if w.Twin == "" {
			w.leaveFilter(ctx)
		}
	}
}

func (w *watch) leaveFilter(ctx *fsm.Context) {
	hashes := watchedHashes(ctx)
	at, _ := slices.BinarySearch(hashes, w.posting().hash())
	watchFilters.Put(ctx, watchFilter{Hashes: slices.Concat(hashes[:at], hashes[at+1:])})
}

// Twins returns the transactions that have made one of a request's postings since Watch.
func Twins(r store.Reader, request store.ID, postings []fsm.Movement) (transactions []string) {
	for _, m := range postings {
		w, _ := watchOf(r, request, m)
		if w.Twin != "" && !slices.Contains(transactions, w.Twin) {
			transactions = append(transactions, w.Twin)
		}
	}
	return transactions
}

// observe adds a committed transaction to the command's effects, and marks the watches whose twin it is.
func (p *Poster) observe(t *Transaction, posted Posted) {
	for _, posting := range t.Postings {
		if p.ctx.IsRecording() {
			currency := p.Account(posting.Debit).Currency
			p.ctx.NotePosting(fsm.Movement{Debit: posting.Debit, Credit: posting.Credit, Amount: int64(posting.Amount), Currency: currency, Tenant: t.Tenant})
		}
		if _, isWatched := slices.BinarySearch(p.watched, posting.hash()); isWatched {
			MarkTwins(p.ctx, posting, posted.Transaction(0))
			p.watched = watchedHashes(p.ctx)
		}
	}
}

// MarkTwins tells the requests that watch a posting that a transaction has made it, or has done the same through other accounts.
func MarkTwins(ctx *fsm.Context, posting Posting, transaction string) {
	var twinned []watch
	for _, w := range watches.Scan(ctx, store.Uint64(posting.hash()), nil) {
		isOtherMoney := w.Evidence != 0 && w.Evidence == ctx.Evidence
		if w.Twin == "" && w.posting() == posting && !isOtherMoney {
			twinned = append(twinned, w)
		}
	}
	for _, w := range twinned {
		w.Twin = transaction
		watches.Put(ctx, w)
		w.leaveFilter(ctx)
	}
}
