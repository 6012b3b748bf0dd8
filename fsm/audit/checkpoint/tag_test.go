package checkpoint

import (
	"strings"
	"testing"

	"coffer/ledgerchain"
)

func TestTheTagIsCutToKeepALongOriginValid(t *testing.T) {
	for length, want := range map[int]string{184: "0123456789ab", 185: "0123456789a", 195: "0", 196: "", 197: ""} {
		s := Signer{LedgerID: strings.Repeat("x", length), Epoch: 2}
		s.Tag = s.fitTag("0123456789ab")
		if err := ledgerchain.CheckLedgerID(s.Origin()); s.Tag != want || err != nil {
			t.Errorf("an id of %d bytes gets the tag %q, want %q: %v", length, s.Tag, want, err)
		}
	}
}
