package contract

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/admin"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/bank/banklink/double"
	"coffer/node"
	"coffer/node/command/operator"
	"coffer/store"
)

const shopIBAN = "DE89370400440532013000"

// outside is the bank of the ledger shop, and the operator who carries its files. No route of an API does
// their work, so scripts ask for it with POST /outside/ACT, which never reaches the node. The method act lists the acts.
type outside struct {
	t        *testing.T
	node     *node.Node
	operator *operator.Operator
	tenant   string // whose bank it is
	bank     *double.Bank
	api      http.RoundTripper // gets all other requests
}

func newOutside(t *testing.T, n *node.Node, dataDir string, api http.RoundTripper) *outside {
	return &outside{t, n, operator.NewOperator(dataDir), "shop", double.New(shopIBAN, "EUR", clocktest.Now()), api}
}

// outsideWish is the body of any act.
type outsideWish struct {
	admin.Bind
	double.Handling
	ID       string // of a payout or a line
	Date     string // of a statement; today if it is empty
	Bookings []double.Movement
}

// RoundTrip implements http.RoundTripper.
func (o *outside) RoundTrip(r *http.Request) (*http.Response, error) {
	act, isOutside := strings.CutPrefix(r.URL.Path, "/outside/")
	if !isOutside {
		return o.api.RoundTrip(r)
	}
	var wish outsideWish
	body := json.NewDecoder(r.Body)
	body.DisallowUnknownFields()
	if err := body.Decode(&wish); err != nil {
		return nil, err
	}
	o.must(act, wish)
	answer := httptest.NewRecorder()
	answer.WriteHeader(http.StatusNoContent)
	return answer.Result(), nil
}

// must does an act, and imports the files that the bank has written meanwhile.
func (o *outside) must(act string, wish outsideWish) {
	o.t.Helper()
	if err := errors.Join(o.act(act, wish), o.importFiles()); err != nil {
		o.t.Fatalf("%s: %v", act, err)
	}
}

func (o *outside) act(act string, wish outsideWish) (err error) {
	switch act {
	case "bind":
		_, err = o.operator.Bind(o.t.Context(), wish.Bind)
	case "retire":
		_, err = o.operator.Retire(o.t.Context(), wish.Tenant, wish.BankAccount)
	case "approve", "reject":
		_, err = o.operator.DecidePayout(o.t.Context(), act, wish.ID)
	case "dismiss":
		_, err = o.operator.DismissLine(o.t.Context(), wish.ID, "Not ours")
	case "undo":
		err = o.undo(wish.ID)
	case "correction":
		o.requestCorrection(wish.Date)
	case "batch":
		err = o.sendBatch(wish.Handling)
	case "ach":
		err = o.payByACH(wish.Tenant)
	case "correct":
		err = o.correct(wish.ID)
	case "return":
		o.bank.BringBack(strings.TrimPrefix(wish.ID, "po_"))
	case "statement":
		err = o.state(wish.Date, wish.Bookings)
	default:
		err = errors.New("there is no such act")
	}
	return err
}

// undo submits the command that the console submits once two treasurers have agreed to undo the booking of a line.
func (o *outside) undo(line string) error {
	var key identity.Key
	look(o.t, o.node, func(v *store.View) {
		l, _ := book.Find(v, o.tenant)
		key = book.Keys(v, l)[0]
	})
	_, err := book.UndoLine.Submit(askedBy(o.t, key.Actor()), o.node, book.Undoing{Line: store.ID(line)})
	return err
}

// requestCorrection lets an accountant ask for a posting of one minor unit from bank to ann, which then waits for a colleague.
func (o *outside) requestCorrection(date string) {
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		o.t.Fatal(err)
	}
	who := signUp(o.t, o.node, "alma")
	operate(o.t, o.node, identity.GrantRole, identity.RoleChange{Subject: subject(who), Role: identity.Accountant})
	draft := book.Draft{Postings: []book.Posting{bank.Move("bank", "ann", 1)}, Day: ledger.DayOf(store.TimeOf(day))}
	accountant := fsm.Actor{Kind: fsm.User, Tenant: identity.AEVION, ID: who.id, Session: who.session}
	submit(o.t, o.node, accountant, clerk.Do, clerk.TaskOf(o.tenant, book.Post, draft))
}

// sendBatch gives the bank a pain.001, which it answers with a pain.002.
func (o *outside) sendBatch(h double.Handling) error {
	var file bytes.Buffer
	if _, err := o.operator.ExportPayouts(o.t.Context(), "shop", "pain.001", 0, &file); err != nil {
		return err
	}
	_, err := o.bank.Receive(file.Bytes(), h)
	return err
}

// payByACH makes the bank one in the US, and that of a tenant. It switches the sandbox off.
func (o *outside) payByACH(tenant string) error {
	profile := admin.ACHProfile{Routing: "123456780", CompanyID: "1999999999"}
	o.tenant = tenant
	o.bank = double.NewUS(double.New("4400123456", "USD", clocktest.Now()), double.US{Routing: profile.Routing, CompanyID: profile.CompanyID})
	if _, err := o.operator.SetACHProfile(o.t.Context(), tenant, profile, true); err != nil {
		return err
	}
	off := "0"
	_, err := o.operator.Change(o.t.Context(), "COFFER_SANDBOX", &off)
	return err
}

// correct gives the bank a NACHA file, and has it answer one of its payouts with another account number.
func (o *outside) correct(payout string) error {
	var file bytes.Buffer
	if _, err := o.operator.ExportPayouts(o.t.Context(), o.tenant, "nacha", 0, &file); err != nil {
		return err
	}
	if _, err := o.bank.Receive(file.Bytes(), double.Handling{}); err != nil {
		return err
	}
	_, digits, _ := strings.Cut(payout, "_")
	o.bank.Correct(digits, double.Correction{Account: "7700999"})
	return nil
}

// state has the bank write a camt.053 with what it has paid and got back since the last one, and with further bookings.
func (o *outside) state(date string, bookings []double.Movement) error {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		return err
	}
	o.bank.Today, err = time.Parse(time.DateOnly, cmp.Or(date, clocktest.Now().In(berlin).Format(time.DateOnly)))
	if err != nil {
		return err
	}
	for _, m := range bookings {
		o.bank.Book(m)
	}
	o.bank.State()
	return nil
}

func (o *outside) importFiles() error {
	for _, file := range o.bank.Outbox {
		path := filepath.Join(o.t.TempDir(), file.Name)
		if err := os.WriteFile(path, []byte(file.Text), 0o600); err != nil {
			return err
		}
		if _, err := o.operator.ImportFile(o.t.Context(), o.tenant, path); err != nil {
			return fmt.Errorf("import %s: %w", file.Name, err)
		}
	}
	o.bank.Outbox = nil
	return nil
}
