package witness

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	stock "github.com/transparency-dev/formats/note"
	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
	"coffer/store/osfile"
)

const origin = "ledger.example.com/main"

var quiet = slog.New(slog.DiscardHandler)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// history is a log with one entry for each letter.
type history string

func (h history) ReadTile(_ int, _ uint64, width int) (leaves []ledgerchain.Hash, err error) {
	for i := range width {
		leaves = append(leaves, ledgerchain.Leaf([]byte{h[i]}))
	}
	return leaves, nil
}

func logKey(seed byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize))
}

func publicKey(seed byte) string {
	return ledgerchain.VerifierKey(origin, logKey(seed).Public().(ed25519.PublicKey))
}

func (h history) signed(seed byte) []byte {
	var tree ledgerchain.Tree
	for _, leaf := range must(h.ReadTile(0, 0, len(h))) {
		tree.Append(leaf)
	}
	c := ledgerchain.Checkpoint{Origin: origin, Size: tree.Size(), Root: tree.Root()}
	return must(c.Sign(must(ledgerchain.NewSigner(origin, logKey(seed)))))
}

func (h history) from(old uint64, seed byte) []byte {
	request := ledgerchain.AddCheckpoint{OldSize: old, Proof: must(ledgerchain.ConsistencyProof(h, old, uint64(len(h)))), Checkpoint: h.signed(seed)}
	return request.Append(nil)
}

func newWitness(t testing.TB, log string) (w *Witness, key string) {
	dir := t.TempDir()
	key = must(Init(dir, "witness.example.org/w1"))
	w = must(Open(dir))
	t.Cleanup(func() { w.Close() })
	must(w.Follow(log))
	return w, key
}

// atThree has cosigned the history abc.
func atThree(t testing.TB) (w *Witness, key string) {
	w, key = newWitness(t, publicKey(1))
	must(w.Cosign(history("abc").from(0, 1), time.Now()))
	return w, key
}

func post(t *testing.T, w *Witness, request []byte, want int) *httptest.ResponseRecorder {
	t.Helper()
	answer := httptest.NewRecorder()
	w.Handler(quiet).ServeHTTP(answer, httptest.NewRequest(http.MethodPost, "/add-checkpoint", bytes.NewReader(request)))
	if answer.Code != want {
		t.Errorf("%d %s, want %d", answer.Code, answer.Body, want)
	}
	return answer
}

func TestAStockVerifierAcceptsTheAnswer(t *testing.T) {
	w, key := atThree(t)
	for _, old := range []uint64{3, 5} {
		line := post(t, w, history("abcde").from(old, 1), 200).Body.Bytes()
		_, err := note.Open(append(history("abcde").signed(1), line...), note.VerifierList(must(stock.NewVerifierForCosignatureV1(key))))
		if err != nil || bytes.Count(line, []byte("\n")) != 1 {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestRefusalsLeaveTheCheckpoint(t *testing.T) {
	w, _ := atThree(t)
	good := history("abcde").from(3, 1)
	for name, c := range map[string]struct {
		request []byte
		status  int
	}{
		"nothing":         {nil, 400},
		"too long":        {fmt.Appendf(nil, "%s— other %s\n", good, strings.Repeat("A", MaxMessage)), 400},
		"rollback":        {append([]byte("old 3\n\n"), history("ab").signed(1)...), 400},
		"another key":     {history("abcde").from(3, 2), 403},
		"a changed size":  {bytes.Replace(good, []byte("\n5\n"), []byte("\n6\n"), 1), 403},
		"another origin":  {bytes.ReplaceAll(good, []byte(origin), []byte(origin+"/e2")), 404},
		"a new beginning": {history("vwxyz").from(0, 1), 409},
		"a step left out": {history("abcde").from(4, 1), 409},
		"no proof":        {append([]byte("old 3\n\n"), history("abcde").signed(1)...), 422},
		"a proof from 0":  {bytes.Replace(good, []byte("old 3"), []byte("old 0"), 1), 422},
		"a changed entry": {history("aXcde").from(3, 1), 422},
	} {
		t.Run(name, func(t *testing.T) {
			answer := post(t, w, c.request, c.status)
			if c.status == 409 && (answer.Body.String() != "3\n" || answer.Header().Get("Content-Type") != "text/x.tlog.size") {
				t.Errorf("%q as %v", answer.Body, answer.Header())
			}
		})
	}
	post(t, w, good, 200)
}

func TestAForkIsKeptAsEvidence(t *testing.T) {
	w, _ := atThree(t)
	post(t, w, history("abY").from(3, 2), 403)
	post(t, w, history("abX").from(3, 1), 422)
	post(t, w, history("abcd").from(3, 1), 200)
	fork := must(ReadState(w.dir)).Logs[origin].Fork
	if len(fork) != 2 || !strings.HasPrefix(fork[0], string(history("abc").signed(1))) || fork[1] != string(history("abX").signed(1)) {
		t.Errorf("evidence: %q", fork)
	}
}

func TestOneOfManyRivalsIsCosigned(t *testing.T) {
	w, _ := atThree(t)
	var rivals sync.WaitGroup
	var cosigned atomic.Int32
	for _, letter := range "defghijklmno" {
		request := history("abc"+string(letter)).from(3, 1)
		rivals.Go(func() {
			if _, err := w.Cosign(request, time.Now()); err == nil {
				cosigned.Add(1)
			}
		})
	}
	if rivals.Wait(); cosigned.Load() != 1 {
		t.Errorf("%d histories are cosigned", cosigned.Load())
	}
}

func TestANewKeyMustExtendTheSameHistory(t *testing.T) {
	w, _ := atThree(t)
	must(w.Follow(publicKey(2)))
	post(t, w, history("abcd").from(3, 1), 403)
	post(t, w, history("wxyz").from(0, 2), 409)
	post(t, w, history("abcd").from(3, 2), 200)
}

func TestNothingIsCosignedThatIsNotRemembered(t *testing.T) {
	for name, damage := range map[string]func(path string) error{
		"unwritable": func(path string) error { return os.Mkdir(path+osfile.Unfinished, 0o700) },
		"lost":       os.Remove,
		"empty":      func(path string) error { return os.Truncate(path, 0) },
		"changed": func(path string) error {
			return os.WriteFile(path, bytes.Replace(must(os.ReadFile(path)), []byte(`\n3\n`), []byte(`\n2\n`), 1), 0o600)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := atThree(t)
			must(0, damage(filepath.Join(w.dir, stateFile)))
			post(t, w, history("abcd").from(3, 1), 500)
		})
	}
}

func FuzzCosign(f *testing.F) {
	w, _ := atThree(f)
	f.Add(history("aXcde").from(3, 1))
	f.Add(history("abX").from(3, 1))
	f.Fuzz(func(t *testing.T, request []byte) {
		if cosigned, err := w.Cosign(request, time.Now()); !errors.As(err, new(Refusal)) {
			t.Fatalf("%s, %v", cosigned, err)
		}
	})
}

func FuzzState(f *testing.F) {
	w, _ := atThree(f)
	f.Add(must(os.ReadFile(filepath.Join(w.dir, stateFile))))
	f.Fuzz(func(t *testing.T, text []byte) {
		state, err := parseState(text)
		if err != nil {
			return
		}
		for _, log := range state.Logs {
			if log.Checkpoint != "" && log.Size() != 3 {
				t.Fatalf("size %d was never cosigned", log.Size())
			}
		}
	})
}
