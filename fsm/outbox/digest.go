package outbox

import (
	"sort"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// NewsMail is the kind of the mail that sums up what a user has not read yet.
const NewsMail = "news"

// Digest is the input of MailNews: who gets a mail because of the notices between two
// numbers.
type Digest struct {
	From  uint64     `cbor:"1,keyasint"`
	To    uint64     `cbor:"2,keyasint"`
	Users []store.ID `cbor:"3,keyasint,omitempty"`
}

// digested is how far notices have been mailed.
type digested struct {
	Next uint64 `cbor:"1,keyasint"` // number of the next one
}

var digests = store.NewTable("outbox.digested", func(*digested) store.ID { return "notices" })

// MailNews sums notices up in mails, and moves the position on, both or none. A mail is
// about everything that its user has not read, so there is no other one before the next
// notice is due. Only nodes ask for it.
var MailNews = fsm.Command[Digest, fsm.Nothing]{Name: "outbox.mail_news/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrDispatched}}

func mailNews(ctx *fsm.Context, c Digest) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if c.From != undigested(ctx) || c.To <= c.From || c.To > notices.Length(ctx) {
		return fsm.Nothing{}, ErrDispatched
	}
	digests.Put(ctx, digested{Next: c.To})
	for _, id := range c.Users {
		own := InboxOf(ctx, id)
		u, reachable := identity.Recipient(ctx, id)
		if !reachable || own.Wants.NoMail || own.Mailed == own.Last {
			continue
		}
		SendMail(ctx, Mail{Tenant: u.Tenant, User: id, Kind: NewsMail, Facts: []fsm.Detail{fsm.Number("after", int64(own.Mailed)), fsm.Number("last", int64(own.Last))}})
		own.Mailed = own.Last
		inboxes.Put(ctx, own)
	}
	return fsm.Nothing{}, nil
}

func undigested(r store.Reader) uint64 {
	d, _ := digests.Get(r, "notices")
	return max(d.Next, notices.First(r))
}

// NewsSince is when the oldest notice came that no mail has been thought of for.
func NewsSince(r store.Reader) (at store.Time, ok bool) {
	next := undigested(r)
	if next == notices.Length(r) {
		return 0, false
	}
	return notices.At(r, next).At, true
}

const (
	newsLife       = store.Day // what is older when mail is switched on is no news
	digestedAtOnce = 4096      // notices that one command is about
)

// NewsUntil gathers who gets a mail because of notices up to a time.
func NewsUntil(r store.Reader, until store.Time) Digest {
	d := Digest{From: undigested(r)}
	length := notices.Length(r)
	d.To = d.From + uint64(sort.Search(int(length-d.From), func(i int) bool {
		return notices.At(r, d.From+uint64(i)).At >= until.Add(-newsLife)
	}))
	open := map[store.ID]*Inbox{} // nil for whom it is decided
	for most := d.To + digestedAtOnce; d.To < min(length, most); d.To++ {
		n := notices.At(r, d.To)
		if n.At > until {
			break
		}
		own, known := open[n.User]
		if !known {
			own = mailable(r, n.User)
			open[n.User] = own
		}
		if own != nil && own.news(r, d.To+1, &n) {
			open[n.User] = nil
			d.Users = append(d.Users, n.User)
		}
	}
	return d
}

// mailable is the inbox of a user who gets mails, else nil.
func mailable(r store.Reader, user store.ID) *Inbox {
	own := InboxOf(r, user)
	if _, reachable := identity.Recipient(r, user); !reachable || own.Wants.NoMail {
		return nil
	}
	return &own
}

// news tells that a mail about a notice is still worth something.
func (i *Inbox) news(r store.Reader, number uint64, n *Notice) bool {
	return number > i.Mailed && (n.MailOnly || i.ReadAt(r, number) == 0)
}

// newsInMail bounds one mail, and newsExamined what is looked at for it. Who wants to
// know more looks at the list.
const (
	newsInMail   = 20
	newsExamined = 1000
)

// News lists what a mail is about and its user has not read meanwhile, the newest first.
func (m *Mail) News(r store.Reader) (list []Notice) {
	own := InboxOf(r, m.User)
	own.Mailed = uint64(m.Number("after"))
	at := uint64(m.Number("last"))
	for range newsExamined {
		if at <= max(own.Mailed, notices.First(r)) || len(list) == newsInMail {
			break
		}
		n := notices.At(r, at-1)
		if own.news(r, at, &n) {
			list = append(list, n)
		}
		at = n.Before
	}
	return list
}
