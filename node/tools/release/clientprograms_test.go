//go:build linux

package release

import (
	"bufio"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"coffer/node/tools/rig"
	"coffer/node/tools/testenv"
)

// builder is a program of a release with today's client, and a ledger of its own on today's node.
type builder struct {
	*server
	program  program
	language rig.Language
	project  *rig.Project
	ledger   string
}

// judges run a program and check what it has done, by its name without the language.
var judges = map[string]func(*builder){
	"coffer":           (*builder).judgeBookings,
	"calls":            (*builder).judgeTour,
	"coffer-bank":      (*builder).judgeBank,
	"coffer-screening": (*builder).judgeScreening,
}

func TestGoProgramsOfReleasesRunWithTodaysClient(t *testing.T) {
	runReleasedPrograms(t, rig.Go)
}

func TestScriptsOfReleasesRunWithTodaysClients(t *testing.T) {
	runReleasedPrograms(t, rig.TypeScript, rig.Python)
}

func runReleasedPrograms(t *testing.T, languages ...rig.Language) {
	t.Parallel()
	sources := filepath.Join(unpack(t, filepath.Join(pinned, programsFixture)), "testdata", "clients")
	programs, err := os.ReadDir(sources)
	check(t, err)
	dropUnshownChecks(t, sources)
	sayAllInWords(t, sources)
	dir := filepath.Join(shortDir(t), "data")
	p := boundProgram(t, pinned, dir).with("AEVION_WEBHOOK_ALLOW_PRIVATE=1")
	node := p.start("serve", dir)
	for _, entry := range programs {
		name := entry.Name()
		at := slices.IndexFunc(languages, func(l rig.Language) bool { return strings.Contains(name, "-"+l.Name) })
		if at < 0 {
			continue
		}
		t.Run(name, func(t *testing.T) {
			b := &builder{
				server:   &server{t: t, url: node.url, kept: map[string]string{}},
				program:  program{t: t}.with(p.environment...),
				language: languages[at],
				ledger:   name,
			}
			judge := judges[strings.Replace(name, "-"+b.language.Name, "", 1)]
			if judge == nil {
				t.Fatal("the program has no judge")
			}
			b.prepare(filepath.Join(sources, name))
			judge(b)
		})
	}
}

// dropUnshownChecks removes the lines in which the pinned program for TypeScript checks an option that the manual does not show.
func dropUnshownChecks(t *testing.T, sources string) {
	path := filepath.Join(sources, "coffer-typescript", "main.ts")
	lines := readLines(t, path)
	m := pinnedManual(t)
	for _, exported := range readLines(t, filepath.Join(pinned, clientsFixture)) {
		if strings.HasPrefix(exported, "typescript ") && !m.showsExported(exported) {
			name := optionOrFunction.FindStringSubmatch(exported)[1]
			lines = slices.DeleteFunc(lines, func(line string) bool {
				return strings.HasPrefix(line, "check(") && slices.Contains(tsWord.FindAllString(line, -1), name)
			})
		}
	}
	writeLines(t, path, lines)
}

// sayAllInWords takes the upgrade step of the release notes for the pinned programs in Go that capture a whole hold.
func sayAllInWords(t *testing.T, sources string) {
	step := strings.NewReplacer("client.Capture{}", "client.Capture{All: true}", "client.Capture{Also:", "client.Capture{All: true, Also:")
	for _, name := range []string{"coffer-go", "calls-go"} {
		path := filepath.Join(sources, name, "main.go")
		text, err := os.ReadFile(path)
		check(t, err)
		write(t, path, []byte(step.Replace(string(text))))
	}
}

// prepare compiles the program, and creates its ledger.
func (b *builder) prepare(sources string) {
	// Some programs expect the sources of the client for TypeScript beside them.
	write(b.t, filepath.Join(sources, "index.ts"), []byte(`export * from "coffer-ledger";`))
	b.project = rig.InstallProgram(b.t, b.language, sources)
	b.program.run("ledger", "create", b.ledger)
	key := b.program.run("ledger", "key", "create", b.ledger, "--scope", "read,write,bank,payout,screening")
	b.kept["RENT"] = strings.TrimSpace(string(key))
	b.project.Variables = append(b.project.Variables,
		"URL="+b.url, "URLS="+b.url, "KEY="+b.kept["RENT"], "CLOSED_URL=http://"+testenv.Address(b.t), "WEBHOOK="+signedWebhook(b.t))
}

