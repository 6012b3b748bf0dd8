package witness

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
	"coffer/store/osfile"
)

// maxLogs keeps the state small enough to be read and written whole for each request.
const maxLogs = 32

// State is all that a witness remembers. Nothing in it is secret.
type State struct {
	Key  string          `json:"key"`  // the public one of the witness
	Logs map[string]*Log `json:"logs"` // by origin
}

// Log is one origin that a witness follows.
type Log struct {
	Key        string   `json:"key"`
	Checkpoint string   `json:"checkpoint"`     // the note cosigned last; empty before the first
	Fork       []string `json:"fork,omitempty"` // evidence: the first two notes seen with one size and two roots

	verifier note.Verifier
	last     ledgerchain.Checkpoint
}

// Size is that of the checkpoint cosigned last, 0 before the first.
func (l *Log) Size() uint64 { return l.last.Size }

// ReadState reads the state of a witness, which may be running. A missing or damaged one
// is an error: a witness that forgets would cosign any history.
func ReadState(dir string) (State, error) {
	path := filepath.Join(dir, stateFile)
	text, err := os.ReadFile(path)
	if err != nil {
		return State{}, fmt.Errorf("read the witness's state: %w", err)
	}
	s, err := parseState(text)
	if err != nil {
		return State{}, fmt.Errorf("%s is damaged: %w", path, err)
	}
	return s, nil
}

func parseState(text []byte) (s State, err error) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&s); err != nil {
		return s, err
	}
	self, err := ledgerchain.NewVerifier(s.Key)
	if err != nil {
		return s, err
	}
	if s.Logs == nil {
		return s, errors.New("no list of logs")
	}
	for origin, log := range s.Logs {
		if log == nil {
			return s, fmt.Errorf("%s: no key", origin)
		}
		if err := log.parse(self); err != nil {
			return s, fmt.Errorf("%s: %w", origin, err)
		}
	}
	return s, nil
}

// parse trusts the stored checkpoint by the witness's own cosignature, which outlasts a key of the log.
func (l *Log) parse(self note.Verifier) (err error) {
	l.last.Root = new(ledgerchain.Tree).Root()
	if l.verifier, err = note.NewVerifier(l.Key); err != nil || l.Checkpoint == "" {
		return err
	}
	opened, err := note.Open([]byte(l.Checkpoint), note.VerifierList(self))
	if err != nil {
		return err
	}
	l.last, err = ledgerchain.ParseCheckpoint(opened.Text)
	return err
}

func (s State) write(dir string) error {
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	return osfile.WriteDurably(filepath.Join(dir, stateFile), append(text, '\n'))
}

// Follow trusts the public key of a log, whose name is its origin. Another key for a
// known origin replaces the old one, and must extend the same history.
func (w *Witness) Follow(key string) (origin string, err error) {
	verifier, err := note.NewVerifier(key)
	if err != nil {
		return "", fmt.Errorf("the public key of the log to follow is not valid: %w", err)
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	state, err := ReadState(w.dir)
	if err != nil {
		return "", err
	}
	origin = verifier.Name()
	if state.Logs[origin] == nil {
		state.Logs[origin] = &Log{}
	}
	if len(state.Logs) > maxLogs {
		return "", fmt.Errorf("a witness follows at most %d logs", maxLogs)
	}
	state.Logs[origin].Key = key
	return origin, state.write(w.dir)
}
