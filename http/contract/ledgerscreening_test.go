package contract

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/screening"
	ledger "coffer/http/ledger/client"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/node"
	"coffer/store"
)

// sanctioned is an own list of invented names.
const sanctioned = "id,type,name,birth,identifier\n1,person,Temur Vorlane,1971-05-04,\n2,company,Quillhaven Freight,,QUILXX22\n"

// importList makes a file the list own, and waits until everybody is screened with it.
func importList(t testing.TB, n *node.Node, file string) {
	t.Helper()
	s := screener.Screener{Reader: n, Personal: n.Personal()}
	files := []list.File{{Name: "own.csv", Content: []byte(file)}}
	if _, err := s.Import(t.Context(), n, screener.Import{Origin: fsm.Origin{Actor: ledgerOperator}, Files: files, List: "own"}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the round ends", func() (ended bool) {
		look(t, n, func(v *store.View) { ended = screening.StateOf(v).UnscreenedSince == 0 })
		return ended
	})
}

// openScreenedBooks is openShopBooks with a list, and a key that may screen.
func openScreenedBooks(t *testing.T) shopBooks {
	b := openShopBooks(t)
	b.key = ledgerKey(t, b.node, "shop.screener")
	return b
}

// decide has an operator decide a case.
func (b shopBooks) decide(id string, verdict screening.Verdict) {
	b.t.Helper()
	var c screening.Case
	look(b.t, b.node, func(v *store.View) { c, _ = screening.CaseOf(v, store.ID(id)) })
	key, err := b.node.Personal().Of(b.t.Context(), "")
	if err != nil {
		b.t.Fatal(err)
	}
	origin := fsm.Origin{Actor: ledgerOperator, RequestID: fsm.NewRequestID(), Reason: key.Seal("The passport says so")}
	decision := screening.Decision{Case: c.ID, Revision: c.Revision, Verdict: verdict}
	if _, err := screening.Decide.Submit(&fsmtest.Caller{Context: b.t.Context(), From: origin}, b.node, decision); err != nil {
		b.t.Fatal(err)
	}
}

// notes are the values and the codes that calls of the Go client have returned.
type notes []string

func (n *notes) add(err error, values ...any) {
	*n = append(*n, strings.TrimSpace(strings.TrimSpace(fmt.Sprintln(values...))+" "+ledger.Code(err)))
}

func (n *notes) are(t *testing.T, want ...string) {
	t.Helper()
	if !slices.Equal(*n, want) {
		t.Errorf("got  %q\nwant %q", *n, want)
	}
}

func TestANewListStopsAPartyUntilPeopleDecide(t *testing.T) {
	t.Parallel()
	b := openScreenedBooks(t)
	c, ctx := b.through(nil, 0), t.Context()
	var log notes
	observe := func() ledger.Party {
		party, err := c.Party(ctx, "ann")
		_, errPost := c.Post(ctx, paying("ann", "sales", 1))
		log.add(errors.Join(err, errPost), party.Status, party.Set)
		return party
	}
	standing, err := c.PutParty(ctx, "ann", ledger.NewParty{Type: "person", Name: "Annika Drevholm", Accounts: []string{"ann"}})
	log.add(err, standing)
	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n")
	observe()
	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n4,person,Annika Drevholm,,\n")
	id := observe().CaseID
	found, err := c.Case(ctx, id)
	log.add(err, found.Party, found.Status, len(found.Hits))
	b.decide(id, screening.Block)
	observe()
	b.decide(id, screening.Release)
	observe()
	for each, err := range c.Cases(ctx, url.Values{"status": {"released"}}) {
		log.add(err, each.ID == id, each.Hits[0].Entry)
	}
	log.are(t, "{ann clear 1}", "clear 2", "review 3 account_frozen", "ann open 1", "blocked 3 account_frozen", "clear 3", "true 4")
	checkHealth(t, b.node)
}

func TestAHoldIsCapturedOnlyUnderTheNewestList(t *testing.T) {
	t.Parallel()
	b := openScreenedBooks(t)
	c, ctx := b.through(nil, 0), t.Context()
	var log notes
	payee := ledger.NewScreening{Type: "company", Name: "Marrowgate Mills", Account: "DE89370400440532013000", Reference: "pay-17"}
	first, _ := c.Screen(ctx, payee)
	hold, err := c.PlaceHold(ctx, ledger.NewHold{Debit: "ann", Credit: "sales", Amount: 100, Screening: first.ID})
	log.add(err, hold.Screening == first.ID)
	capture := func() {
		_, err := c.CaptureHold(ctx, hold.ID, ledger.Capture{Amount: new(int64(10)), Final: new(false)})
		log.add(err, b.available())
	}
	screenAgain := func() {
		again, err := c.Screen(ctx, payee)
		log.add(err, again.ID == first.ID, again.Status, again.Set)
	}
	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n")
	capture()
	screenAgain()
	capture()
	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n4,company,Marrowgate Mills,,\n")
	screenAgain()
	capture()
	shown, _ := c.Screening(ctx, first.ID)
	b.decide(shown.CaseID, screening.Reject)
	screenAgain()
	hold, err = c.ReleaseHold(ctx, hold.ID)
	log.add(err, hold.Captured, b.available())
	log.are(t, "true", "900 screening_not_clear", "true clear 2", "900", "true review 3", "900 screening_not_clear", "true rejected 3", "10 990")
	checkHealth(t, b.node)
}

