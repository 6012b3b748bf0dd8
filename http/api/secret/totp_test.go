package secret

import (
	"testing"
	"time"
)

// The vectors of RFC 6238, appendix B, for SHA-1; of their eight digits an app shows
// the last six.
func TestAppCodesAreThoseOfTheStandard(t *testing.T) {
	secret := appSecrets.EncodeToString([]byte("12345678901234567890"))
	for seconds, want := range map[int64]string{
		59: "94287082", 1111111109: "07081804", 1111111111: "14050471", 1234567890: "89005924", 2000000000: "69279037", 20000000000: "65353130",
	} {
		at := time.Unix(seconds, 0)
		got, err := AppCode(secret, at)
		if err != nil || got != want[2:] {
			t.Errorf("at %d: %s %v, want %s", seconds, got, err, want[2:])
		}
		for drift, fits := range map[time.Duration]bool{-2: false, -1: true, 0: true, 1: true, 2: false} {
			step, ok := AppStep(secret, got, at.Add(drift*codeSeconds*time.Second))
			if ok != fits || ok && step != uint64(seconds)/codeSeconds {
				t.Errorf("%d steps from %d: step %d, %v", drift, seconds, step, ok)
			}
		}
	}
	for _, code := range []string{"", "94287082", "287082 ", "28708"} {
		if _, ok := AppStep(secret, code, time.Unix(59, 0)); ok {
			t.Errorf("%q is taken", code)
		}
	}
	if _, ok := AppStep("not base32", "287082", time.Unix(59, 0)); ok {
		t.Error("a secret that is none has codes")
	}
	if one, two := NewAppSecret(), NewAppSecret(); one == two || len(one) != 32 {
		t.Errorf("secrets are %s and %s", one, two)
	}
}
