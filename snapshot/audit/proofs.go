package audit

import (
	"fmt"
	"strings"
	"time"

	"coffer/ledgerchain"
)

// receiptCheck is what the checks of one receipt hand on to each other.
type receiptCheck struct {
	ledgerchain.Receipt
	entry ledgerchain.Entry
	tree  ledgerchain.Checkpoint
}

// VerifyReceipt checks a .tlog-proof file, with or without the content of its entry.
func VerifyReceipt(policy *Policy, path string) *Report {
	var r Report
	var c receiptCheck
	r.run([]step{
		{"receipt", func() (string, *Finding) { return "well-formed", readProof(path, "a receipt", c.parse) }},
		{"checkpoint", func() (_ string, wrong *Finding) {
			c.tree, wrong = policy.accept(&r, path, c.Checkpoint)
			return r.signers(), wrong
		}},
		{"inclusion", c.checkInclusion}, {"content", c.checkContent},
	})
	if r.OK {
		r.Entry = c.proven()
	}
	return &r
}

func (c *receiptCheck) proven() *Proven {
	return &Proven{
		ID: ledgerchain.EntryID(c.Index, ledgerchain.Leaf(c.Entry)), Index: c.Index, Kind: c.entry.Kind,
		Time: time.UnixMicro(c.entry.Time).UTC().Format(time.RFC3339Nano), Payload: ledgerchain.Row{Opening: c.Opening}.Payload(),
	}
}

func (c *receiptCheck) parse(text []byte) (err error) {
	c.Receipt, err = ledgerchain.ParseReceipt(text)
	if err != nil {
		return err
	}
	c.entry, err = ledgerchain.ParseEntry(c.Entry)
	return err
}

func (c *receiptCheck) checkInclusion() (string, *Finding) {
	if err := ledgerchain.CheckInclusion(c.Proof, c.tree.Size, c.tree.Root, c.Index, ledgerchain.Leaf(c.Entry)); err != nil {
		return "", found(ExitTree, "not_included", "a proof that the entry is in the signed history of "+describeTree(c.tree.Size, c.tree.Root), err).at(c.Index)
	}
	if c.entry.Index != c.Index {
		return "", found(ExitChain, string(ledgerchain.SequenceGap), c.Index, c.entry.Index).at(c.Index)
	}
	return fmt.Sprintf("entry %d of %d", c.Index, c.tree.Size), nil
}

func (c *receiptCheck) checkContent() (string, *Finding) {
	row := ledgerchain.Row{Opening: c.Opening}
	if row.Erased() {
		return "content not shown", notMade
	}
	if commit := ledgerchain.Commitment(row.Blind(), row.Payload()); commit != c.entry.Commit {
		return "", found(ExitChain, string(ledgerchain.CommitmentMismatch), c.entry.Commit, commit).at(c.Index)
	}
	if err := ledgerchain.CheckCanonical(row.Payload()); err != nil {
		return "", found(ExitChain, string(ledgerchain.PayloadNotCanonical), "canonical JSON", err).at(c.Index)
	}
	return "matches its commitment", nil
}

// VerifyConsistency checks by a file of base64 lines that one checkpoint extends another.
// Only the newer one needs the quorum, since it covers the older.
func VerifyConsistency(policy *Policy, olderPath, newerPath, proofPath string) *Report {
	var r Report
	var older, newer ledgerchain.Checkpoint
	return r.run([]step{
		{"old", func() (_ string, wrong *Finding) {
			older, wrong = policy.readEarlier(olderPath)
			return "signed by " + older.Origin, wrong
		}},
		{"new", func() (string, *Finding) {
			signed, wrong := readGiven(newerPath)
			if wrong == nil {
				newer, wrong = policy.accept(&r, newerPath, signed)
			}
			return r.signers(), wrong
		}},
		{"consistency", func() (string, *Finding) {
			return fmt.Sprintf("%d entries begin with the %d before", newer.Size, older.Size), checkExtends(older, newer, proofPath)
		}},
	})
}

func checkExtends(older, newer ledgerchain.Checkpoint, proofPath string) *Finding {
	if older.Size > newer.Size {
		return rollback(older.Size, newer.Size).advise(adviceOnOrder)
	}
	text, wrong := readGiven(proofPath)
	if wrong != nil {
		return wrong
	}
	var proof []ledgerchain.Hash
	for line := range strings.Lines(string(text)) {
		hash, ok := decodeHash(strings.TrimSuffix(line, "\n"))
		if !ok {
			return damaged(proofPath, fmt.Sprintf("no hash in line %d", len(proof)+1))
		}
		proof = append(proof, hash)
	}
	if err := ledgerchain.CheckConsistency(proof, newer.Size, newer.Root, older.Size, older.Root); err != nil {
		return found(ExitPin, "fork", "a proof that the history continues from "+describeTree(older.Size, older.Root), err)
	}
	return nil
}
