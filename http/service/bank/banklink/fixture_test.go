package banklink

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api/egress"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/folder"
	"coffer/store"
)

const (
	tenant   = identity.Qash
	firstKey = "the-data-key-of-the-link-tests!!!!"
	iban     = "DE89370400440532013000"
)

var (
	named   = link.Named{Tenant: tenant}
	errLost = errors.New("the answer is lost")
)

// site is a cluster with a running link to two directories. Tests make the leader's steps themselves.
type site struct {
	*bank.Partner
	engine   *Engine
	log      *sharedLog
	in, out  string // the bank's folders
	secrets  map[string]string
	dataKeys string // as in COFFER_DATA_KEY
}

// sharedLog lets goroutines use a test machine. Each command is a step for folder.Intercept too.
type sharedLog struct {
	sync.Mutex
	machine *fsmtest.Machine
}

func (l *sharedLog) Read(ctx context.Context, _ fsm.Level, read func(*store.View) error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	v := l.machine.View()
	defer v.Close()
	return read(v)
}

func (l *sharedLog) Propose(ctx context.Context, r fsm.Request) (outcome fsm.Outcome, err error) {
	if ctx.Err() != nil {
		return outcome, ctx.Err()
	}
	err = folder.Intercept(r.Command, func() (err error) {
		l.Lock()
		defer l.Unlock()
		outcome, err = l.machine.Proposer().Propose(ctx, r)
		return err
	})
	return outcome, err
}

func (l *sharedLog) Try(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	return l.machine.Proposer().Try(ctx, r)
}

func (l *sharedLog) now() time.Time {
	l.Lock()
	defer l.Unlock()
	return l.machine.Clock.Std()
}

func newSite(t *testing.T, values Values) *site {
	t.Helper()
	return newSiteWith(t, values, fsmtest.Options{})
}

func newSiteWith(t *testing.T, values Values, options fsmtest.Options) *site {
	t.Helper()
	s := &site{Partner: bank.New(t, options).NewPartner().OnBankRail(), in: t.TempDir(), out: t.TempDir(), secrets: map[string]string{}}
	s.Set("QASH_BANK_ACCOUNT", "Qash SAS;"+iban+";COBADEFFXXX")
	s.Set("QASH_HOLDER_ADDRESS", ";;;Köln;DE")
	s.Book(payment.Funded, 100_000, "seed")
	s.Deposit(s.Pesos, 100_000)
	s.dataKeys = firstKey
	s.equip(t.TempDir())
	first, err := s.engine.Personal.First()
	s.must(err)
	s.AsNode(func() { fsmtest.Must(s.Machine, identity.UseKeyVersion, first) })
	s.set(values, nil)
	s.start()
	return s
}

func (s *site) equip(dir string) {
	s.log = &sharedLog{machine: s.Machine}
	given, err := secret.NewDataKeys(s.dataKeys)
	s.must(err)
	keys, err := personal.New(personal.Options{Given: given, Reader: s.log})
	s.must(err)
	s.engine = &Engine{
		Machine:  Machine{Dir: dir, DataKeys: given, Gate: egress.Gate{}, Secret: func(name string) (string, error) { return s.secrets[name], nil }},
		Importer: bankimport.Importer{Reader: s.log, Proposer: s.log, Personal: keys},
		Node:     fsm.Actor{Kind: fsm.Node, ID: "node-1"}, Clock: s.log.now, Logger: slog.New(slog.DiscardHandler),
	}
}

// clone is another cluster with the same state, folders and copies.
func (s *site) clone(t *testing.T) *site {
	other := *s
	other.Partner = &bank.Partner{Bank: bank.New(t, fsmtest.Options{})}
	for _, entry := range s.History()[len(other.History()):] {
		other.Deliver(other.Log(entry.Type, entry.Data))
	}
	other.Clock = s.Clock + 100
	other.equip(s.engine.Dir)
	return &other
}

func (s *site) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(causeOf(err))
	}
}

// order has an operator submit a command.
func order[In, Out any](s *site, c fsm.Command[In, Out], in In) Out {
	s.Helper()
	s.log.Lock()
	defer s.log.Unlock()
	out, err := c.Submit(step{s.Context(), bank.Root}, s.Proposer(), in)
	s.must(err)
	return out
}

func addressOf(dir string) string { return "file:///" + strings.TrimPrefix(filepath.ToSlash(dir), "/") }

func (s *site) set(values Values, bankKey []byte) {
	values.Send = addressOf(s.in)
	values.Fetch = addressOf(s.out)
	config, err := values.Config(tenant, bankKey)
	s.must(err)
	order(s, link.Set, config)
}

func (s *site) start() {
	survey, err := s.engine.Survey(s.Context(), s.log, tenant)
	s.must(err)
	starting := link.Starting{Tenant: tenant, Revision: s.leader().ref.Revision, Lost: survey.Lost}
	s.Read(func(v *store.View) { starting.Epoch = link.Epoch(v) })
	order(s, link.Start, starting)
}

// leader is a worker that remembers nothing.
func (s *site) leader() (w *worker) {
	s.Read(func(v *store.View) {
		l, _ := link.Of(v, tenant)
		w = s.engine.workerOf(&l)
	})
	return w
}

// run has a new leader send and fetch at a person's request.
func (s *site) run() error {
	order(s, link.Run, named)
	return errors.Join(s.leader().sending().step(s.Context()), s.leader().fetching().step(s.Context()))
}

// pay orders a payout of 4.00 to an account, and returns the digits by which the bank knows it.
func (s *site) pay(to string) string {
	key, err := s.engine.Personal.Of(s.Context(), "")
	s.must(err)
	payee := payment.BankAccount{Number: to, Owner: "Ann Example"}
	payee.Address.Town = "Cali"
	payee.Address.Country = "CO"
	payout := bank.Payout(400, rand.Text())
	payout.Payout.Destination = personal.SealValue(key, payee)
	return strings.TrimPrefix(string(fsmtest.Must(s.Machine, payment.OrderPayout, payout).ID), "pay_")
}

func (s *site) payout(digits string) (p payment.Payment) {
	s.Read(func(v *store.View) { p, _ = payment.PayoutByDigits(v, tenant, digits) })
	return p
}

func (s *site) status() (status Status) {
	s.Read(func(v *store.View) {
		l, _ := link.Of(v, tenant)
		status = StatusOf(v, s.engine.Personal.In(v), &l, 100)
	})
	return status
}

// shows compares the statuses of all batches and files, followed by the kinds of the alarms.
func (s *site) shows(want string) {
	s.Helper()
	var words []string
	status := s.status()
	for _, b := range status.Batches {
		words = append(words, string(b.Status))
	}
	for _, f := range status.Files {
		words = append(words, string(f.Status))
	}
	words = append(words, strings.Fields(s.alarms())...)
	if strings.Join(words, " ") != want {
		s.Fatalf("got %q, want %q: %+v", words, want, status)
	}
}

func (s *site) alarms() string {
	var kinds []string
	s.Read(func(v *store.View) {
		for _, a := range link.Alarms(v) {
			kinds = append(kinds, a.Kind)
		}
	})
	return strings.Join(kinds, " ")
}

func (s *site) names(dir string) (names []string) {
	entries, err := os.ReadDir(dir)
	s.must(err)
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

func (s *site) kept(dir string) string { return s.engine.copiesOf(tenant).path(dir, "") }

// intercept runs a function in place of each command and each step at a folder, until the test ends.
func (s *site) intercept(with func(step string, do func() error) error) {
	before := folder.Intercept
	folder.Intercept = with
	s.Cleanup(func() { folder.Intercept = before })
}
