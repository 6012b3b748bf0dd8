//go:build linux

package release

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"coffer/node/tools/rig"
)

// These files are of the installation that recordBound makes. Releases before 38a5aa41 have none.
const (
	boundFixture          = "bound.tar.gz"
	boundAnswersFixture   = "bound-answers.json.gz"
	boundBatchFixture     = "bound-batch.xml"
	boundStatementFixture = "bound-statement.sta"
)

const (
	boundIBAN      = "DE02120300000000202051"
	payeeIBAN      = "FR7630006000011234567890189"
	recordedReason = "The documents were compared with the list"
)

// boundAnswers is what a release answered about its bound ledger.
type boundAnswers struct {
	// Kept has the ledger's key, and the ids of cases and payouts. Those of payouts lack their prefix, as in a bank's files.
	Kept      map[string]string `json:"kept"`
	Exchanges []exchange        `json:"exchanges"`
}

// boundProgram is programFor without the archive, which belongs to the other installation.
func boundProgram(t *testing.T, folder, dir string) program {
	return program{t: t, environment: readLines(t, filepath.Join(folder, "environment.txt"))}.with("COFFER_DATA_DIR=" + dir)
}

// boundNode is today's program on a copy of a release's bound ledger.
type boundNode struct {
	*server
	program     program
	folder, dir string
	exchanges   []exchange
}

// serveBound returns a ready node. The upgrade is finalized only if the release's data is not served otherwise.
func serveBound(t *testing.T, path string) *boundNode {
	n := unpackBound(t, path)
	n.runOn(n.program.serveRelease(n.folder, n.dir))
	return n
}

// unpackBound returns a node that is not started yet.
func unpackBound(t *testing.T, path string) *boundNode {
	n := &boundNode{folder: filepath.Dir(path), dir: unpack(t, path)}
	recorded := decode[boundAnswers](t, read(t, filepath.Join(n.folder, boundAnswersFixture)))
	n.program = boundProgram(t, n.folder, n.dir)
	n.server = &server{t: t, kept: recorded.Kept}
	n.exchanges = recorded.Exchanges
	return n
}

// runOn makes further calls go to another process, with the members that earlier calls have kept.
func (n *boundNode) runOn(s *server) {
	s.kept = n.kept
	n.server = s
}

func (n *boundNode) finalize() { n.program.finalize(n.server, n.dir) }

// aroundFinalizing runs a step after the upgrade is finalized, and also before if the release's data is served then.
// Each time the ledger must then answer as it did under the release.
func (n *boundNode) aroundFinalizing(step func()) {
	if isServed(n.t, n.folder) {
		step()
		n.compare(n.exchanges)
		n.t.Log("the upgrade is finalized now")
		n.finalize()
	}
	step()
	n.compare(n.exchanges)
}

func ledgerCall(method, path, body string) call {
	return call{Request: method + " /ledger/v1" + path, Header: bearer("RENT"), Body: body}
}

// askLedger makes a call to the bound ledger that must succeed.
func (s *server) askLedger(method, path, body string) answer {
	s.t.Helper()
	return s.ask(ledgerCall(method, path, body))
}

// expect reads from the bound ledger, and checks some members of the answer.
func (s *server) expect(path string, want answer) {
	s.t.Helper()
	s.compare([]exchange{{call: ledgerCall("GET", path, ""), Answer: want}})
}

// awaitCase waits until the leader has opened a case for a party or a screening, and returns its id.
func (s *server) awaitCase(path string) (id string) {
	s.t.Helper()
	rig.Eventually(s.t, path+" has a case", func() bool {
		id = s.askLedger("GET", path, "")["caseId"]
		return id != ""
	})
	return id
}

func payoutOrder(reference string, amountMinor int) string {
	return fmt.Sprintf(`{"reference":%q,"debit":"customers:ann","amount":%d,"text":"Rent","payee":{"name":"Ann Example","iban":%q}}`,
		reference, amountMinor, payeeIBAN)
}

// boundStatement returns an MT940 file of the bound ledger's bank account with these lines.
func (s *server) boundStatement(lines ...string) string {
	return s.expand(":20:RENT\n:25:" + boundIBAN + "\n" + strings.Join(lines, "\n") + "\n-\n")
}

// importBoundStatement imports an MT940 file with these lines, and returns its text.
func importBoundStatement(p program, s *server, lines ...string) string {
	text := s.boundStatement(lines...)
	p.run("payment", "import", "--tenant", "rent", tempFile(p.t, "bank.sta", text))
	return text
}

// tempFile writes a file that is removed with the test, and returns its path.
func tempFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	write(t, path, []byte(text))
	return path
}
