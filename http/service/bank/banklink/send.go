package banklink

import (
	"cmp"
	"context"
	"errors"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/folder"
	"coffer/http/service/bank/banklink/pgp"
	"coffer/store"
)

func (w *worker) sending() *duty { return &duty{worker: w, direction: link.Send, attempt: w.send} }

// sender is one attempt to send.
type sender struct {
	*worker
	bank *folder.Folder
	keys keys
}

// send finishes the batches that are on their way, and makes new ones: of instant payouts always, and of
// the others on an occasion. It tries all that
// it can before it makes one, because payouts can be cancelled only until then.
func (w *worker) send(ctx context.Context, why occasion) error {
	days, err := calendarOf(w.config.Calendar)
	if err != nil {
		return err
	}
	bank, k, err := w.open(ctx, &w.config, w.config.Send)
	if err != nil {
		return err
	}
	defer func() { _ = bank.Close() }() // Each write was answered before.
	s := sender{worker: w, bank: bank, keys: k}
	if _, err := s.wrap(nil); err != nil {
		return err
	}
	if err := w.guard(ctx); err != nil {
		return err
	}
	var outgoing []link.Batch
	order := w.order()
	order.Today = store.TimeOf(days.dayOf(w.Clock()))
	order.IsClosed = days.isClosed
	err = w.view(ctx, func(v *store.View) error {
		outgoing = link.Outgoing(v, w.ref.Tenant)
		order.ApprovedBy = v.Applied().Time
		return nil
	})
	if err != nil {
		return err
	}
	var firstStuck error
	for _, b := range outgoing {
		err := s.deliver(ctx, b)
		if err != nil && !errors.Is(err, errStuck) {
			return err
		}
		firstStuck = cmp.Or(firstStuck, err)
	}
	instant := order
	instant.Instant = true
	err = s.export(ctx, instant)
	if err == nil && (why.asked || why.cutoff) {
		err = s.export(ctx, order)
	}
	return cmp.Or(err, firstStuck)
}

func (w *worker) order() bankexport.Order {
	return bankexport.Order{Tenant: w.ref.Tenant, Format: cmp.Or(w.config.Format, bankfile.Pain001)}
}

// hasInstantWork reports whether an instant payout may leave now, or has to be recorded as left out. A payout that a guard
// stops is no work until that ends.
func (w *worker) hasInstantWork(v *store.View) bool {
	for range payment.InstantPayouts(v, w.ref.Tenant) {
		order := w.order()
		order.Instant = true
		plan, err := order.Plan(v, w.Personal, store.TimeOf(w.Clock()))
		if err != nil {
			return !payment.ErrNothingApproved.Is(err) // The attempt reports any other.
		}
		return len(plan.Payouts) > 0 || plan.Omissions != nil
	}
	return false
}

// export sends one batch after another, until no payout of the order is left that a file can take.
func (s *sender) export(ctx context.Context, order bankexport.Order) error {
	for {
		plan, err := s.plan(ctx, order)
		if payment.ErrNothingApproved.Is(err) {
			return nil
		}
		if err != nil || plan.NoneFit != nil {
			return err
		}
		b, err := submit(ctx, s.Engine, link.MakeBatch, link.Making{
			Link: s.ref, Only: plan.Export.Only, Date: plan.Export.Date, Unaddressed: plan.Export.Unaddressed, ACH: plan.Export.ACH,
		})
		if payment.ErrNothingApproved.Is(err) {
			continue // These were cancelled or exported meanwhile.
		}
		if err != nil {
			return err
		}
		err = s.deliver(ctx, b)
		if err != nil && !errors.Is(err, errStuck) { // The next attempt reports a batch that is stuck.
			return err
		}
	}
}

// plan chooses the next batch, and records the payouts that are left out, which raises their alarm.
func (s *sender) plan(ctx context.Context, order bankexport.Order) (plan bankexport.Plan, err error) {
	err = s.view(ctx, func(v *store.View) (err error) {
		plan, err = order.Plan(v, s.Personal, store.TimeOf(s.Clock()))
		return err
	})
	if err == nil && plan.Omissions != nil {
		_, err = payment.LeaveOut.Submit(step{ctx, link.Operator}, s.Proposer, *plan.Omissions)
	}
	return plan, err
}

// wrap returns a file as the bank gets it.
func (s *sender) wrap(content []byte) ([]byte, error) {
	if s.keys.bank == nil {
		return content, nil
	}
	return pgp.Seal(content, s.keys.own, s.keys.bank)
}
