package banklink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankcopy"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// errStuck is about one batch that needs a person. It holds up no other.
var errStuck = errors.New("cannot be sent")

func stuck(b link.Batch, cause error) error {
	return fmt.Errorf("batch %d %w: %s", b.Number, errStuck, causeOf(cause))
}

// deliver takes a batch that is made or sending to the bank.
func (s *sender) deliver(ctx context.Context, b link.Batch) error {
	if b.DirectSize > 0 {
		return s.endDirectUpload(ctx, link.Renamed{Tenant: b.Tenant, Number: b.Number, Part: b.Part})
	}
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
	b, err := s.recheck(ctx, b)
	if err != nil || b.Status != link.Made {
		return err
	}
	if b.Count == 0 {
		return s.dropCopy(ctx, b)
	}
	return s.start(ctx, b)
}

// start sends a batch that is made.
func (s *sender) start(ctx context.Context, b link.Batch) error {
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
	if s.config.Direct {
		return s.uploadDirectly(ctx, b, bankfile.MessageID(exported), content)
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
		content, unwritable = bankexport.File(v, s.Personal, exported, cmp.Or(b.Format, bankfile.Pain001))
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
	for _, ending := range endings {
		content, err = s.copies.readSent(bankfile.MessageID(exported) + ending)
		if err == nil && hashOf(content) == b.SHA256 {
			return exported, content, nil
		}
		if bankcopy.IsUnreadable(err) {
			return exported, nil, stuck(b, err)
		}
	}
	return exported, nil, stuck(b, errors.New("the bank connection's folder sent/ on the leader node lacks the file that was sent the first time: copy it there from the node that sent it"))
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
	key, err := readCopyKey(ctx, s.Reader, fsm.Stale)
	if err != nil {
		return err
	}
	spooled, err := s.copies.spoolCopy(key, writing(content))
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(spooled) }()
	return keep(spooled, s.copies.path(sentDir, message+endingOf(content)))
}

// dropCopy removes the copy of a batch that has lost all its payouts, which a restore would otherwise count as sent.
func (s *sender) dropCopy(ctx context.Context, b link.Batch) error {
	return s.view(ctx, func(v *store.View) error {
		exported, _ := payment.BatchOf(v, b.Tenant, b.Number)
		for _, ending := range endings {
			_ = os.Remove(s.copies.path(sentDir, bankfile.MessageID(exported)+ending)) // There is at most one.
		}
		return nil
	})
}

// finish goes on with an upload that an earlier attempt has committed. People may have given up on
// its payouts since, or one may have been stopped, and then it must not be renamed.
func (s *sender) finish(ctx context.Context, b link.Batch) error {
	err := s.view(ctx, func(v *store.View) error { return b.CheckPayouts(v) })
	if link.ErrBatchState.Is(err) {
		return stuck(b, err)
	}
	if err != nil {
		return err
	}
	if _, err := s.bank.Stat(b.Part); !errors.Is(err, fs.ErrNotExist) {
		if _, err := s.recheck(ctx, b); err != nil {
			return err
		}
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
