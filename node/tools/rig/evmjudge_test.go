//go:build linux

package rig

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/http/service/evm/gethtest"
)

func (b *business) equal(what string, got, want any) {
	b.Helper()
	if difference := cmp.Diff(want, got); difference != "" {
		b.Fatalf("%s (-want +got):\n%s%s", what, difference, b.situation())
	}
}

func (b *business) says(got envelope, message string) {
	b.Helper()
	b.equal("the answer", got.ResponseMessage, message)
}

func (b *business) await(what string, holds func() bool) {
	b.Helper()
	for began := time.Now(); !holds(); time.Sleep(20*time.Millisecond + time.Since(began)/8) { // asking costs the node time
		if time.Since(began) > Patience {
			b.Fatalf("%s: not within %v\n%s", what, Patience, b.situation())
		}
	}
}

func (b *business) situation() string {
	return fmt.Sprintf("head %d, calls %v\n%s\n%s", b.chain.Head(), b.rpc.Calls(),
		b.ask(b.key, "GET customers/{id}/status", nil).Result, b.ask(b.key, "GET assetsTransaction/transactions?limit=2", nil).Result)
}

// awaitHead waits until the platform knows the present block.
func (b *business) awaitHead() {
	b.Helper()
	head := b.chain.Head()
	b.await("the head is known", func() bool { return b.status().Chain.Head >= head })
}

func (b *business) awaitPause(reason string) {
	b.Helper()
	b.await("a pause for "+reason, func() bool { s := b.settings(); return s.Paused && s.PausedReason == reason })
}

func (b *business) awaitFault(calls int) {
	b.Helper()
	b.await("the fault is met", func() bool { return b.rpc.Met() >= calls })
}

// becomes waits for a status, and for a failure code if one follows it.
func (b *business) becomes(tx chainTransaction, want string) chainTransaction {
	b.Helper()
	b.await(tx.ID+" is "+want, func() bool {
		tx = b.reread(tx)
		return tx.Status == want || tx.Status+" "+tx.FailureCode == want
	})
	return tx
}

// booked waits for the one row of a type that a transaction of the chain makes.
func (b *business) booked(kind, hash string) chainTransaction {
	b.Helper()
	var rows []chainTransaction
	b.await("a "+kind+" for "+hash, func() bool {
		rows = slices.DeleteFunc(b.newest(), func(tx chainTransaction) bool { return tx.Type != kind || tx.TxHash != hash })
		return len(rows) > 0
	})
	b.equal("rows for "+hash, len(rows), 1)
	return rows[0]
}

// paid waits until a payout is completed, and finds it on the chain as its row says.
func (b *business) paid(tx chainTransaction) chainTransaction {
	b.Helper()
	tx = b.becomes(tx, "COMPLETED")
	b.equal("transfers in the block of the payout", slices.DeleteFunc(b.chain.TransfersIn(tx.BlockNumber, b.hot), func(t gethtest.Transfer) bool { return t.To != tx.To }),
		[]gethtest.Transfer{{From: b.hot, To: tx.To, Amount: tx.Amount.String(), Hash: tx.TxHash, Block: tx.BlockNumber}})
	b.owe(tx.To, tx.Amount.String())
	return tx
}

func (b *business) owe(to, amount string) { b.owed = append(b.owed, to+" "+amount) }

// audit broadcasts again all that was ever signed, as any node could. Then exactly
// what is owed has left the hot wallet, nothing is open, and books and chain agree.
func (b *business) audit() {
	b.Helper()
	b.await("the books agree with the chain", func() bool {
		s := b.status()
		return s.HotWallet.Balance.String() == b.chain.Balance(b.hot) && s.HotWallet.Held == "0" && s.Open["PENDING"]+s.Open["WAITING_APPROVAL"] == 0
	})
	for _, signed := range b.rpc.Signed() {
		b.await("the nonce of "+signed+" is used", func() bool {
			refusal := b.chain.Try(gethtest.Broadcast, signed).Error
			return refusal != nil && strings.Contains(refusal.Message, "nonce too low")
		})
	}
	var left []string
	for _, transfer := range b.chain.TransfersFrom(b.hot) {
		left = append(left, transfer.To+" "+transfer.Amount)
	}
	slices.Sort(left)
	slices.Sort(b.owed)
	b.equal("what has left the hot wallet", left, b.owed)
	b.equal("paused", b.settings().Paused, false)
}

// endure inflicts a fault round after round, and audits the end.
func (b *business) endure(few, stated int, inflict func(b *business, round int)) {
	done, count := 0, rounds(few, stated)
	report(b.T, &done, count)
	for ; done < count; done++ {
		inflict(b, done)
	}
	b.audit()
}
