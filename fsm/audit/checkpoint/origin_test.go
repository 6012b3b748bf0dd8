package checkpoint_test

import (
	"regexp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

func beginOrigin(b *bank.Bank) checkpoint.Signer {
	b.Helper()
	defer b.As(b.Actor)
	b.As(operator)
	return fsmtest.Must(b.Machine, checkpoint.BeginOrigin, checkpoint.Beginning{Keys: bank.AuditKeys(1)})
}

func originInForce(b *bank.Bank) (origin string) {
	b.Read(func(v *store.View) {
		signer, _ := checkpoint.InForce(v)
		origin = signer.Origin()
	})
	return origin
}

func TestTwoRestoresIntoOneEpochSignUnderTwoOrigins(t *testing.T) {
	var origins []string
	for writes := range 2 { // The seeds of a test machine depend only on the index of the entry.
		b := bank.New(t, fsmtest.Options{})
		restore(b)
		for range writes {
			grow(b)
		}
		signer := beginOrigin(b)
		b.Equal(regexp.MustCompile(`^/e2-[0-9a-f]{12}$`).MatchString(strings.TrimPrefix(signer.Origin(), signer.LedgerID)), true)
		origin, _, _ := strings.Cut(string(publish(b, 1).Note), "\n")
		origins = append(origins, origin)
	}
	if origins[0] == origins[1] {
		t.Errorf("both sign as %s", origins[0])
	}
}

func TestAPlannedMoveAndNewKeysKeepTheOrigin(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	restore(b)
	origin := beginOrigin(b).Origin()
	b.Equal(ask(b, leader, fsm.BeginEpoch, fsm.EpochReason{Epoch: 3, Complete: true}), nil)
	b.Equal(ask(b, operator, checkpoint.RotateKeys, bank.AuditKeys(2)), nil)
	publish(b, 2)
	b.Equal(originInForce(b), origin)
}

func TestAnOriginOfVersion6StaysWithoutATag(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	restore(b)
	signer := beginOrigin(b)
	b.Equal(signer.Origin(), signer.LedgerID+"/e2")
	b.FinalizeUpgrade()
	b.Equal(ask(b, operator, checkpoint.RotateKeys, bank.AuditKeys(2)), nil)
	publish(b, 2)
	b.Equal(originInForce(b), signer.LedgerID+"/e2")
}
