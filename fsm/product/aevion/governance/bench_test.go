package governance_test

import (
	"slices"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/governance"
	"coffer/fsm/wallet"
	"coffer/store"
)

// BenchmarkTally counts a million ballots with ten options each, as the leader does before
// it decides. Meanwhile transfers are applied one by one: how long the slowest of a hundred
// takes is to stay below 20 ms.
func BenchmarkTally(b *testing.B) {
	m := bank.New(b, fsmtest.Options{Unchecked: true}, governance.StuffingModule())
	p := opened(m, governance.Suggest{Mode: governance.Ranked, Wording: governance.Wording{Options: governance.Names(10)}})
	for range 500 {
		fsmtest.Must(m.Machine, governance.Stuff, governance.Stuffing{Proposal: p.ID, Count: 2000})
	}
	m.Reopen(true)
	m.Register("bob@example.org")
	to := m.Open("KZT", "", 0)
	m.Register("ann@example.org")
	from := m.Open("KZT", "", 1_000_000)
	var took []time.Duration
	for b.Loop() {
		counted := make(chan int64)
		go m.Read(func(v *store.View) { counted <- governance.TallyOf(v, &p).Poll.Ballots })
		for done := false; !done; {
			began := time.Now()
			fsmtest.Must(m.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 1, Booking: bank.Transfers})
			took = append(took, time.Since(began))
			select {
			case ballots := <-counted:
				if done = true; ballots != 1_000_000 {
					b.Fatal(ballots, "ballots")
				}
			default:
			}
		}
	}
	slices.Sort(took)
	b.ReportMetric(took[len(took)*99/100].Seconds()*1000, "p99-ms/transfer")
}

// BenchmarkVote applies votes, 50 to an entry. BenchmarkTransfer of fsm/wallet says what
// transfers cost.
func BenchmarkVote(b *testing.B) {
	m := bank.New(b, fsmtest.Options{Unchecked: true})
	voters := citizens(m, 50)
	votes := 0
	for b.Loop() {
		b.StopTimer()
		id := opened(m, governance.Suggest{Mode: governance.YesNo}).ID
		var entry []fsm.Request
		for _, u := range voters {
			m.As(u)
			entry = append(entry, fsmtest.Request(m.Machine, governance.CastVote, governance.Vote{Proposal: id, Choice: "yes"}))
		}
		b.StartTimer()
		m.Apply(entry...)
		votes += len(entry)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(votes), "ns/vote")
}
