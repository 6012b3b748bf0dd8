package banklink

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/rail/bankexport"
	"coffer/http/rail/bankfile"
	"coffer/store"
)

// errStuck is about one batch that needs a person. It holds up no other.
var errStuck = errors.New("cannot be sent")

func stuck(b link.Batch, cause error) error {
	return fmt.Errorf("batch %d %w: %s", b.Number, errStuck, causeOf(cause))
}

// deliver takes a batch that is made or sending to the bank.
func (s *sender) deliver(ctx context.Context, b link.Batch) error {
	if b.Status == link.Sending && b.Progress != link.Whole {
		var err error
		b, err = s.withdraw(ctx, b.Number, b.Part)
		if err != nil {
			return err
		}
	}
	if b.Status == link.Sending && b.Progress == link.Whole {
		return s.finish(ctx, b)
	}
	if b.Status != link.Made {
		return nil
	}
	exported, content, err := s.contentOf(ctx, b)
	if err != nil {
		return err
	}
	// After a crash from here on, the copy stops the link of any restore that lacks the batch.
	if err := s.keepCopy(ctx, b, exported, content); err != nil {
		return err
	}
	// Of two clusters that have each written a copy, at least one sees the other's now.
	if err := s.guard(ctx); err != nil {
		return err
	}
	b, err = s.upload(ctx, b, bankfile.MessageID(exported), content)
	if err != nil {
		return err
	}
	return s.rename(ctx, b)
}

// contentOf returns the file of a batch. A copy counts only if the state has its hash, so whoever can
// write to the directory cannot change a payee.
func (s *sender) contentOf(ctx context.Context, b link.Batch) (exported payment.Batch, content []byte, err error) {
	var unwritable error
	err = s.view(ctx, func(v *store.View) error {
		if err := b.CheckPayouts(v); err != nil {
			return stuck(b, err)
		}
		exported, _ = payment.BatchOf(v, b.Tenant, b.Number)
		content, unwritable = bankexport.File(v, s.Personal, exported, bankfile.Pain001)
		return nil
	})
	switch {
	case err != nil:
		return exported, nil, err
	case b.SHA256 == "" && unwritable != nil:
		return exported, nil, stuck(b, unwritable)
	case b.SHA256 == "" || b.SHA256 == hashOf(content):
		return exported, content, nil
	}
	content, err = s.copies.readSent(bankfile.MessageID(exported) + ".xml")
	if err != nil || hashOf(content) != b.SHA256 {
		return exported, nil, stuck(b, errors.New("the leader's sent/ lacks the file as it was sent before"))
	}
	return exported, content, nil
}

func (s *sender) keepCopy(ctx context.Context, b link.Batch, exported payment.Batch, content []byte) error {
	if err := s.Gate.Pass(ctx); err != nil {
		return err
	}
	message := bankfile.MessageID(exported)
	if !exported.Forgotten {
		ours, err := s.copies.claim(message, strconv.FormatInt(int64(exported.At), 10))
		if err != nil {
			return err
		}
		if !ours {
			return s.halt(ctx, b.Number)
		}
	}
	spooled, err := s.copies.spoolBytes(content)
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(spooled) }()
	return keep(spooled, s.copies.path(sentDir, message+".xml"))
}

// finish goes on with an upload that an earlier attempt has committed. People may have given up on
// its payouts since, and then it must not be renamed.
func (s *sender) finish(ctx context.Context, b link.Batch) error {
	err := s.view(ctx, func(v *store.View) error { return b.CheckPayouts(v) })
	if link.ErrBatchState.Is(err) {
		return stuck(b, err)
	}
	if err != nil {
		return err
	}
	return s.rename(ctx, b)
}

// rename gives the committed upload to the bank. If it is gone, somebody has renamed it, or the bank
// has thrown it away. Nobody can tell which, so the batch counts as sent and is never uploaded again.
func (s *sender) rename(ctx context.Context, b link.Batch) error {
	if err := s.Gate.Pass(ctx); err != nil {
		return err
	}
	err := s.bank.Rename(b.Part, b.Name)
	switch {
	case errors.Is(err, fs.ErrExist):
		_ = s.bank.Remove(b.Part) // The bank has yet to take the same batch.
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	}
	_, err = submit(ctx, s.Engine, link.FinishSending, link.Renamed{Tenant: b.Tenant, Number: b.Number, Part: b.Part})
	return err
}
