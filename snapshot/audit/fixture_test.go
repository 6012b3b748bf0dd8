package audit

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
)

const (
	ledgerID   = "ledger.example.com/main"
	saltSecret = "example-salt-not-for-production!"
)

var (
	salt       = must(ledgerchain.NewSalt([]byte(saltSecret)))
	otherSalt  = must(ledgerchain.NewSalt([]byte("another " + saltSecret)))
	sealKey    = [32]byte{7}
	logLines   = logLine(ledgerID) + logLine(ledgerID+"/e2") + logLine(taggedOrigin) + logLine(ledgerID+"/snapshot") + logLine("other")
	policyText = logLines + witnessLine("w1") + "quorum w1\n"
	policy     = must(ParsePolicy([]byte(policyText)))
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func keyOf(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

func publicOf(name string) ed25519.PublicKey { return keyOf(name).Public().(ed25519.PublicKey) }
func signerOf(name string) note.Signer       { return must(ledgerchain.NewSigner(name, keyOf(name))) }
func logLine(name string) string {
	return "log " + ledgerchain.VerifierKey(name, publicOf(name)) + "\n"
}

func witnessLine(name string) string {
	return fmt.Sprintf("witness %s %s https://%[1]s.example.org\n", name, ledgerchain.CosignatureVerifierKey(name, publicOf(name)))
}

// history is the ledger of an operator who has all keys, and signs whatever it holds.
type history struct {
	origin    string
	witnesses []string
	state     ledgerchain.State
	salt      *ledgerchain.Salt
	rows      []ledgerchain.Row
	amounts   map[[2]string]int64 // by currency and account
}

func newHistory(transfers int) *history {
	h := &history{origin: ledgerID, witnesses: []string{"w1"}, state: ledgerchain.NewState(ledgerID), salt: salt, amounts: map[[2]string]int64{}}
	return h.transfer(transfers)
}

func (h *history) append(kind, payload string) *history {
	draft := ledgerchain.Draft{Kind: kind, Time: h.state.Head.Time + 1, Blind: ledgerchain.Blind{byte(len(h.rows))}, Payload: []byte(payload)}
	row, _, err := h.state.Seal(nil, h.salt, &draft)
	check(err)
	h.rows = append(h.rows, must(ledgerchain.ParseRow(row)))
	return h
}

// transfer appends entries with payloads of 300 bytes.
func (h *history) transfer(count int) *history {
	for range count {
		n := int64(len(h.rows))
		from, to, currency := fmt.Sprintf("wal_%032x", n%1009), fmt.Sprintf("wal_%032x", (n+1)%1009), []string{"KZT", "USD"}[n%2]
		payload := fmt.Sprintf(`{"amountCents":%d,"currency":%q,"kind":"transfer","meta":{"fee":1},"module":"qpaynet",`+
			`"postings":[[%q,%d],[%q,%d],["fees:\"ä\"",1]],"private":{"memo":"`, n, currency, from, -n-1, to, n)
		h.append("transfer", payload+strings.Repeat("x", 297-len(payload))+`"}}`)
		h.book(currency, from, to, n).book(currency, from, `fees:"ä"`, 1)
	}
	return h
}

// book moves money without an entry.
func (h *history) book(currency, from, to string, amount int64) *history {
	h.amounts[[2]string{currency, from}] -= amount
	h.amounts[[2]string{currency, to}] += amount
	return h
}

func (h *history) balances() (all []ledgerchain.Balance) {
	for key, amount := range h.amounts {
		if amount != 0 {
			all = append(all, ledgerchain.Balance{Currency: key[0], Account: key[1], Amount: amount})
		}
	}
	ledgerchain.SortBalances(all)
	return all
}

// seal lets one transfer slip in between the balances and their entry.
func (h *history) seal() *history {
	all := h.balances()
	payload := fmt.Sprintf(`{"meta":{"balances":%d,"root":%q,"size":%d}}`, len(all), encodeHash(ledgerchain.BalancesRoot(all, &sealKey)), len(h.rows))
	return h.transfer(1).append(ledgerchain.KindSeal, payload)
}

func (h *history) rotate() *history {
	h.append(ledgerchain.KindSaltRotate, string(ledgerchain.AppendSaltRotation(nil, otherSalt.ID()))).salt = otherSalt
	return h
}

func (h *history) erase(index int) *history {
	h.rows[index].Opening = nil
	return h
}

// export is at the checkpoint of a size.
func (h *history) export(size int) *Export {
	var tree ledgerchain.Tree
	for _, row := range h.rows[:size] {
		tree.Append(ledgerchain.Leaf(row.Entry))
	}
	signers := []note.Signer{signerOf(h.origin)}
	for _, name := range h.witnesses {
		signers = append(signers, must(ledgerchain.NewCosigner(name, keyOf(name))).At(1790000002))
	}
	c := ledgerchain.Checkpoint{Origin: h.origin, Size: tree.Size(), Root: tree.Root()}
	return &Export{
		LedgerID: ledgerID, Created: time.Unix(1790000003, 0), Term: 2, Index: 9, Checkpoint: c, Signed: must(c.Sign(signers...)),
		Balances: h.balances(), BalancesAt: uint64(len(h.rows)), Stated: rules.Stated{SealKey: sealKey}, Signer: signerOf(ledgerID + "/snapshot"),
		Rows: func(from, to uint64, visit func(ledgerchain.Row)) error {
			for _, row := range h.rows[from:to] {
				visit(row)
			}
			return nil
		},
	}
}

func (h *history) files() fstest.MapFS { return filesOf(h.export(len(h.rows))) }

func filesOf(e *Export) fstest.MapFS {
	files := fstest.MapFS{}
	check(e.Write(func(path string, content []byte) error {
		files[path] = &fstest.MapFile{Data: bytes.Clone(content)}
		return nil
	}))
	return files
}

// resign changes the manifest as the holder of the snapshot key can.
func resign(files fstest.MapFS, change func(*manifest)) {
	text, _, _ := strings.Cut(string(files[manifestFile].Data), "\n\n")
	m := must(parseManifest(text + "\n"))
	for i, f := range m.files {
		m.files[i] = listedFile{f.path, int64(len(files[f.path].Data)), sha256.Sum256(files[f.path].Data)}
	}
	change(&m)
	files[manifestFile].Data = must(note.Sign(&note.Note{Text: m.text()}, signerOf(ledgerID+"/snapshot")))
}

func onDisk(t testing.TB, files fstest.MapFS) string {
	dir := t.TempDir()
	check(os.CopyFS(dir, files))
	return dir
}

func fileWith(t testing.TB, content []byte) string {
	path := filepath.Join(t.TempDir(), "file")
	check(os.WriteFile(path, content, 0o600))
	return path
}

func verify(t testing.TB, s Snapshot) *Report {
	s.Policy, s.Cores = policy, 2
	return s.Verify(t.Context())
}

// expect wants an exit code, and some words in the printed report.
func expect(t testing.TB, r *Report, code int, words string) {
	t.Helper()
	var text strings.Builder
	check(r.Print(&text))
	if r.ExitCode != code || r.OK != (code == ExitOK) || !strings.Contains(text.String(), words) {
		t.Errorf("want code %d and %q, got %d:\n%s", code, words, r.ExitCode, &text)
	}
}
