package task

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/store"
)

// TellPostponed makes letters of the events that Tell has passed because they need the archive. It
// fails for as long as one of their files cannot be read, so the operator is told, and it tries again.
func (c *Courier) TellPostponed() Task {
	return Task{
		Name: "tell postponed",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			first, _ := store.Collect(outbox.AllPostponed(r, nil), 1)
			return now, len(first) > 0
		},
		Pass: c.tellPostponed,
	}
}

// tellPostponed tries each event once, so that one bad file holds up no event of another.
func (c *Courier) tellPostponed(ctx context.Context, lead Lead) error {
	var after store.Cursor
	var unreadable error
	waiting := 0
	for ctx.Err() == nil {
		var d outbox.Dispatch
		found := false
		err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
			for cursor, p := range outbox.AllPostponed(v, after) {
				after, found = slices.Clone(cursor), true
				d, err = c.gatherPostponed(v, p)
				break
			}
			return err
		})
		if lacksArchive(err) {
			unreadable = cmp.Or(unreadable, err)
			waiting++
			continue
		}
		if err != nil {
			return err
		}
		if !found {
			break
		}
		err = submit(ctx, lead, outbox.DispatchPostponed, d)
		if err != nil && !errors.Is(err, outbox.ErrDispatched) { // Another leader may have been faster.
			return err
		}
	}
	if waiting > 0 {
		return fmt.Errorf("the webhooks of postponed events (%d) cannot be sent until the archive is readable: %w", waiting, unreadable)
	}
	return ctx.Err()
}

// gatherPostponed writes the letters of one event, or of as many of its entries as fit into a command.
func (c *Courier) gatherPostponed(v *store.View, p outbox.Postponed) (outbox.Dispatch, error) {
	d := outbox.Dispatch{Lane: p.Lane, From: p.Next, To: p.Next}
	g := gathering{Courier: c, view: v, listeners: map[store.ID]listener{}}
	for range readAtOnce {
		if d.To.Event != d.From.Event || g.copies >= toldAtOnce || g.bytes >= toldBytes {
			break
		}
		if err := g.next(&d); err != nil {
			return d, err
		}
	}
	return d, nil
}

// errArchivedEntry stands for the read of an archived entry that a lane has not even tried, since
// the archive's disk may hang.
var errArchivedEntry = errors.New("the entry of the event is archived")

// nextOrPostpone is next, except that it postpones an event that needs the archive.
func (g *gathering) nextOrPostpone(d *outbox.Dispatch) error {
	at, written := d.To, len(d.Letters)
	err := g.next(d)
	needsArchive := errors.Is(err, errArchivedEntry) || lacksArchive(err)
	if !needsArchive {
		return err
	}
	d.Letters = d.Letters[:written]
	d.Postponed = append(d.Postponed, at)
	d.To = outbox.Position{Event: at.Event + 1}
	return nil
}

func lacksArchive(err error) bool {
	return errors.As(err, new(*store.ArchiveError))
}
