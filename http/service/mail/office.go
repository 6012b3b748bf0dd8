// Package mail writes the mails of the outbox and hands them to the operator's server.
// A mail is written at the last moment, so no row holds an address or a link.
package mail

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/settings"
	"coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/http/api/personal"
	"coffer/store"
)

// Office writes mails. It is safe for concurrent use.
type Office struct {
	Reader   fsm.Reader
	Personal *personal.Keys
	Link     func(frontend, path string) string // see api.Services
	Server   *Server                            // nil while mail is off
	// Refused hears from Deliver why a mail was not taken, and how often it was tried before; may be nil.
	Refused func(r Refusal, attempts int64)
}

// Message is a mail as its reader gets it.
type Message struct {
	ID      string     `json:"-"`
	To      string     `json:"to"`
	Subject string     `json:"subject"`
	Link    string     `json:"link"`
	Code    string     `json:"code,omitempty"`
	Text    string     `json:"-"`
	HTML    string     `json:"-"`
	At      store.Time `json:"-"`
}

// write makes a message whose link holds from a time on. It returns false if the user
// has left, or has seen already what it is about.
func (o *Office) write(ctx context.Context, v *store.View, number uint64, from store.Time) (Message, bool, error) {
	row := outbox.MailAt(v, number)
	u, ok := identity.Active(v, row.Tenant, row.User)
	draft, known := drafts[row.Kind]
	if row.Tenant == identity.MyPayVerse {
		draft.Before = strings.Replace(draft.Before, "30 minutes", fmt.Sprint(identity.OTPLife/store.Minute, " minutes"), 1)
	}
	if row.Kind == outbox.NewsMail {
		draft.Before = news(row.News(v))
		ok = ok && draft.Before != "" // else all is read
	}
	if told, isEvent := eventDrafts[history.Kind(row.Kind)]; isEvent {
		draft, known = told.about(history.At(v, uint64(row.Number(history.EventFact)))), true
		ok = ok && identity.Proved(v, u) // else a stranger may read it
	}
	texts := o.Personal.In(v)
	if row.Kind == member.ClosedMail {
		u.Address, texts.Auditor = row.Facts[0].Text, true
		ok = texts.Text(u.Address) != "" // else it is erased
	}
	if !ok || !known {
		return Message{}, false, nil
	}
	address := texts.Text(u.Address)
	link, err := o.link(ctx, v, row.Kind, u, address, uint64(row.Number(identity.VersionFact)), from)
	if err != nil {
		return Message{}, false, err
	}
	m := Message{ID: fmt.Sprintf("%d.%d", number, row.At), To: address, Subject: draft.Subject, Link: link, At: row.At}
	if draft.code {
		hashes, err := o.Personal.Hashes(ctx)
		if err != nil {
			return Message{}, false, err
		}
		m.Code = auth.MailedCode(hashes, row.Kind, u, row.Number(identity.NonceFact))
	}
	if own, ok := edited(v, texts, row, m.Code); ok {
		m.Subject, m.Text, m.HTML = own.Subject, own.Text+"\n", string(own.HTML)
		return m, true, nil
	}
	m.Text, m.HTML, err = draft.fill(link, m.Code)
	return m, true, err
}

// link proves who opens it, from a time on for as long as links of its kind hold. Some
// mails have none.
func (o *Office) link(ctx context.Context, v *store.View, kind string, u identity.User, address string, version uint64, from store.Time) (string, error) {
	if drafts[kind].link == nil {
		return "", nil
	}
	hashes, err := o.Personal.TokenHashes(ctx)
	if err != nil {
		return "", err
	}
	token := auth.LetterToken(hashes, kind, u, version, from.Add(auth.Lifetimes[kind]))
	if u.Tenant == identity.VirtuOZ || u.Tenant == identity.MyPayVerse {
		return token, nil // they have no page for a link, and take the token in place of a mailed code
	}
	if kind == identity.ResetPassword && !settings.Serves(v, identity.AEVION) {
		return o.consoleLink(v, u.Tenant, "reset", token, address), nil // AEVION's page is off, and only staff can use their accounts.
	}
	return o.Link(settings.Frontend(v), drafts[kind].link(token, address)), nil
}

// ResetLink is what a mail to a user who has forgotten the password would hold now.
func (o *Office) ResetLink(ctx context.Context, s identity.Subject) (link string, err error) {
	err = o.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) (err error) {
		u, ok := identity.Active(v, s.Tenant, s.User)
		if !ok {
			return identity.ErrNoUser
		}
		credential, _ := identity.CredentialOf(v, u)
		link, err = o.link(ctx, v, identity.ResetPassword, u, o.Personal.In(v).Text(u.Address), credential.Version, store.TimeOf(clock.Now(o.Reader)))
		return err
	})
	return link, err
}

// Deliver hands waiting mails over and says what became of them; those that it leaves out stay
// due. Whom it wrote to when mail was off long ago gets nothing. An error means that the server
// took none, and may do so soon. What is posted beside an error holds all the same.
func (o *Office) Deliver(ctx context.Context, due []outbox.Waiting, now store.Time) (posted []outbox.Posted, err error) {
	var sent []outbox.Waiting
	var messages []Message
	err = o.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		for _, w := range due {
			m, ok, err := o.write(ctx, v, w.Number, now)
			if err != nil {
				return err
			}
			if ok && now < m.At.Add(outbox.MailLife) {
				sent, messages = append(sent, w), append(messages, m)
				continue
			}
			posted = append(posted, outbox.Posted{Number: w.Number})
			if ok {
				o.report(&Refusal{Kind: Expired, Step: "queue", Code: noCode}, w)
			}
		}
		return nil
	})
	if err != nil || len(messages) == 0 {
		return posted, err
	}
	refusals, err := o.Server.Send(ctx, messages)
	o.report(err, sent[0])
	for i, refusal := range refusals {
		o.report(refusal, sent[i])
		posted = append(posted, outbox.Posted{Number: sent[i].Number, Again: refusal != nil && !errors.Is(refusal, ErrNoRecipient)})
	}
	return posted, err
}

// report passes on the Refusal in an error, if there is one.
func (o *Office) report(err error, w outbox.Waiting) {
	if r, refused := errors.AsType[*Refusal](err); refused && o.Refused != nil {
		o.Refused(*r, w.Attempts)
	}
}

// Written is a mail as it reads if it is sent at once; false if there is nothing to say any more.
func (o *Office) Written(ctx context.Context, v *store.View, number uint64) (Message, bool, error) {
	return o.write(ctx, v, number, outbox.MailAt(v, number).At)
}

// kept is how many mails developers see.
const kept = 100

// Latest returns the latest mails from a number on, the newest first, and the number of the
// next one. Their links hold as long as those of mails that were sent at once.
func (o *Office) Latest(ctx context.Context, from uint64) (latest []Message, next uint64, err error) {
	err = o.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		next = outbox.Mails(v)
		for number := next; number > from && len(latest) < kept; number-- {
			m, ok, err := o.Written(ctx, v, number-1)
			if err != nil {
				return err
			}
			if ok {
				latest = append(latest, m)
			}
		}
		return nil
	})
	return latest, next, err
}

// String is a line for a terminal.
func (m Message) String() string {
	return strings.TrimSuffix("mail to "+m.To+" | "+m.Subject+" | "+cmp.Or(m.Link, m.Code), " | ")
}
