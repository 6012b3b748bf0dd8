package task

import (
	"context"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/store"
)

// bankLead leads a bank.
type bankLead struct {
	Lead
	b *bank.Bank
}

func (l bankLead) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	v := l.b.View()
	defer v.Close()
	defer store.CatchArchiveError(&err)
	return read(v)
}

func (l bankLead) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	return l.b.Proposer().Propose(ctx, r)
}

func (l bankLead) Caller(context.Context) (caller fsm.Caller) {
	l.b.AsNode(func() { caller = l.b.Caller() })
	return caller
}

// depositor has a wallet and one subscription. The letter of a deposit is written from its entry.
type depositor struct {
	*bank.Bank
	courier              *Courier
	wallet, subscription store.ID
}

func newDepositor(t *testing.T, wants string) depositor {
	c, b, _ := shop(t)
	c.Surfaces()[0].Areas[0].Tellers["wallet.deposit"] = func(v *store.View, e outbox.Event) []api.Message {
		return []api.Message{{User: e.Users[0], Type: "deposit.completed", Data: ledger.FactAt(v, e.First-1).Amount}}
	}
	subscription := fsmtest.Must(b.Machine, outbox.AddSubscription, outbox.Subscribe{Surface: "aevion", Events: []string{wants}}).ID
	return depositor{b, c, b.Open("KZT", "", 0), subscription}
}

func (d depositor) deposit(amount ledger.Amount) {
	fsmtest.Must(d.Machine, wallet.DepositFunds, wallet.Payment{Wallet: d.wallet, Amount: amount, Booking: bank.Deposits})
}

// work passes until a task has nothing left to do, or fails.
func (d depositor) work(task Task) error {
	for {
		var due bool
		d.Read(func(v *store.View) { _, due = task.Next(v, d.Clock) })
		if !due {
			return nil
		}
		if err := task.Pass(d.Context(), bankLead{b: d.Bank}); err != nil {
			return err
		}
	}
}

// heard lists the data of the queued letters, oldest first.
func (d depositor) heard() (data []string) {
	d.Read(func(v *store.View) {
		for _, delivery := range outbox.Deliveries(v, d.subscription, nil) {
			words := strings.Fields(d.courier.Personal.In(v).Text(outbox.LetterOf(v, delivery).Body))
			data = append([]string{words[len(words)-1]}, data...)
		}
	})
	return data
}

func TestAnEventInAnUnreadableFileWaitsAndHoldsUpNoOther(t *testing.T) {
	d := newDepositor(t, "deposit.completed")
	d.deposit(1)
	mountFirst := d.ArchiveAway()
	d.deposit(2)
	mountSecond := d.ArchiveAway()
	d.deposit(3)
	d.Equal(d.work(d.courier.Tell(outbox.Singles)), nil)
	d.Equal(d.heard(), []string{"3"})

	mountSecond()
	err := d.work(d.courier.TellPostponed())
	if !lacksArchive(err) || !strings.Contains(err.Error(), "events (1) cannot be sent") {
		t.Errorf("with one file missing the task ends with %v", err)
	}
	d.Equal(d.heard(), []string{"3", "2"})

	mountFirst()
	d.Equal(d.work(d.courier.TellPostponed()), nil)
	d.Equal(d.work(d.courier.Tell(outbox.Singles)), nil)
	d.Equal(d.heard(), []string{"3", "2", "1"})
}

func TestAnEventWhoseTellerMeetsTheArchiveIsPostponedToo(t *testing.T) {
	d := newDepositor(t, "wallet.opened")
	d.courier.Surfaces()[0].Areas[0].Tellers["wallet.opened"] = func(v *store.View, e outbox.Event) []api.Message {
		return []api.Message{{User: e.Users[0], Type: "wallet.opened", Data: ledger.FactAt(v, 0).Entry.Index}}
	}
	mount := d.ArchiveAway()
	d.Equal(d.work(d.courier.Tell(outbox.Singles)), nil)
	d.Equal(len(d.heard()), 0)
	mount()
	d.Equal(d.work(d.courier.TellPostponed()), nil)
	d.Equal(d.heard(), []string{"0"})
}

func TestEachEntryOfAPostponedBatchIsToldOnce(t *testing.T) {
	d := newDepositor(t, "balance.updated")
	fsmtest.Must(d.Machine, sell, fsm.Nothing{})
	d.ArchiveAway()
	d.Equal(d.work(d.courier.Tell(outbox.Batches)), nil)
	d.Equal(len(d.heard()), 0)
	d.Equal(d.work(d.courier.TellPostponed()), nil)
	d.Equal(len(d.heard()), 3)
}

func TestTheNextLeaderDoesNotReadSealedEventsAgain(t *testing.T) {
	d := newDepositor(t, "refund.issued")
	d.deposit(1)
	leader := d.courier.Tell(outbox.Singles)
	told := func() (position uint64) {
		d.Equal(d.work(leader), nil)
		d.Read(func(v *store.View) { position = outbox.Told(v, outbox.Singles).Event })
		return position
	}
	d.Equal(told(), uint64(0))
	d.Seal()
	position := told()
	d.Read(func(v *store.View) { d.Equal(position, outbox.Length(v)) })
}