func TestOnlyTheWebhookOfAKeyWithTheScopeHearsOfScreening(t *testing.T) {
	t.Parallel()
	b, shop := openScreenedBooks(t), newReceiver(t)
	must[any](t, b.client, "POST", "/webhooks", ledgerKey(t, b.node, "shop"), `{"url":"`+shop.URL+`/plain"}`)
	must[any](t, b.client, "POST", "/webhooks", b.key, `{"url":"`+shop.URL+`/scoped"}`)
	must[any](t, b.client, "PUT", "/parties/ann", b.key, `{"type":"person","name":"Temur Vorlane","accounts":["ann"]}`)
	must[any](t, b.client, "POST", "/screenings", b.key, `{"type":"any","name":"Example Trading"}`)
	must[any](t, b.client, "POST", "/transactions", b.key, `{"postings":[{"debit":"bank","credit":"ann","amount":5}]}`)
	typesAt := func(path string) (types []string) {
		for _, got := range shop.at(path) {
			types = append(types, got.Type)
		}
		return types
	}
	eventually(t, "both hear", func() bool {
		return len(shop.at("/scoped")) == 3 && slices.Contains(typesAt("/plain"), "transaction.created")
	})
	equalLists(t, "with the scope", []string{"party.updated", "screening.updated", "transaction.created"}, typesAt("/scoped"))
	equalLists(t, "without it", []string{"transaction.created"}, typesAt("/plain"))
	events := must[struct{ Items []json.RawMessage }](t, b.client, "GET", "/events", b.key, "").Items
	for _, got := range shop.at("/scoped") {
		if !slices.ContainsFunc(events, func(listed json.RawMessage) bool { return string(listed) == got.raw }) {
			t.Errorf("%s is not among the events %s", got.raw, events)
		}
	}
}

func TestAKeyOfABuiltInLedgerSeesNoCase(t *testing.T) {
	t.Parallel()
	b := openScreenedBooks(t)
	visitor := newClient(b.node.URL())
	t.Cleanup(visitor.close)
	must[any](t, visitor, "POST", "/api/auth/register", "", `{"email":"temur@example.org","password":"correct horse","name":"Temur Vorlane"}`)
	var opened []screening.Case
	eventually(t, "the customer has a case", func() bool {
		look(t, b.node, func(v *store.View) { opened, _ = store.Collect(screening.CasesOf(v, "aevion", nil), 1) })
		return len(opened) == 1
	})
	b.key = ledgerKey(t, b.node, "aevion.all")
	c := b.through(nil, 0)
	if _, err := c.Case(t.Context(), string(opened[0].ID)); ledger.Code(err) != "case_not_found" {
		t.Errorf("the case is answered with %v", err)
	}
	for each, err := range c.Cases(t.Context(), nil) {
		t.Errorf("the list has %+v, %v", each, err)
	}
}

func TestTheTypeScriptClientScreens(t *testing.T) {
	t.Parallel()
	want := "clear pay-17\ntrue\nreview screening_not_clear\nreview account_frozen\nowner 1\nparty open\nscreening open\n"
	openScreenedBooks(t).runTypeScript("coffer-typescript-screening", want)
}

// runTypeScript compiles a program of testdata/clients with the client, and compares what it prints.
func (b shopBooks) runTypeScript(name, want string) {
	t := b.t
	cache, _ := os.UserCacheDir() // Without one, the path leads nowhere.
	tsc, err := exec.LookPath(filepath.Join(cache, "coffer", "typescript", "node_modules", ".bin", "tsc"))
	if err != nil {
		t.Skip("there is no tsc: make typescript installs it")
	}
	dir := t.TempDir()
	for _, sources := range []string{"../ledger/client/typescript", "../../testdata/clients/" + name} {
		if err := os.CopyFS(dir, os.DirFS(sources)); err != nil {
			t.Fatal(err)
		}
	}
	program := exec.CommandContext(t.Context(), "sh", "-ec", `"$1" --ignoreConfig --strict --skipLibCheck --target es2022 --module nodenext main.ts; node main.js`, "sh", tsc)
	program.Dir = dir
	program.Env = append(os.Environ(), "URL="+b.node.URL(), "KEY="+b.key)
	got, err := program.CombinedOutput()
	if err != nil || string(got) != want {
		t.Errorf("%v: got\n%swant\n%s", err, got, want)
	}
}
