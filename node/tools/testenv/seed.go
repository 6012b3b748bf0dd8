// Package testenv reads the environment variables that steer the tests of all packages, reserves their ports,
// and keeps parallel tests from closing each other's HTTP connections.
// It imports only the standard library, so that any test can use it.
package testenv

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
)

// Seed returns the seed of a random test, which is the variable SEED or else a random number.
// It logs "SEED=n", so that a failure says how to repeat it. A test that needs several seeds
// counts up from this one, because all calls return the same number while SEED is set.
func Seed(t testing.TB) uint64 {
	t.Helper()
	seed, err := parseSeed(os.Getenv("SEED"))
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("SEED=%d", seed)
	return seed
}

// SeedOr is Seed for a test that also has a flag for its seed. The flag wins unless it is zero.
func SeedOr(t testing.TB, flag uint64) uint64 {
	t.Helper()
	if flag == 0 {
		return Seed(t)
	}
	t.Logf("SEED=%d", flag)
	return flag
}

func parseSeed(text string) (uint64, error) {
	if text == "" {
		return rand.Uint64(), nil
	}
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("SEED=%q is not a decimal number from 0 to 18446744073709551615", text)
	}
	return seed, nil
}
