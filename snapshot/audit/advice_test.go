package audit

import (
	"strings"
	"testing"

	"coffer/ledgerchain"
)

func TestTheWrongCommandNamesTheRightOne(t *testing.T) {
	receipt := fileWith(t, newHistory(5).receipt(2).Append(nil))
	expect(t, VerifyBalance(policy, receipt), ExitDamaged, "Check it with coffer verify receipt.\nNOT JUDGED")
	expect(t, VerifyReceipt(policy, fileWith(t, soundProof())), ExitDamaged, "Check it with coffer verify balance.\nNOT JUDGED")
	expect(t, VerifyBalance(policy, receipt), ExitDamaged, receipt+": expected the proof of a balance, found something else")
	expect(t, VerifyReceipt(policy, fileWith(t, nil)), ExitDamaged, "This file is empty")
	expect(t, VerifyReceipt(policy, t.TempDir()), ExitUsage, "coffer verify snapshot.\nNOT JUDGED")
	expect(t, VerifyReceipt(policy, fileWith(t, []byte("{}"))), ExitDamaged, "as a receipt does\nREFUSED")
	mailed := strings.ReplaceAll(string(newHistory(5).receipt(2).Append(nil)), "\n", "\r\n")
	expect(t, VerifyReceipt(policy, fileWith(t, []byte(mailed))), ExitDamaged, "CRLF")

	if advice := VerifyReceipt(policy, fileWith(t, []byte("{}"))).Finding.Advice; advice != "" {
		t.Errorf("a damaged file gets the advice %q", advice)
	}
}

func TestAnOldPolicyIsNamedAsACauseAndTheFileStaysRefused(t *testing.T) {
	const afterRestore = "Your policy has no key for the origin " + ledgerID + "/e3."
	rotated := "log " + ledgerchain.VerifierKey(ledgerID, publicOf("a former key")) + "\nquorum none\n"
	for _, c := range []struct{ name, origin, policy, advice string }{
		{"after a restore", ledgerID + "/e3", logLine(ledgerID) + "quorum none\n", afterRestore},
		{"after a second restore", ledgerID + "/e3", logLine(ledgerID+"/e2") + "quorum none\n", afterRestore},
		{"after a second restore of one backup", ledgerID + "/e2-000000000000", logLine(taggedOrigin) + "quorum none\n", "Your policy has no key for the origin " + ledgerID + "/e2-000000000000."},
		{"after a restore that a witness follows", ledgerID + "/e3", policyText, afterRestore},
		{"after a rotation", ledgerID, rotated, "Your policy has another key for " + ledgerID + ". After a key rotation, older files, including your pin file from the last audit, need the old key"},
		{"a stranger's signature has no honest cause", "stranger.example", policyText, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := newHistory(5)
			receipt := h.receipt(2)
			h.origin = c.origin
			receipt.Checkpoint = h.files()[checkpointFile].Data
			report := VerifyReceipt(must(ParsePolicy([]byte(c.policy))), fileWith(t, receipt.Append(nil)))
			expect(t, report, ExitSignature, "REFUSED")
			advice := report.Finding.Advice
			if !strings.HasPrefix(advice, c.advice) || (advice == "") != (c.advice == "") {
				t.Errorf("the advice is %q, want %q", advice, c.advice)
			}
		})
	}
}

func TestAFileOfAnotherCompanyIsRefusedWithTheNameThatItClaims(t *testing.T) {
	h := newHistory(5)
	h.witnesses = nil
	receipt := h.receipt(2)
	h.origin = "stranger.example"
	receipt.Checkpoint = h.files()[checkpointFile].Data
	expect(t, VerifyReceipt(policy, fileWith(t, receipt.Append(nil))), ExitSignature, `only signatures by keys that the policy lacks, under the names "stranger.example"`)
}

func TestAChangedEntryIsRefusedInWordsThatNeedNoHashes(t *testing.T) {
	receipt := newHistory(5).receipt(2)
	receipt.Opening[31]++
	expect(t, VerifyReceipt(policy, fileWith(t, receipt.Append(nil))), ExitChain, "is not what the company has signed")
}

func TestARefusedSnapshotIsExplainedInPlainWords(t *testing.T) {
	pin := fileWith(t, newHistory(5).export(5).Signed)
	fork := newHistory(4).append("note", "{}")
	withoutManifest := newHistory(5).files()
	delete(withoutManifest, manifestFile)
	expect(t, verify(t, Snapshot{Dir: newHistory(4).files(), Pin: pin}), ExitPin, "these files are older, or entries were removed.\nREFUSED")
	expect(t, verify(t, Snapshot{Dir: fork.files(), Pin: pin}), ExitPin, "Keep all files as evidence.\nREFUSED")
	expect(t, verify(t, Snapshot{Dir: fork.files(), Pin: fileWith(t, nil)}), ExitSignature, "This file is empty.")
	expect(t, verify(t, Snapshot{Dir: withoutManifest}), ExitUsage, "A file is missing.")
}

func TestThePinOfAnotherInstallationIsNamed(t *testing.T) {
	other := newHistory(9)
	other.origin = "other.example"
	both := must(ParsePolicy([]byte(logLine(other.origin) + policyText)))
	report := Snapshot{Dir: newHistory(5).files(), Policy: both, Pin: fileWith(t, other.export(9).Signed)}.Verify(t.Context())
	expect(t, report, ExitPin, "Your pin file, which records your last audit, belongs to the installation other.example, and this snapshot belongs to "+ledgerID+".")
}

func TestAPolicyAndAPinThatWereSavedOnWindowsAreRead(t *testing.T) {
	onWindows := func(text string) string { return fileWith(t, []byte("\ufeff"+strings.ReplaceAll(text, "\n", "\r\n"))) }
	saved, refusal := ReadPolicy(onWindows(policyText))
	if saved == nil {
		t.Fatal(refusal.Finding)
	}
	pin := onWindows(string(newHistory(5).export(3).Signed))
	expect(t, Snapshot{Dir: newHistory(5).files(), Policy: saved, Pin: pin}.Verify(t.Context()), ExitOK, "moved from 3 to 5")
}

func TestAMissingCosignatureIsRefusedWithTheWayToGetIt(t *testing.T) {
	h := newHistory(5)
	h.witnesses = nil
	report := VerifyReceipt(policy, fileWith(t, h.receipt(2).Append(nil)))
	expect(t, report, ExitSignature, "no_quorum")
	if !strings.Contains(report.Finding.Advice, "?witnesses=") {
		t.Errorf("the advice is %q", report.Finding.Advice)
	}
}
