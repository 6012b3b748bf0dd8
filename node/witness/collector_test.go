package witness

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/node/task"
	"coffer/store"
)

// leader is a machine that publishes checkpoints and collects cosignatures when it is told to.
type leader struct {
	task.Lead
	mutex     sync.Mutex // the machine is for one goroutine
	bank      *bank.Bank
	signer    checkpoint.Signer
	collector Collector
	alerts    []string
	wallets   int
}

func newLeader(t *testing.T) *leader {
	l := &leader{bank: bank.New(t, fsmtest.Options{})}
	l.collector = Collector{
		Client: http.DefaultClient, Logger: quiet, failures: map[settings.Witness]failure{},
		Alert: func(text string, _ ...any) { l.alerts = append(l.alerts, text) },
	}
	keys := checkpoint.Keys{Log: [32]byte(logKey(1).Public().(ed25519.PublicKey))}
	l.bank.Read(func(v *store.View) { l.signer = must(checkpoint.SignerFor(v, keys)) })
	return l
}

func (l *leader) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return l.bank.Proposer().Propose(ctx, r)
}

func (l *leader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func (l *leader) Caller(context.Context) (c fsm.Caller) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.bank.AsNode(func() { c = l.bank.Caller() })
	return c
}

func (l *leader) sign(size uint64, root ledgerchain.Hash) []byte {
	c := ledgerchain.Checkpoint{Origin: l.signer.Origin(), Size: size, Root: root}
	return must(c.Sign(must(ledgerchain.NewSigner(c.Origin, logKey(1)))))
}

// grow publishes a checkpoint with more entries.
func (l *leader) grow() checkpoint.Signed {
	l.wallets++
	l.bank.Advance(store.Hour)
	l.bank.As(l.bank.Customer(fmt.Sprint("user", l.wallets)))
	l.bank.Open("KZT", "main", 100)
	var tree ledgerchain.Tree
	l.bank.Read(func(v *store.View) { tree = must(ledgerchain.StateOf(v)).Tree })
	p := checkpoint.Publication{Note: l.sign(tree.Size(), tree.Root()), Tree: tree.AppendBytes(nil), Keys: l.signer.Keys}
	l.bank.AsNode(func() { fsmtest.Must(l.bank.Machine, checkpoint.Publish, p) })
	return l.latest()
}

func (l *leader) latest() (s checkpoint.Signed) {
	l.bank.Read(func(v *store.View) { s, _ = checkpoint.Latest(v) })
	return s
}

// collect ends all pauses, makes a pass, and returns who has cosigned the latest checkpoint.
func (l *leader) collect() []string {
	for w, f := range l.collector.failures {
		f.retry = task.Interval{Length: f.retry.Length}
		l.collector.failures[w] = f
	}
	must(0, l.collector.pass(context.Background(), l))
	return l.latest().Witnesses
}

func (l *leader) lag(key string) (lag checkpoint.Lag) {
	l.bank.Read(func(v *store.View) { lag, _ = checkpoint.LagOf(v, key) })
	return lag
}

func serve(t *testing.T, h http.Handler) string {
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return server.URL
}

func TestAWitnessThatIsAwayOnlyLags(t *testing.T) {
	l := newLeader(t)
	w, here := newWitness(t, l.signer.LogKey())
	_, away := newWitness(t, l.signer.LogKey())
	down := serve(t, http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) { out.WriteHeader(502) }))
	l.bank.Set("COFFER_WITNESSES", away+" "+down+","+here+" "+serve(t, w.Handler(quiet)))
	first := l.grow()
	l.bank.Equal(l.collect(), []string{here})
	second, third := l.grow(), l.grow()
	l.bank.Equal(l.lag(here), checkpoint.Lag{Entries: third.Size - first.Size, Since: second.At})
	l.bank.Equal(l.collect(), []string{here})
	l.bank.Equal(l.lag(here), checkpoint.Lag{})
	l.bank.Equal(l.lag(away), checkpoint.Lag{Entries: third.Size, Since: first.At})
	l.bank.Equal(l.collector.failures[settings.Witness{Key: away, URL: down}].retry.Length, 2*firstPause)
	l.bank.Equal(len(l.alerts), 0)
}

func TestALostAnswerIsMadeUpFor(t *testing.T) {
	l := newLeader(t)
	w, key := newWitness(t, l.signer.LogKey())
	l.bank.Set("COFFER_WITNESSES", key+" "+serve(t, w.Handler(quiet)))
	must(w.Cosign(append([]byte("old 0\n\n"), l.grow().Note...), time.Now()))
	l.grow()
	l.bank.Equal(l.collect(), []string{key})
	l.bank.Read(func(v *store.View) {
		_, due := l.collector.next(v, 0)
		l.bank.Equal(due, false)
	})
}

func TestTheOperatorHearsOnceOfEachNo(t *testing.T) {
	for alert, otherTree := range map[string]uint64{"does not prove that the new checkpoint extends": 1, "cosigned covers 1000 entries": 1000, "cosignature_invalid": 0} {
		t.Run(alert, func(t *testing.T) {
			l := newLeader(t)
			w, key := newWitness(t, l.signer.LogKey())
			if otherTree > 0 {
				must(w.Cosign(append([]byte("old 0\n\n"), l.sign(otherTree, ledgerchain.Hash{1})...), time.Now()))
			} else {
				_, key = newWitness(t, l.signer.LogKey()) // somebody else answers
			}
			l.bank.Set("COFFER_WITNESSES", key+" "+serve(t, w.Handler(quiet)))
			for range 2 {
				l.grow()
				l.bank.Equal(len(l.collect()), 0)
			}
			if len(l.alerts) != 1 || !strings.Contains(l.alerts[0], alert) {
				t.Errorf("alerts: %q", l.alerts)
			}
		})
	}
}
