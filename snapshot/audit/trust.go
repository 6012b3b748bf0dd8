package audit

import (
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
)

// open returns a note with the signatures of the policy's keys. One that is wrong refuses it.
func (p *Policy) open(file string, signed []byte) (*note.Note, *Finding) {
	opened, err := note.Open(signed, note.VerifierList(slices.Concat(p.logs, p.witnesses)...))
	if err != nil {
		unknown := unknownSigners(err)
		wrong := found(ExitSignature, "bad_signature", "a signature by a key of the policy", err)
		if len(unknown) > 0 {
			wrong.Found = "only signatures by keys that the policy lacks, under the names " + namesOfSigners(unknown)
			wrong.Meaning = meaningOfUnknownKeys
		}
		return nil, wrong.in(file).advise(p.adviceOnPolicy(unknown))
	}
	for _, signature := range opened.Sigs {
		if _, err := base64.StdEncoding.Strict().DecodeString(signature.Base64); err != nil {
			return nil, found(ExitSignature, "bad_signature", "canonical base64", err).in(file)
		}
	}
	return opened, nil
}

// requireSigner refuses a note that no log of this name has signed.
func (p *Policy) requireSigner(file string, opened *note.Note, name string) *Finding {
	if slices.ContainsFunc(p.logs, func(log note.Verifier) bool { return log.Name() == name && signedBy(opened, log) }) {
		return nil
	}
	advice := p.adviceOnPolicy(opened.UnverifiedSigs)
	return found(ExitSignature, "wrong_signer", "a signature of "+name, "none by a key of the policy").in(file).advise(advice)
}

func signedBy(opened *note.Note, key note.Verifier) bool {
	return slices.ContainsFunc(opened.Sigs, func(s note.Signature) bool { return s.Name == key.Name() && s.Hash == key.KeyHash() })
}

// openCheckpoint asks for the log's signature only, which is enough to hold a checkpoint against the log.
func (p *Policy) openCheckpoint(file string, signed []byte) (c ledgerchain.SignedCheckpoint, wrong *Finding) {
	if c.Note, wrong = p.open(file, signed); wrong != nil {
		return c, wrong
	}
	var err error
	if c.Checkpoint, err = ledgerchain.ParseCheckpoint(c.Note.Text); err != nil {
		return c, damaged(file, err)
	}
	if ledgerID, ok := strings.CutSuffix(c.Origin, snapshotKeySuffix); ok &&
		slices.ContainsFunc(p.logs, func(log note.Verifier) bool { return isOriginOf(ledgerID, log.Name()) }) {
		return c, found(ExitSignature, "wrong_signer", "a signature by the key for checkpoints", "one by the key for snapshot manifests").in(file)
	}
	return c, p.requireSigner(file, c.Note, c.Origin)
}

// accept asks for the quorum too, and puts the checkpoint into the report.
func (p *Policy) accept(r *Report, file string, signed []byte) (ledgerchain.Checkpoint, *Finding) {
	c, wrong := p.openCheckpoint(file, signed)
	if wrong != nil {
		return c.Checkpoint, wrong
	}
	var met bool
	r.Origin, r.Entries, r.Root = c.Origin, c.Size, c.Root.String()
	r.TestRestore = isTestOrigin(c.Origin)
	if r.Witnesses, met = p.cosigners(c.Note); !met {
		return c.Checkpoint, found(ExitSignature, "no_quorum", "cosignatures that meet the quorum "+p.quorum, r.signers()).in(file).advise(adviceOnQuorum)
	}
	return c.Checkpoint, nil
}

// Accept returns a checkpoint of a ledger if its signatures meet the policy, and says in words whose they are.
func (p *Policy) Accept(ledgerID string, signed []byte) (c ledgerchain.Checkpoint, signers string, err error) {
	var r Report
	c, wrong := p.accept(&r, checkpointFile, signed)
	if wrong == nil && !isOriginOf(ledgerID, c.Origin) {
		wrong = found(ExitSignature, "wrong_origin", ledgerID, c.Origin)
	}
	if wrong != nil {
		wrong.File = "" // The checkpoint is a row here.
		return c, "", errors.New(wrong.String())
	}
	return c, r.signers(), nil
}

// cosigners names the witnesses who have signed, and tells whether they make the quorum.
func (p *Policy) cosigners(opened *note.Note) (names []string, met bool) {
	votes := map[string]int{noQuorum: 1}
	for _, v := range p.voters {
		sum := 0
		for _, member := range v.members {
			sum += votes[member]
		}
		switch {
		case v.witness == nil && sum >= v.threshold:
			votes[v.name] = 1
		case v.witness != nil && signedBy(opened, v.witness):
			votes[v.name] = 1
			names = append(names, v.name)
		}
	}
	return names, votes[p.quorum] == 1
}
