package audit

import (
	"path/filepath"
	"strings"
	"testing"
)

const taggedOrigin = ledgerID + "/e2-3f9a1c07b2de"

func TestALedgerHasOriginsWithAndWithoutATag(t *testing.T) {
	for suffix, want := range map[string]bool{
		"": true, "/e2": true, "/e10": true, "/e2-3f9a1c07b2de": true, "/e31-0": true, "/e2-test3f9a1c07b2de": true, "/e2-te": true, "/e2-testing": false,
		"2": false, "/e": false, "/e1": false, "/e02": false, "/e1-3f9a1c07b2de": false, "/e2-": false, "/e2-3F9A": false,
		"/e2-3f9a1c07b2de0": false, "/e2/e3": false, "/other/e2": false, "/snapshot": false, "/e2-3f9a1c07b2de\n": false,
	} {
		if got := isOriginOf(ledgerID, ledgerID+suffix); got != want {
			t.Errorf("the suffix %q gives %v, want %v", suffix, got, want)
		}
	}
}

func TestThePinFollowsALedgerToATaggedOriginThatThePolicyNames(t *testing.T) {
	h, pin := newHistory(5), filepath.Join(t.TempDir(), "pin")
	expect(t, verify(t, Snapshot{Dir: h.files(), Pin: pin}), ExitOK, "none yet")
	h.origin = taggedOrigin
	expect(t, verify(t, Snapshot{Dir: h.transfer(1).files(), Pin: pin}), ExitOK, "moved from 5 to")
	h.origin = ledgerID + "/e2-000000000000" // another restore of the same backup, with the same key
	expect(t, verify(t, Snapshot{Dir: h.transfer(1).files(), Pin: pin}), ExitSignature, "REFUSED")
}

func TestTheVerifierNamesATestRestore(t *testing.T) {
	h := newHistory(5)
	h.origin = ledgerID + "/e2-test3f9a1c07b2de"
	expect(t, verify(t, Snapshot{Dir: h.files()}), ExitSignature, adviceOnTest)
	if isTestOrigin(taggedOrigin) || isTestOrigin("bank-test/e2") {
		t.Error("an origin of production is taken for a test")
	}
}

func FuzzOrigin(f *testing.F) {
	f.Add(ledgerID, taggedOrigin)
	f.Add(ledgerID+"/e2", ledgerID+"/e2/e3")
	f.Fuzz(func(t *testing.T, id, origin string) {
		want := origin == id || strings.HasPrefix(origin, id) && ledgerIDOf(origin) == id
		if got := isOriginOf(id, origin); got != want {
			t.Errorf("isOriginOf(%q, %q) is %v", id, origin, got)
		}
	})
}