// signedWebhook returns an event that is signed as Standard Webhooks says, with its secret.
func signedWebhook(t *testing.T) string {
	const secret, id, body = "the secret of a webhook.", "evt_1", `{"id":"evt_1","type":"account.created","data":{}}`
	now := strconv.FormatInt(time.Now().Unix(), 10)
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(id + "." + now + "." + body))
	encode := base64.StdEncoding.EncodeToString
	text, err := json.Marshal(map[string]any{
		"secret":  "whsec_" + encode([]byte(secret)),
		"headers": map[string]string{"Webhook-Id": id, "Webhook-Timestamp": now, "Webhook-Signature": "v1," + encode(mac.Sum(nil))},
		"body":    body,
	})
	check(t, err)
	return string(text)
}

// judgeBookings ends the program after its first booking. The ledger must have each transaction that it has printed.
func (b *builder) judgeBookings() {
	var messages strings.Builder
	process := b.project.Command(b.t, "exec "+b.language.Run)
	process.Stderr = &messages
	input, errInput := process.StdinPipe()
	output, errOutput := process.StdoutPipe()
	check(b.t, errors.Join(errInput, errOutput, process.Start()))
	printed := bufio.NewReader(output)
	_, errFirst := printed.Peek(1)
	check(b.t, input.Close())
	ids, errRest := io.ReadAll(printed)
	err := errors.Join(errFirst, errRest, process.Wait())
	if err != nil {
		b.t.Fatalf("%v\n%s", err, &messages)
	}
	for id := range strings.FieldsSeq(string(ids)) {
		b.expect("/transactions/"+id, answer{"id": id})
	}
}

// openAccounts opens the bank, Ann's account with 10.00 EUR, and more accounts of given types.
func (b *builder) openAccounts(types map[string]string) {
	for name, kind := range merged(types, map[string]string{"bank": "asset", "ann": "liability"}) {
		b.askLedger("POST", "/accounts", fmt.Sprintf(`{"name":%q,"type":%q,"currency":"EUR"}`, name, kind))
	}
	b.askLedger("POST", "/transactions", `{"postings":[{"debit":"bank","credit":"ann","amount":1000}]}`)
}

func (b *builder) judgeTour() {
	b.openAccounts(map[string]string{"seller": "liability", "fees": "revenue"})
	order := fmt.Sprintf(`{"urls":[%q],"key":%q,"ca":"","tour":true,"timeoutMs":60000}`, b.url, b.kept["RENT"])
	printed := b.project.Shell(b.t, "echo '"+order+"' | "+b.language.Run)
	const want = `["invalid_request",true,201,"insufficient_funds",450,4,1507,57,1000,"whsec_",1,0,2,true,"%PDF",[34,0,33,33],true,466,416]`
	if member(b.t, []byte(printed), "message") != want {
		b.t.Errorf("the calls give %s, want %s", printed, want)
	}
}

func (b *builder) judgeBank() {
	b.openAccounts(map[string]string{"sales": "revenue"})
	b.program.run("payment", "bind", "--tenant", b.ledger, "--bank", "Example Ltd;"+boundIBAN+";BYLADEM1", "--account", "bank", "--daily-limit", "EUR:500")
	statement := ":20:SHOP\n:25:" + boundIBAN + "\n:28C:1\n:60F:C260105EUR0,00\n:61:260105C0,70NTRFNONREF//B-70\n" +
		":86:166?00GUTSCHRIFT?20SVWZ+Thanks?32Bob Example\n:62F:C260105EUR0,70\n-\n"
	b.program.run("payment", "import", "--tenant", b.ledger, tempFile(b.t, "bank.sta", statement))
	b.expectPrinted(boundIBAN + "\nbooked line_ended\nBob Example\n70 null\napproved cancelled\npay-17\nB-70\nAnn Example 1 Rue Haute Acme Ltd\n")
}

func (b *builder) judgeScreening() {
	b.openAccounts(map[string]string{"sales": "revenue"})
	b.program.run("screening", "import", tempFile(b.t, "own.csv", recordedList))
	b.expectPrinted("clear pay-17\ntrue\nreview screening_not_clear\nreview account_frozen\nowner 1\nparty open\nscreening open\n")
}

func (b *builder) expectPrinted(want string) {
	got := b.project.Shell(b.t, b.language.Run)
	if got != want {
		b.t.Errorf("it prints\n%swant\n%s", got, want)
	}
}

// A release's programs make only some calls. This test makes all of them, with fields that are nil, empty and set.
func TestGoCallsMakeTheRequestsThatTheyMade(t *testing.T) {
	t.Parallel()
	sources, released := t.TempDir(), unpack(t, filepath.Join(pinned, programsFixture))
	check(t, os.CopyFS(sources, os.DirFS(root+"/testdata/clients/compare-go")))
	check(t, os.CopyFS(filepath.Join(sources, "released"), os.DirFS(released+"/http/ledger/client")))
	printed := rig.InstallProgram(t, rig.Go, sources).Shell(t, rig.Go.Run)
	expectOnly(t, requestDifferences, slices.Collect(strings.Lines(printed)))
}
