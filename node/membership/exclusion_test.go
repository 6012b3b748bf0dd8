package membership

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"coffer/cluster"
	"coffer/ledgerchain"
)

func TestOnlyAProvenRecoveryStopsANode(t *testing.T) {
	node := func(id, salt string, epoch uint32) *ExclusionWatch {
		key, err := ledgerchain.NewSalt([]byte(strings.Repeat(salt, 32)))
		if err != nil {
			t.Fatal(err)
		}
		return &ExclusionWatch{NodeID: id, Salt: key, Epoch: func() uint32 { return epoch }, Logger: slog.New(slog.DiscardHandler)}
	}
	for name, c := range map[string]struct {
		prover          *ExclusionWatch
		isMember, stops bool
	}{
		"a survivor":                          {prover: node("c", "s", 3), stops: true},
		"a certificate without the salt":      {prover: node("c", "x", 3)},
		"the proof of another node":           {prover: node("b", "s", 3)},
		"a member that has removed it":        {prover: node("c", "s", 2)},
		"a lost node":                         {prover: node("c", "s", 1)},
		"the cluster that it has just joined": {prover: node("c", "s", 3), isMember: true},
	} {
		told := cluster.MembershipReport{IsMember: c.isMember, IsRemoved: !c.isMember}
		told.Epoch, told.Proof = c.prover.ProveEpoch()
		a := node("a", "s", 2)
		a.Silent = func() []cluster.Member { return []cluster.Member{{ID: "c", Voter: true}} }
		a.Ask = func(context.Context, cluster.Member) (cluster.MembershipReport, error) { return told, nil }
		a.Look(t.Context())
		if (a.Survivor() == "c") != c.stops {
			t.Errorf("%s stops the node: want %v", name, c.stops)
		}
	}
}
