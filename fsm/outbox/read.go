package outbox

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// mark says when one notice was read by itself.
type mark struct {
	Number uint64     `cbor:"1,keyasint"` // + 1, of the notice
	At     store.Time `cbor:"2,keyasint"`
}

// sweep says when a user has read all up to a notice.
type sweep struct {
	User store.ID   `cbor:"1,keyasint"`
	UpTo uint64     `cbor:"2,keyasint"` // number + 1 of the latest notice
	At   store.Time `cbor:"3,keyasint"`
}

var (
	marks  = store.NewTable("outbox.marks", func(m *mark) store.Uint64 { return store.Uint64(m.Number) })
	sweeps = store.NewTable("outbox.sweeps", func(s *sweep) store.Pair[store.ID, store.Uint64] {
		return store.PairOf(s.User, store.Uint64(s.UpTo))
	})
)

// ReadAt is when the owner of an inbox has read the notice of a number + 1, zero if that
// is still to come.
func (i *Inbox) ReadAt(r store.Reader, number uint64) store.Time {
	if m, ok := marks.Get(r, store.Uint64(number)); ok || number > i.Read {
		return m.At
	}
	for _, s := range sweeps.Scan(r, i.User, store.CursorBefore(store.Uint64(number-1))) {
		return s.At // the first one that took it in
	}
	return 0
}

// ErrRead answers an unknown notice, and one that is read.
var ErrRead = fsm.Reject(fsm.NotFound, "not_found_or_already_read")

// Reading is the input of ReadNotice.
type Reading struct {
	Number uint64 `cbor:"1,keyasint"` // + 1, of the notice
}

// ReadNotice marks one notice of the acting user as read.
var ReadNotice = fsm.Command[Reading, fsm.Nothing]{Name: "outbox.read_notice/1", Rejects: fsm.Rejections{ErrRead}}

func readNotice(ctx *fsm.Context, c Reading) (fsm.Nothing, error) {
	own := InboxOf(ctx, acting(ctx))
	n, ok := noticeOf(ctx, own.User, c.Number)
	if !ok || n.MailOnly || own.ReadAt(ctx, c.Number) != 0 {
		return fsm.Nothing{}, ErrRead
	}
	marks.Put(ctx, mark{Number: c.Number, At: ctx.Now})
	own.Unread--
	inboxes.Put(ctx, own)
	return fsm.Nothing{}, nil
}

// AllRead is how many notices were unread until now.
type AllRead struct {
	Count int64 `cbor:"1,keyasint"`
}

// ReadNotices marks all notices of the acting user as read, however many there are.
var ReadNotices = fsm.Command[fsm.Nothing, AllRead]{Name: "outbox.read_notices/1", Rejects: fsm.Rejections{identity.ErrAuthRequired}}

func readNotices(ctx *fsm.Context, _ fsm.Nothing) (AllRead, error) {
	if ctx.Actor.Kind != fsm.User {
		return AllRead{}, identity.ErrAuthRequired
	}
	own := InboxOf(ctx, acting(ctx))
	done := AllRead{Count: own.Unread}
	if own.Unread == 0 {
		return done, nil
	}
	sweeps.Put(ctx, sweep{User: own.User, UpTo: own.Last, At: ctx.Now})
	own.Read, own.Unread = own.Last, 0
	inboxes.Put(ctx, own)
	return done, nil
}

// Wish is the input of ChangePreferences. What is not set stays as it is.
type Wish struct {
	SetMail  bool     `cbor:"1,keyasint,omitempty"`
	Mail     bool     `cbor:"2,keyasint,omitempty"`
	SetList  bool     `cbor:"3,keyasint,omitempty"`
	List     bool     `cbor:"4,keyasint,omitempty"`
	SetMuted bool     `cbor:"5,keyasint,omitempty"`
	Muted    []string `cbor:"6,keyasint,omitempty"`
}

// ChangePreferences changes how the acting user hears of things from now on.
var ChangePreferences = fsm.Command[Wish, Preferences]{
	Name: "outbox.prefer/1", Rejects: fsm.Rejections{identity.ErrAuthRequired},
	Words: fsm.Words{Title: "Change of preferences"},
}

func changePreferences(ctx *fsm.Context, c Wish) (Preferences, error) {
	if ctx.Actor.Kind != fsm.User {
		return Preferences{}, identity.ErrAuthRequired
	}
	own := InboxOf(ctx, acting(ctx))
	if c.SetMail {
		own.Wants.NoMail = !c.Mail
	}
	if c.SetList {
		own.Wants.NoList = !c.List
	}
	if c.SetMuted {
		own.Wants.Muted = c.Muted
	}
	inboxes.Put(ctx, own)
	return own.Wants, nil
}

func unreadCounted(v *store.View) error {
	found := map[store.ID]Inbox{} // as the journal gives them, which is read in order for the sake of an archive
	for number := range notices.Length(v) {
		n := notices.At(v, number)
		own, sum := InboxOf(v, n.User), found[n.User]
		if n.Before != sum.Last {
			return fmt.Errorf("notice %d does not follow the one before of %s", number, n.User)
		}
		if sum.Last = number + 1; !n.MailOnly && own.ReadAt(v, number+1) == 0 {
			sum.Unread++
		}
		found[n.User] = sum
	}
	for _, own := range inboxes.Scan(v, store.All{}, nil) {
		if sum := found[own.User]; own.Unread != sum.Unread || own.Last != sum.Last {
			return fmt.Errorf("%s has %d unread notices up to number %d, %d are counted up to %d", own.User, sum.Unread, sum.Last, own.Unread, own.Last)
		}
	}
	return nil
}
