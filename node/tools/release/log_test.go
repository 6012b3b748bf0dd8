package release

import (
	"bytes"
	"encoding/hex"
	"path/filepath"
	"strings"
	"testing"

	"coffer/store"
)

func TestALogLeadsWhereItLed(t *testing.T) {
	t.Parallel()
	eachFixture(t, "*.log*", func(t *testing.T, path string) {
		r, version := readRecording(t, path), versionOf(t, filepath.Dir(path))
		for _, batch := range []int{1, len(r.logs)} {
			if got := r.replay(t, batch); got.state != r.state || got.version != version {
				t.Errorf("in batches of %d the log leads to version %d and\n%sit led to version %d and\n%s", batch, got.version, got.state, version, r.state)
			}
		}
	})
}

func TestAReplayNoticesALostEntry(t *testing.T) {
	t.Parallel()
	r := readRecording(t, filepath.Join(releases, "b52b99c", "commands.log.gz"))
	beforeLast := len(r.logs) - 2
	r.logs = append(r.logs[:beforeLast], r.logs[beforeLast+1])
	if r.replay(t, len(r.logs)).state == r.state {
		t.Error("the log leads to the same state without one of its entries")
	}
}

// onlyRefused are the commands that a release could only refuse, and why. Its log has their refusals.
var onlyRefused = map[string]string{
	"b52b99c system.finalize_upgrade/1": "it knows no version after the first",
	"b52b99c ledger.expire_hold/1":      "none of its commands makes a hold that expires",
	"0c8e5bb7 identity.allow_key/1":     "only the approval of a request runs it",
}

func TestEveryCommandSucceedsInTheLog(t *testing.T) {
	t.Parallel()
	eachFixture(t, "commands.log.gz", func(t *testing.T, path string) {
		logs, err := filepath.Glob(filepath.Join(filepath.Dir(path), "*.log.gz"))
		check(t, err)
		outcomes := map[string]bool{}
		for _, log := range logs {
			r := readRecording(t, log)
			for name, succeeded := range r.replay(t, len(r.logs)).succeeded {
				outcomes[name] = outcomes[name] || succeeded
			}
		}
		for _, line := range readLines(t, filepath.Join(filepath.Dir(path), "inputs.txt.gz")) {
			name, _, _ := strings.Cut(line, " ")
			succeeded, logged := outcomes[name]
			if want := onlyRefused[releaseOf(path)+" "+name] == ""; !logged || succeeded != want {
				t.Errorf("%s: logged %t, succeeded %t", name, logged, succeeded)
			}
		}
	})
}

func TestInputsOfCommandsKeepTheirBytes(t *testing.T) {
	t.Parallel()
	eachFixture(t, "inputs.txt.gz", func(t *testing.T, path string) {
		today := handlers(t)
		for _, line := range readLines(t, path) {
			name, text, _ := strings.Cut(line, " ")
			released, err := hex.DecodeString(text)
			check(t, err)
			h, known := today[name]
			if !known {
				t.Errorf("%s is gone", name)
				continue
			}
			input := h.Input()
			if err := store.Decode(released, input); err != nil {
				t.Errorf("%s: %v", name, err)
			} else if again := store.Encode(input); !bytes.Equal(again, released) {
				t.Errorf("%s: the input %x is now written as %x", name, released, again)
			}
		}
	})
}
