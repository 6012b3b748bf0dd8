package node

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/store"
)

// releases has a folder for each release, with the logs that it wrote. No test
// writes there: every later program must come to the same state from them.
const releases = "../testdata/releases"

// recording is the log of a release and the state that it led to.
type recording struct {
	salt    Secret
	logs    []*raft.Log
	outcome outcome
}

// TestTheLogsOfReleasesLeadWhereTheyLed applies the log of every release and wants
// the digest, the chain and the tree that it led to then.
func TestTheLogsOfReleasesLeadWhereTheyLed(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob(filepath.Join(releases, "*", "*.log"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("%d logs in %s: %v", len(paths), releases, err)
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			r := readRecording(t, path)
			for _, batch := range []int{1, 7, len(r.logs)} {
				if got, err := applyLog(t, r.salt, r.logs, batch); err != nil || !got.equal(r.outcome) {
					t.Errorf("in batches of %d the log leads to %s, it led to %s; %v", batch, got, r.outcome, err)
				}
			}
		})
	}
}

// String is how an outcome stands in a file.
func (o outcome) String() string {
	return fmt.Sprintf("index %d digest %x head %s root %s", o.applied.Index, o.applied.Digest, o.head, o.root)
}

func readRecording(t *testing.T, path string) (r recording) {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }() // nothing was written
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 4<<20)
	for lines.Scan() {
		if err := r.read(strings.Fields(lines.Text())); err != nil {
			t.Fatalf("%s: %q: %v", path, lines.Text(), err)
		}
	}
	if err := lines.Err(); err != nil || len(r.logs) == 0 || r.outcome.head == "" {
		t.Fatalf("%s: %d entries, %v", path, len(r.logs), err)
	}
	return r
}

// read takes one line of a recording.
func (r *recording) read(words []string) (err error) {
	number := func(at int) (n uint64) {
		if err == nil {
			n, err = strconv.ParseUint(words[at], 10, 64)
		}
		return n
	}
	switch {
	case words[0] == "salt" && len(words) == 2:
		r.salt = Secret(words[1])
	case words[0] == "time" && len(words) == 2:
		r.outcome.applied.Time = store.Time(number(1))
	case words[0] == "index" && len(words) == 8:
		r.outcome.applied.Index = number(1)
		var digest []byte
		digest, err = hex.DecodeString(words[3])
		copy(r.outcome.applied.Digest[:], digest)
		r.outcome.head, r.outcome.root = words[5], words[7]
	case words[0] == "entry" && len(words) == 5:
		log := &raft.Log{Index: number(1), Term: number(2), Type: raft.LogType(number(3))}
		if err == nil {
			log.Data, err = hex.DecodeString(words[4])
		}
		r.logs = append(r.logs, log)
	default:
		err = fmt.Errorf("what is %s?", words[0])
	}
	return err
}
