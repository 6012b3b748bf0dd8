package testenv

import (
	"fmt"
	"math"
	"strings"
	"testing"
)

// recorder keeps what a test would have printed.
type recorder struct {
	testing.TB
	logged, fatal string
}

func (r *recorder) Logf(format string, values ...any) { r.logged += fmt.Sprintf(format, values...) }

func (r *recorder) Fatal(values ...any) { r.fatal += fmt.Sprint(values...) }

func TestTheVariableSetsTheSeed(t *testing.T) {
	for _, want := range []uint64{0, 7, math.MaxUint64} {
		t.Setenv("SEED", fmt.Sprint(want))
		for _, got := range []uint64{Seed(t), SeedOr(t, 0)} {
			if got != want {
				t.Errorf("the seed is %d, want %d", got, want)
			}
		}
	}
}

func TestWithoutTheVariableASeedIsDrawnAndLogged(t *testing.T) {
	t.Setenv("SEED", "")
	r := &recorder{TB: t}
	seed := Seed(r)
	if r.logged != fmt.Sprint("SEED=", seed) {
		t.Errorf("seed %d is logged as %q", seed, r.logged)
	}
	if Seed(t) == seed {
		t.Errorf("seed %d is drawn twice", seed)
	}
}

func TestAFlagWinsOverTheVariable(t *testing.T) {
	t.Setenv("SEED", "7")
	r := &recorder{TB: t}
	seed := SeedOr(r, 8)
	if seed != 8 || r.logged != "SEED=8" {
		t.Errorf("the seed is %d, and is logged as %q", seed, r.logged)
	}
}

func TestAMalformedSeedFailsTheTest(t *testing.T) {
	for _, text := range []string{"-1", "0x10", "38a5aa41", " 1", "18446744073709551616"} {
		t.Setenv("SEED", text)
		r := &recorder{TB: t}
		Seed(r)
		if !strings.Contains(r.fatal, "is not a decimal number") {
			t.Errorf("%q fails with %q", text, r.fatal)
		}
	}
}
