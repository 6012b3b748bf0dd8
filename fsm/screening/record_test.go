package screening_test

import (
	"fmt"
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/ledgerchain"
	"coffer/store"
)

// evidence names the entries that say how a subject stood at a height.
func (o *office) evidence(subject screening.Ref, height uint64) (events []string) {
	o.Read(func(v *store.View) {
		for _, at := range screening.Evidence(v, subject, height) {
			entry := ledger.FactAt(v, at-1)
			events = append(events, fmt.Sprint(entry.PrivateText("event"), " ", entry.PrivateText("result"), entry.PrivateText("verdict"), entry.PrivateText("list")))
		}
	})
	return events
}

func TestEvidenceIsWhatWasKnownBeforeAPayment(t *testing.T) {
	o := start(t)
	pays := func() uint64 {
		o.Equal(o.annPays(), true)
		return chainSize(o.Bank)
	}
	unscreened := pays()
	finishRound(o.Bank)
	afterRound := pays()
	bank.By(o.Bank, bank.Root, screening.Switch, o.NextVersion("second", screening.Stop))
	o.Stop(o.annsRef())
	o.Decide(o.annsRef().ID, screening.FalseAlarm)
	afterCase := pays()
	bank.By(o.Bank, bank.Root, screening.Switch, o.NextVersion("third", screening.Stop))
	finishRound(o.Bank)
	afterBoth := pays()

	o.Equal(o.evidence(o.annsRef(), unscreened), []string(nil))
	o.Equal(o.evidence(o.annsRef(), afterRound), []string{"round ", "import own"})
	o.Equal(o.evidence(o.annsRef(), afterCase), []string{"decision clear", "check hit", "import second"})
	o.Equal(o.evidence(o.annsRef(), afterBoth), []string{"decision clear", "check hit", "import second", "round ", "import third"})
	o.Equal(o.evidence(screening.Ref{ID: "po_0", Kind: screening.Payout}, afterBoth), []string(nil))
}

func TestARoundIsNoEvidenceForWhoCameAfterIt(t *testing.T) {
	o := start(t)
	finishRound(o.Bank)
	o.Advance(store.Minute)
	late := bank.CustomerRef(o.Register("late@example.org"))
	o.Equal(o.evidence(late, chainSize(o.Bank)+1), []string(nil))
	o.PassChecks()
	finishRound(o.Bank)
	o.Equal(o.evidence(late, chainSize(o.Bank)+1), []string{"check clear", "import own", "round ", "import own"})
}

func TestThePublicSideOfTheChainTellsNoHitFromAnImport(t *testing.T) {
	o := start(t)
	imported := chainSize(o.Bank)
	o.Check(bank.CustomerRef(o.bob))
	o.Stop(o.annsRef())
	o.Decide(o.annsRef().ID, screening.Block)
	finishRound(o.Bank)
	o.Equal(chainSize(o.Bank), imported+4)
	o.Read(func(v *store.View) {
		first := ledger.FactAt(v, imported-1)
		for index := imported; index < ledger.Size(v); index++ {
			entry := ledger.FactAt(v, index)
			o.Equal([]string{entry.Module, entry.Kind, string(entry.Meta)}, []string{first.Module, ledgerchain.KindScreening, string(first.Meta)})
		}
	})
}

func TestEvidenceHasEveryDecision(t *testing.T) {
	o := start(t)
	for range 101 {
		o.Stop(o.annsRef())
		o.Decide(o.annsRef().ID, screening.FalseAlarm)
	}
	o.Equal(o.annPays(), true)
	const checkAndImport = 2
	o.Equal(len(o.evidence(o.annsRef(), chainSize(o.Bank))), 101+checkAndImport)
}
