package audit

import (
	"strings"
	"testing"

	"github.com/transparency-dev/formats/witness"

	"coffer/ledgerchain"
)

func TestQuorumsAreThoseOfAStockVerifier(t *testing.T) {
	names, text := strings.Fields("x1 x2 x3 y1 y2"), logLines+" # two of x and one of y\n\n"
	for _, name := range names {
		text += witnessLine(name)
	}
	text += "group x 2 x1 x2 x3\ngroup y\tany y1 y2\ngroup both all x y\nquorum both\n"
	ours, theirs, accepted := must(ParsePolicy([]byte(text))), must(witness.ParsePolicy([]byte(text))), 0
	for subset := range 1 << len(names) {
		h := newHistory(1)
		for i, name := range names {
			if subset>>i&1 == 1 {
				h.witnesses = append(h.witnesses, name, name) // the second line is no second vote
			}
		}
		signed := h.export(1).Signed
		_, wrong := ours.accept(new(Report), checkpointFile, signed)
		if wrong == nil {
			accepted++
		}
		if theirs.Satisfied(signed) != (wrong == nil) {
			t.Errorf("%v: they disagree with %v", h.witnesses, wrong)
		}
	}
	if accepted != 4*3 {
		t.Errorf("%d sets of witnesses are accepted, want 12", accepted)
	}
}

func TestADoubtfulPolicyIsRefused(t *testing.T) {
	for lines, words := range map[string]string{
		"":                        `one "quorum" line`,
		"quorum w2":               "not defined",
		"quorum w1\nquorum none":  `second "quorum" line`,
		"quorum w1\r":             "control character",
		"qourum w1":               `the line must be "log KEY"`,
		"group g 0 w1":            "threshold",
		"group g 2 w1":            "threshold",
		"group g 2 w1 w1":         "already a member",
		"group g any none":        "not defined",
		"group none any w1":       "is taken",
		"log key":                 `the key in this "log" line`,
		logLine(ledgerID):         `"log" line has the same key`,
		"witness " + logLine("w"): "not the public key of a witness",
		"witness w2 " + ledgerchain.CosignatureVerifierKey("w2", publicOf("w1")): `"witness" line has the same key`,
	} {
		_, refusal := ReadPolicy(fileWith(t, []byte(logLines+witnessLine("w1")+lines)))
		if refusal == nil {
			t.Fatalf("%q is accepted", lines)
		}
		expect(t, refusal, ExitSignature, words)
	}
}
