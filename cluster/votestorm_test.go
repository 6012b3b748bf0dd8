package cluster

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"testing"

	"coffer/node/tools/testenv"
)

// heals runs a group through so many heals and returns its violations.
func heals(t *testing.T, seed uint64, count int, stock bool) []string {
	s := newElectionStorm(t, seed, stock)
	s.committed()
	for i := range count {
		s.cutAndHeal()
		if i%10 == 9 || i == count-1 {
			s.check()
		}
	}
	terms := s.term()
	if !stock { // see TestT10StockHeartbeats
		s.end()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if terms < uint64(count) {
		t.Errorf("seed %d: %d heals but only %d terms", seed, count, terms)
	}
	t.Logf("seed %d: %d heals, %d terms, %d led, %d writes acknowledged, %d violations", seed, count, terms, len(s.leaders), len(s.acked), len(s.faults))
	return s.faults
}

// stormSize returns how many groups run beside each other, and the heals of each.
func stormSize() (groups, each int) {
	if os.Getenv("FAULTS") != "" {
		return 5, 200
	}
	return 4, 5
}

func TestT10VoteStorms(t *testing.T) {
	t.Parallel()
	groups, each := stormSize()
	firstSeed := testenv.Seed(t)
	for i := range groups {
		seed := firstSeed + uint64(i)
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			for _, fault := range heals(t, seed, each, false) {
				t.Errorf("seed %d: %s", seed, fault)
			}
		})
	}
}

// stockSeed makes the test below run, in a process of its own: what stock raft does may be a panic.
const stockSeed = "COFFER_TEST_STOCK_SEED"

func TestT10StockHeartbeats(t *testing.T) {
	if text := os.Getenv(stockSeed); text != "" {
		seed, err := strconv.ParseUint(text, 10, 64)
		must(t, err)
		_, each := stormSize()
		for _, fault := range heals(t, seed, each, true) {
			t.Logf("stock: %s", fault)
		}
		// Stock raft can be left with replication goroutines that nothing stops, and its Shutdown then waits for ever.
		os.Exit(0)
	}
	if os.Getenv("FAULTS") == "" {
		t.Skip("the comparison with the stock transport takes long: run it with make faults")
	}
	t.Parallel()
	seed := testenv.Seed(t)
	command := exec.Command(os.Args[0], "-test.run=^TestT10StockHeartbeats$", "-test.v", "-test.timeout=30m")
	command.Env = append(os.Environ(), fmt.Sprintf("%s=%d", stockSeed, seed))
	said, err := command.CombinedOutput()
	t.Logf("stock, seed %d: %v\n%s", seed, err, said)
}
