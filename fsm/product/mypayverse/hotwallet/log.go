package hotwallet

import (
	"strconv"

	"coffer/fsm/custody"
	"coffer/store"
)

// doubtSpan is how long a Debit makes its like wait for a person.
const doubtSpan = 7 * store.Day

var (
	byLog = store.AddIndex(transactions, "log", func(t *Transaction) (store.Text, bool) {
		return logName(t.Customer, t.Kind, t.Hash, t.Place), t.Hash != "" && (t.Moved || !t.ours())
	})
	seenIn = store.AddIndex(transactions, "block", func(t *Transaction) (numbered, bool) {
		return numberIn(depth(t.Customer, t.State == custody.Settled), t.Block), t.Moved && !t.ours()
	})
	differences = store.AddIndex(transactions, "difference", func(t *Transaction) (numbered, bool) {
		return numberIn(path(t.Customer, t.side()), t.Block), t.Moved && t.Hash == ""
	})
	// debits keeps those of replaced blocks, which may come again. One with a remark is nobody's twin.
	debits = store.AddIndex(transactions, "debit", func(t *Transaction) (dated, bool) { return t.in(t.twin()), t.Kind == Debit && t.Remark == "" })
)

func logName(customer string, kind Kind, hash string, place uint64) store.Text {
	return path(customer, hash, strconv.FormatUint(place, 10), string(kind))
}

func (t Transaction) twin() store.Text { return path(t.Customer, t.To, string(t.Amount)) }

// side is our wallet in what was seen in a block.
func (t Transaction) side() string {
	if t.Kind == Debit {
		return t.From
	}
	return t.To
}

// bookedAs returns the transaction of a kind that a log stands for, or a zero one.
func (b *books) bookedAs(kind Kind, l Log) Transaction {
	t, _ := first(byLog.Scan(b.ctx, logName(b.ID, kind, l.Hash, l.Place), nil))
	return t
}

// bookLogs also hands the payouts to a person that one of the logs may have paid.
func (b *books) bookLogs(logs []Log, byHash map[string][]Log) {
	left := map[store.Text]bool{}
	for _, l := range logs {
		// Anybody can make a log of nothing in our name.
		if !b.Chain.TokenKnown || l.Amount == "" || l.From == l.To || b.bookedAs(Transfer, l).Moved {
			continue
		}
		b.bookArrival(l)
		if t, fresh := b.bookDeparture(l, byHash[l.Hash]); fresh {
			left[t.twin()], left[store.Text(t.To)] = true, !legacyIgnoresTokenFees(b.ctx)
		}
	}
	if len(left) == 0 {
		return
	}
	b.reconsider(func(t Transaction) string {
		if !left[t.twin()] && !left[store.Text(t.To)] {
			return ""
		}
		return b.doubt(t)
	})
}

func (b *books) bookArrival(l Log) {
	if b.isHot(l.To) {
		b.see(Credit, "", l)
	} else if w, ok := b.wallet(l.To); ok {
		b.see(Deposit, w.User, l)
	}
}

// bookDeparture pauses for a user's wallet, whose nonces nobody watches.
func (b *books) bookDeparture(l Log, together []Log) (t Transaction, fresh bool) {
	w, ok := b.wallet(l.From)
	if !ok || b.bookedAs(Withdraw, l).Moved || b.isTokenFee(l, together) {
		return t, false
	}
	if t, fresh = b.see(Debit, w.User, l); fresh && w.User != "" && l.Block > w.MadeAfter {
		b.halt(ForeignTransaction, b.ctx.Now)
	}
	return t, fresh
}

// see books one side of a log once. In another block it is the same transaction again.
func (b *books) see(kind Kind, user string, l Log) (t Transaction, fresh bool) {
	if t = b.bookedAs(kind, l); t.Moved {
		return t, false
	}
	t.Kind, t.User, t.From, t.To, t.Amount = kind, user, l.From, l.To, l.Amount
	t.Hash, t.Place, t.Block, t.Moved, t.Remark = l.Hash, l.Place, l.Block, true, ""
	b.enter(&t, custody.Mined, "")
	// A late log is part of the differences that were booked since. The next comparison books the rest.
	for _, d := range rows(differences.Scan(b.ctx, path(b.ID, t.side()), store.CursorBefore(store.Uint64(l.Block)))) {
		b.takeBack(d)
	}
	return t, true
}

func (b *books) takeBack(t Transaction) {
	t.Block, t.Moved = 0, false
	b.enter(&t, custody.Failed, "")
}

// adopt takes back what a log was booked as before it turned out to be ours.
func (b *books) adopt(ours Transaction, l Log) {
	for _, kind := range []Kind{Debit, Credit} {
		if t := b.bookedAs(kind, l); t.Moved && (kind == Debit || ours.Kind == Transfer) {
			t.Remark = "Booked as transaction " + string(ours.ID)
			b.takeBack(t)
		}
	}
}

// doubt is the remark of a payout that may have been paid without the books, else nothing.
func (b *books) doubt(t Transaction) string {
	debit, ok := first(debits.Scan(b.ctx, t.twin(), nil))
	if taxed, found := b.debitLessFee(t); found && taxed.CreatedAt > debit.CreatedAt {
		debit, ok = taxed, true
	}
	if !ok || b.ctx.Now > debit.CreatedAt.Add(doubtSpan) {
		return ""
	}
	return "May have been paid already by " + debit.Hash
}
