//go:build linux

package rig

import (
	"flag"
	"log"
	"math/rand/v2"
	"os"
	"testing"

	"coffer/node/tools/testenv"
)

// clustersAtOnce is how many run side by side: they wait more than they work.
const clustersAtOnce = "4"

func TestMain(m *testing.M) {
	if err := flag.Set("test.parallel", clustersAtOnce); err != nil {
		panic(err)
	}
	if err := testenv.Faults.Check(); err != nil {
		log.Fatal(err)
	}
	code := m.Run()
	Clean()
	os.Exit(code)
}

// needsTime skips what takes long and is no part of the short run.
func needsTime(t *testing.T) {
	t.Helper()
	if !atLength {
		t.Skip("takes long: run it with make faults")
	}
}

// rounds is how often a fault is tried: a few times as a test, the stated count
// with FAULTS, another one with COUNT.
func rounds(few, stated int) int {
	if atLength {
		few = stated
	}
	return wish("COUNT", few)
}

// maxExtraRounds is how often a fault is repeated beyond its count while it has not met what it aims at.
const maxExtraRounds = 50

// newSeed seeds a test; every failure and every report prints it.
func newSeed(t testing.TB) (uint64, *rand.Rand) {
	t.Helper()
	seed := testenv.Seed(t)
	return seed, randomOf(seed)
}

func anyOf[T any](random *rand.Rand, all []T) T { return all[random.IntN(len(all))] }
