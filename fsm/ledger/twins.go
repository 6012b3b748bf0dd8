package ledger

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// watch records a posting that a pending approval request would make once it is approved. A "twin" of that posting is
// another posting with the same accounts and amount, made while the request is pending. The twin may have moved the same
// money already, so that approving the request would move it twice.
type watch struct {
	Request store.ID     `cbor:"1,keyasint"`
	Posting fsm.Movement `cbor:"2,keyasint"`
	// Evidence is the kind of id that identifies the request's money, if any. A posting with the same kind of evidence
	// has another id of that kind, so it moves other money and is not a twin.
	Evidence fsm.Evidence `cbor:"3,keyasint,omitempty"`
	Twin     string       `cbor:"4,keyasint,omitempty"` // the transaction id of the first twin
}

// watchFilter holds the sorted hashes of the watched postings that have no twin yet. The writer keeps this single row in
// memory, so a posting that nobody watches causes no extra read.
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

// hash returns the FNV-1a hash of the two account ids, with the amount mixed in as one final 64-bit word.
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

// Watch starts to record twins of the postings of an approval request, until Unwatch is called. It skips a posting
// between two accounts that all customers share, because such a posting does not identify whose money it moves.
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

// Unwatch removes the watches that Watch has created for the same request and postings.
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

// Twins returns the ids of the transactions that have made a twin of one of the request's postings since Watch was
// called. For each posting, only the first twin is known.
func Twins(r store.Reader, request store.ID, postings []fsm.Movement) (transactions []string) {
	for _, m := range postings {
		w, _ := watchOf(r, request, m)
		if w.Twin != "" && !slices.Contains(transactions, w.Twin) {
			transactions = append(transactions, w.Twin)
		}
	}
	return transactions
}

// observe adds the postings of a committed transaction to the command's effects, if those are being recorded. It also
// records the transaction as the twin in each watch that one of its postings matches.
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

// MarkTwins records a transaction as the twin in the watches of the given posting that have none yet. Poster calls it for
// each watched posting that it commits. A domain calls it directly if a transaction has moved the same money through
// other accounts.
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
