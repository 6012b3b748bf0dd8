package simulate

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"
)

// A consumer is a builder's program that keeps a copy of the ledger from one source alone.
const (
	fromWebhooks = "webhooks"
	fromEvents   = "events"
	fromTables   = "tables"
)

var consumerNames = []string{fromWebhooks, fromEvents, fromTables}

// errExcused marks what the node has told a consumer about a cause that the story has really brought about.
var errExcused = errors.New("it has been told why it is behind")

// ledgerCopy is the balances and the holds of a ledger.
type ledgerCopy struct {
	Accounts map[string]copiedAccount // by name
	Holds    map[string]copiedHold    // by id
}

type copiedAccount struct{ Debits, Credits, Held int64 }

type copiedHold struct {
	ID, Debit, Credit, Status   string
	Amount, Captured, Remaining int64
	ExpiresAt                   time.Time
}

type copiedPosting struct {
	Debit  string `parquet:"debit"`
	Credit string `parquet:"credit"`
	Amount int64  `parquet:"amount"`
}

func newLedgerCopy() ledgerCopy {
	return ledgerCopy{Accounts: map[string]copiedAccount{}, Holds: map[string]copiedHold{}}
}

func (c ledgerCopy) add(name string, more copiedAccount) {
	a := c.Accounts[name]
	c.Accounts[name] = copiedAccount{Debits: a.Debits + more.Debits, Credits: a.Credits + more.Credits, Held: a.Held + more.Held}
}

func (c ledgerCopy) post(postings []copiedPosting) {
	for _, p := range postings {
		c.add(p.Debit, copiedAccount{Debits: p.Amount})
		c.add(p.Credit, copiedAccount{Credits: p.Amount})
	}
}

// putHold replaces the earlier version of a hold.
func (c ledgerCopy) putHold(h copiedHold) {
	c.add(h.Debit, copiedAccount{Held: h.Remaining - c.Holds[h.ID].Remaining})
	c.Holds[h.ID] = h
}

func (c ledgerCopy) equals(other ledgerCopy) bool {
	return maps.Equal(c.Accounts, other.Accounts) && maps.Equal(c.Holds, other.Holds)
}

// event is what consumers read of an event of any type.
type event struct {
	ID, Type string
	Data     struct {
		copiedHold
		Name        string
		Postings    []copiedPosting
		LastEventID string
	}
}

// replay takes events in their order. It counts a transaction as often as it is given.
func replay(events []event) ledgerCopy {
	c := newLedgerCopy()
	for _, e := range events {
		switch {
		case e.Type == "account.created":
			c.add(e.Data.Name, copiedAccount{})
		case e.Type == "transaction.created":
			c.post(e.Data.Postings)
		case strings.HasPrefix(e.Type, "hold."):
			c.putHold(e.Data.copiedHold)
		}
	}
	return c
}

// readLedger returns what the consumers must arrive at. Its two lists do not come from the feed.
func (s *shop) readLedger() ledgerCopy {
	c := newLedgerCopy()
	for _, a := range listAll[struct {
		Name string
		copiedAccount
	}](s, "/accounts?") {
		c.Accounts[a.Name] = a.copiedAccount
	}
	for _, h := range listAll[copiedHold](s, "/holds?") {
		c.Holds[h.ID] = h
	}
	return c
}

// judgeConsumer lets a consumer catch up. Once the node has told it that it has everything, its copy must be right at once.
func (s *shop) judgeConsumer(name string) {
	catchUp := map[string]func() (ledgerCopy, error){fromWebhooks: s.copyFromWebhooks, fromEvents: s.copyFromEvents, fromTables: s.copyFromTables}[name]
	want := s.readLedger()
	s.await(noEventLost, func() error {
		got, err := catchUp()
		if errors.Is(err, errExcused) {
			s.logEvent("  the consumer of %s waits: %v", name, err)
			return nil
		}
		if err != nil || got.equals(want) {
			return err
		}
		before := want
		want = s.readLedger()
		if want.equals(before) {
			s.fail(noEventLost, "%s give a wrong copy (-ledger +copy):\n%s", name, cmp.Diff(want, got))
		}
		return errors.New("the ledger never stands still")
	})
}

// judgeConsumers is for a calm outside, which excuses nobody. It also notices a lost event that has left no trace in a copy.
func (s *shop) judgeConsumers() {
	for _, name := range consumerNames {
		s.judgeConsumer(name)
	}
	s.await(noEventLost, func() error {
		all := listAll[event](s, "/events?")
		err := s.pollEvents()
		return errors.Join(err, compareEvents(fromEvents, all, s.polled), compareEvents(fromWebhooks, all, s.receiver.takenEvents()))
	})
}

func compareEvents(name string, want, got []event) error {
	titles := func(events []event) (all []string) {
		for _, e := range events {
			all = append(all, e.ID+" "+e.Type)
		}
		return all
	}
	if slices.Equal(titles(want), titles(got)) {
		return nil
	}
	return fmt.Errorf("%s give another history (-ledger +copy):\n%s", name, cmp.Diff(titles(want), titles(got)))
}
