package banklink

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// Copy is a file in sent/.
type Copy struct {
	Name    string
	Number  uint64
	message string
}

// Survey is how sent/ differs from the books.
type Survey struct {
	Unknown []Copy      // batches that the books lack
	Lost    []link.Lost // batches that they have from coffer payment resume, and the link does not
}

// Survey compares the copies of a tenant with the latest state. Unknown also has the batches that UnknownAtOtherBanks finds.
func (m Machine) Survey(ctx context.Context, reader fsm.Reader, tenant string) (s Survey, err error) {
	dir := m.copiesOf(tenant)
	all, err := dir.sent()
	if err != nil {
		return s, err
	}
	var lost []Copy
	err = reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		for _, c := range all {
			b, known := c.batch(v, tenant)
			_, linked := link.BatchOf(v, tenant, b.Number)
			if !known {
				s.Unknown = append(s.Unknown, c)
			} else if b.Forgotten && !linked {
				lost = append(lost, Copy{Name: c.Name, Number: b.Number})
			}
		}
		return nil
	})
	if err != nil {
		return s, err
	}
	elsewhere, err := m.UnknownAtOtherBanks(ctx, reader, tenant)
	if err != nil {
		return s, err
	}
	s.Unknown = append(s.Unknown, elsewhere...)
	for _, c := range lost {
		content, err := dir.readSent(c.Name)
		if err != nil {
			return s, fmt.Errorf("%s: %w", dir.path(sentDir, c.Name), err)
		}
		sent, err := bankfile.ReadSent(tenant, content)
		if err != nil {
			return s, fmt.Errorf("%s %w", dir.path(sentDir, c.Name), err)
		}
		s.Lost = append(s.Lost, link.Lost{Number: c.Number, Count: int64(len(sent.Payouts)), SHA256: hashOf(content)})
	}
	return s, nil
}

// UnknownAtOtherBanks returns the batches that the books lack, and that were sent from the other bank accounts of the tenant's
// ledger. Their payouts could be ordered again, and leave from this one. It goes by the folders of copies, because a restore may
// have lost a whole bank account. Each name includes its folder.
func (m Machine) UnknownAtOtherBanks(ctx context.Context, reader fsm.Reader, tenant string) (unknown []Copy, err error) {
	root := m.DirOf(tenant)
	folders, _ := os.ReadDir(root) // A missing directory has no copies, and the link reports any other fault of it.
	for _, folder := range folders {
		other := folder.Name()
		if other == tenant || payment.LedgerOf(other) != payment.LedgerOf(tenant) {
			continue
		}
		all, err := copies{root, other, m.DataKeys}.sent()
		if err != nil {
			return nil, err
		}
		err = reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
			for _, c := range all {
				if _, known := c.batch(v, other); !known {
					c.Name = path.Join(other, sentDir, c.Name)
					unknown = append(unknown, c)
				}
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return unknown, nil
}

// sent lists the files of sent/ that are named after a MsgId. A batch is committed before its copy is
// written, so a linearizable read after this call knows all that this cluster has made.
func (c copies) sent() (all []Copy, err error) {
	entries, err := os.ReadDir(c.path(sentDir, ""))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range entries {
		message := messageOf(entry.Name())
		number, isBatch := bankfile.BatchNumber(message)
		if isBatch {
			all = append(all, Copy{entry.Name(), number, message})
		}
	}
	return all, err
}

// messageOf returns the MsgId in the name of a batch's file.
func messageOf(name string) string {
	name = strings.TrimSuffix(name, ".pgp")
	for _, ending := range endings {
		name = strings.TrimSuffix(name, ending)
	}
	return name
}

// batch finds the batch of a copy. One whose number was taken has been entered under another.
func (c Copy) batch(v *store.View, tenant string) (payment.Batch, bool) {
	b, known := payment.BatchOf(v, tenant, c.Number)
	if known && bankfile.MessageID(b) == c.message {
		return b, true
	}
	b = payment.LatestBatch(v, tenant, func(b *payment.Batch) bool { return b.Message == c.message })
	return b, b.Number != 0
}

// guard halts the link if sent/ holds a batch that the books do not know, and then returns link.ErrChanged.
func (w *worker) guard(ctx context.Context) error {
	s, err := w.Survey(ctx, w.Reader, w.ref.Tenant)
	if err != nil || len(s.Unknown) == 0 {
		return err
	}
	return w.halt(ctx, s.Unknown[0].Number)
}

func (w *worker) halt(ctx context.Context, number uint64) error {
	if _, err := submit(ctx, w.Engine, link.Halt, link.Halting{Link: w.ref, Number: number}); err != nil {
		return err
	}
	return link.ErrChanged
}
