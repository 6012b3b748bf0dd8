// Package witness is both ends of C2SP tlog-witness. A witness runs on an auditor's
// machine and cosigns a checkpoint only if it extends the last one that it has cosigned.
// The leader of a cluster asks for these cosignatures.
package witness

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os"
	"sync"
	"time"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
)

// MaxMessage bounds a request and a reply, in bytes.
const MaxMessage = 64 << 10

// Witness cosigns for the logs that it follows. It is safe for concurrent use.
type Witness struct {
	dir    string
	lock   *os.File
	signer *ledgerchain.Cosigner

	mutex sync.Mutex // from reading the state until the new one is on the disk
}

// Refusal is a witness's no, as the status code of the protocol.
type Refusal struct {
	Status int
	Size   uint64 // with 409: what the witness has cosigned last
}

func (r Refusal) Error() string {
	switch r.Status {
	case http.StatusBadRequest:
		return "the request is malformed, or its old checkpoint size is larger than the new one"
	case http.StatusForbidden:
		return "the checkpoint is not signed with the key that the witness was given for this hash chain (with coffer witness follow)"
	case http.StatusNotFound:
		return "the witness is not set up to cosign the hash chain that this checkpoint names; add that hash chain's public log key with coffer witness follow"
	case http.StatusConflict:
		return fmt.Sprintf("the last checkpoint that the witness cosigned covers %d entries, but the request starts from a different number of entries", r.Size)
	}
	return "the request does not prove that the new checkpoint extends the last one that the witness cosigned"
}

// Cosign answers the body of an add-checkpoint request with the cosigned note, whose
// last line is the cosignature. That note is on the disk before anybody sees it.
func (w *Witness) Cosign(body []byte, now time.Time) ([]byte, error) {
	request, err := ledgerchain.ParseAddCheckpoint(body)
	if errors.Is(err, ledgerchain.ErrNotEmptyTree) {
		return nil, Refusal{Status: http.StatusUnprocessableEntity}
	}
	if err != nil || len(body) > MaxMessage {
		return nil, Refusal{Status: http.StatusBadRequest}
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	state, err := ReadState(w.dir)
	if err != nil {
		return nil, err
	}
	origin, _, _ := bytes.Cut(request.Checkpoint, []byte("\n"))
	log := state.Logs[string(origin)]
	if log == nil {
		return nil, Refusal{Status: http.StatusNotFound}
	}
	offered, err := log.open(request.Checkpoint)
	if err != nil {
		return nil, err
	}
	if log.Fork == nil && offered.Size == log.last.Size && offered.Root != log.last.Root {
		log.Fork = []string{log.Checkpoint, string(request.Checkpoint)}
		if err := state.write(w.dir); err != nil {
			return nil, err
		}
	}
	if err := checkExtends(log.last, offered.Checkpoint, request); err != nil {
		return nil, err
	}
	cosigned, err := note.Sign(&note.Note{Text: offered.Note.Text, Sigs: offered.Note.Sigs}, w.signer.At(uint64(now.Unix())))
	if err != nil {
		return nil, fmt.Errorf("cosign: %w", err)
	}
	log.Checkpoint = string(cosigned)
	if err := state.write(w.dir); err != nil {
		return nil, err
	}
	return cosigned, nil
}

// open verifies that the log has signed a note.
func (l *Log) open(signed []byte) (ledgerchain.SignedCheckpoint, error) {
	opened, err := ledgerchain.OpenCheckpoint(signed, l.verifier)
	switch {
	case errors.As(err, new(*note.UnverifiedNoteError)), errors.As(err, new(*note.InvalidSignatureError)):
		return opened, Refusal{Status: http.StatusForbidden}
	case errors.Is(err, ledgerchain.ErrNotEmptyTree):
		return opened, Refusal{Status: http.StatusUnprocessableEntity}
	case err != nil:
		return opened, Refusal{Status: http.StatusBadRequest}
	}
	return opened, nil
}

func checkExtends(last, offered ledgerchain.Checkpoint, request ledgerchain.AddCheckpoint) error {
	switch {
	case request.OldSize > offered.Size:
		return Refusal{Status: http.StatusBadRequest}
	case request.OldSize != last.Size:
		return Refusal{Status: http.StatusConflict, Size: last.Size}
	case ledgerchain.CheckConsistency(request.Proof, offered.Size, offered.Root, last.Size, last.Root) != nil:
		return Refusal{Status: http.StatusUnprocessableEntity}
	}
	return nil
}
