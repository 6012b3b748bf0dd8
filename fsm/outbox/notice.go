package outbox

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Notice is something that a user is told. It holds all that is shown, so nothing
// else has to be read for it.
type Notice struct {
	User     store.ID   `cbor:"1,keyasint"`
	Kind     string     `cbor:"2,keyasint"`           // "payment_received"; users mute kinds
	Ref      string     `cbor:"3,keyasint,omitempty"` // id of what it is about, as the user knows it
	Amount   int64      `cbor:"4,keyasint,omitempty"` // in minor units
	Currency string     `cbor:"5,keyasint,omitempty"`
	At       store.Time `cbor:"6,keyasint"`
	// Before is the number + 1 of the user's notice before, 0 for none.
	Before   uint64 `cbor:"7,keyasint,omitempty"`
	MailOnly bool   `cbor:"8,keyasint,omitempty"` // the user wants no list
}

// Inbox is where a user's notices go on, and how the user wants to hear of things.
// All that a new notice has to know is here, so it costs two small rows.
type Inbox struct {
	User   store.ID    `cbor:"1,keyasint"`
	Last   uint64      `cbor:"2,keyasint,omitempty"` // number + 1 of the latest notice
	Unread int64       `cbor:"3,keyasint,omitempty"`
	Read   uint64      `cbor:"4,keyasint,omitempty"` // number + 1 of the latest one when all were read
	Mailed uint64      `cbor:"5,keyasint,omitempty"` // number + 1 of the latest one that a mail was about
	Wants  Preferences `cbor:"6,keyasint"`
}

// Preferences are how a user wants to hear of things.
type Preferences struct {
	NoList bool     `cbor:"1,keyasint,omitempty"`
	NoMail bool     `cbor:"2,keyasint,omitempty"`
	Muted  []string `cbor:"3,keyasint,omitempty"` // kinds of which the user hears nothing
}

var (
	notices = store.NewJournal[Notice]("outbox.notices")
	inboxes = store.NewTable("outbox.inboxes", func(i *Inbox) store.ID { return i.User }).Scattered(store.ByKey)
)

// NoticesHistory lets notices move to the archive. No mail is written about them there.
var NoticesHistory = notices.History(func(n *Notice) store.Time { return n.At })

// Notify tells a user of something in the same command, unless the user does not want
// to hear of it. Its time is added here.
func Notify(ctx *fsm.Context, n Notice) {
	own := InboxOf(ctx, n.User)
	if slices.Contains(own.Wants.Muted, n.Kind) || own.Wants.NoList && own.Wants.NoMail {
		return
	}
	n.At, n.Before, n.MailOnly = ctx.Now, own.Last, own.Wants.NoList
	own.Last = notices.Add(ctx, n) + 1
	if !n.MailOnly {
		own.Unread++
	}
	inboxes.Put(ctx, own)
}

// InboxOf returns the inbox of a user.
func InboxOf(r store.Reader, user store.ID) Inbox {
	own, _ := inboxes.Get(r, user)
	own.User = user
	return own
}

// Notices visits what a user is told, newest first, each with its number + 1. It
// starts behind the one with such a number, or at the newest for 0. One that is not
// the user's leads nowhere.
func Notices(r store.Reader, user store.ID, behind uint64) iter.Seq2[uint64, Notice] {
	return func(yield func(uint64, Notice) bool) {
		at := InboxOf(r, user).Last
		if behind != 0 {
			n, _ := noticeOf(r, user, behind)
			at = n.Before
		}
		for at != 0 {
			n := notices.At(r, at-1)
			if !yield(at, n) {
				return
			}
			at = n.Before
		}
	}
}

// noticeOf returns a notice of a user by its number + 1.
func noticeOf(r store.Reader, user store.ID, number uint64) (Notice, bool) {
	if number == 0 || number > notices.Length(r) {
		return Notice{}, false
	}
	n := notices.At(r, number-1)
	if n.User != user {
		return Notice{}, false
	}
	return n, true
}
