package ledgerchain

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"

	"golang.org/x/mod/sumdb/note"
)

const (
	receiptHeader = "c2sp.org/tlog-proof@v1"
	maxProof      = 63 // hashes of the longest proof, as C2SP tlog-witness limits it
)

// Receipt proves to its holder that an entry is in the log: C2SP tlog-proof, self-contained.
// Nothing in it may be believed before Verify has accepted it.
type Receipt struct {
	Index      uint64
	Entry      []byte // the bytes of the entry
	Opening    []byte // blind and payload; empty where the content is not shown
	Proof      []Hash // the leaf's sibling first
	Checkpoint []byte // the signed note
}

// Append appends the receipt as text, the content of a .tlog-proof file.
func (r *Receipt) Append(dst []byte) []byte {
	dst = append(dst, receiptHeader+"\nextra "...)
	extra := append(append([]byte(nil), r.Entry...), r.Opening...)
	dst = base64.StdEncoding.AppendEncode(dst, extra)
	dst = append(dst, "\nindex "...)
	dst = strconv.AppendUint(dst, r.Index, 10)
	dst = append(dst, '\n')
	dst = appendHashLines(dst, r.Proof)
	dst = append(dst, '\n')
	return append(dst, r.Checkpoint...)
}

// ParseReceipt reads the text that Append writes and refuses every other. It verifies nothing.
func ParseReceipt(text []byte) (Receipt, error) {
	if bytes.HasPrefix(text, []byte(receiptHeader+"\r\n")) {
		return Receipt{}, errors.New("parse receipt: its lines end with CRLF, probably because a mail program or an editor changed them: convert them to LF")
	}
	rest, ok := bytes.CutPrefix(text, []byte(receiptHeader+"\nextra "))
	if !ok {
		return Receipt{}, errors.New("parse receipt: it does not begin with " + receiptHeader + " and an entry, as a receipt does")
	}
	line, rest, _ := bytes.Cut(rest, []byte("\n"))
	extra, ok := decodeBase64(string(line))
	if !ok {
		return Receipt{}, errors.New(`parse receipt: the line that begins with "extra" is not valid base64`)
	}
	var r Receipt
	var err error
	if r.Entry, r.Opening, err = splitExtra(extra); err != nil {
		return Receipt{}, fmt.Errorf("parse receipt: %w", err)
	}
	line, rest, _ = bytes.Cut(rest, []byte("\n"))
	digits, ok := bytes.CutPrefix(line, []byte("index "))
	if !ok {
		return Receipt{}, errors.New(`parse receipt: the line that begins with "index" is missing`)
	}
	if r.Index, ok = parseDecimal(string(digits)); !ok || r.Index >= MaxSize {
		return Receipt{}, fmt.Errorf("parse receipt: the index %q is not a valid entry number", digits)
	}
	if r.Proof, r.Checkpoint, err = cutHashLines(rest); err != nil {
		return Receipt{}, fmt.Errorf("parse receipt: %w", err)
	}
	return r, nil
}

// splitExtra finds the end of the entry by the length of its kind.
func splitExtra(extra []byte) (entry, opening []byte, err error) {
	if len(extra) < minEntry {
		return nil, nil, errors.New(`the line that begins with "extra" is too short to hold an entry`)
	}
	end := entryFixed + int(extra[kindLengthAt])
	if len(extra) != end && len(extra) <= end+BlindSize || len(extra) > end+maxOpening {
		return nil, nil, errors.New(`the line that begins with "extra" has the wrong length for an entry and its content`)
	}
	return extra[:end], extra[end:], checkEntry(extra[:end])
}

// VerifiedReceipt is what an accepted receipt proves.
type VerifiedReceipt struct {
	Entry      Entry
	Payload    []byte // nil where the content is not shown
	Checkpoint SignedCheckpoint
}

// Verify checks the whole receipt: commitment, leaf, path, and the log's signature on the checkpoint.
// Whether enough witnesses signed is for the caller's policy.
func (r *Receipt) Verify(log note.Verifier, witnesses ...note.Verifier) (VerifiedReceipt, error) {
	entry, err := ParseEntry(r.Entry)
	if err != nil {
		return VerifiedReceipt{}, fmt.Errorf("verify receipt: %w", err)
	}
	if entry.Index != r.Index {
		return VerifiedReceipt{}, fmt.Errorf("verify receipt: entry %d under index %d: %w", entry.Index, r.Index, ErrProof)
	}
	payload, err := r.payload(entry.Commit)
	if err != nil {
		return VerifiedReceipt{}, fmt.Errorf("verify receipt: %w", err)
	}
	checkpoint, err := OpenCheckpoint(r.Checkpoint, log, witnesses...)
	if err != nil {
		return VerifiedReceipt{}, fmt.Errorf("verify receipt: %w", err)
	}
	if err := CheckInclusion(r.Proof, checkpoint.Size, checkpoint.Root, r.Index, Leaf(r.Entry)); err != nil {
		return VerifiedReceipt{}, fmt.Errorf("verify receipt: %w", err)
	}
	return VerifiedReceipt{Entry: entry, Payload: payload, Checkpoint: checkpoint}, nil
}

// ErrCommitment is wrapped by the refusal of an opening that is not its entry's.
var ErrCommitment = errors.New("the entry's content does not match the hash that was recorded for it")

func (r *Receipt) payload(commit Hash) ([]byte, error) {
	if len(r.Opening) == 0 {
		return nil, nil
	}
	if len(r.Opening) <= BlindSize || Commitment(Blind(r.Opening), r.Opening[BlindSize:]) != commit {
		return nil, ErrCommitment
	}
	return r.Opening[BlindSize:], nil
}

func appendHashLines(dst []byte, hashes []Hash) []byte {
	for i := range hashes {
		dst = base64.StdEncoding.AppendEncode(dst, hashes[i][:])
		dst = append(dst, '\n')
	}
	return dst
}

// cutHashLines reads lines of hashes up to an empty line and returns what follows it.
func cutHashLines(text []byte) (hashes []Hash, rest []byte, err error) {
	for {
		line, rest, found := bytes.Cut(text, []byte("\n"))
		if !found {
			return nil, nil, errors.New("the empty line after the hashes of the proof is missing")
		}
		if len(line) == 0 {
			return hashes, rest, nil
		}
		hash, ok := parseBase64Hash(string(line))
		if !ok || len(hashes) == maxProof {
			return nil, nil, fmt.Errorf("line %d of the proof is not a hash, or the proof has more than %d hashes", len(hashes)+1, maxProof)
		}
		hashes, text = append(hashes, hash), rest
	}
}
