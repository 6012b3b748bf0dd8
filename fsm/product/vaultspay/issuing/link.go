package issuing

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Purpose is what a link lets the holder do.
type Purpose string

// The purposes.
const (
	ToView     Purpose = "VIEW"
	ToSetPIN   Purpose = "SET_PIN"
	ToActivate Purpose = "ACTIVATE"
)

// Link leads a holder to the hosted page. Its id opens nothing: the token is the id
// with a signature that only the edge can make.
type Link struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Tenant    string     `cbor:"2,keyasint"`
	Card      uint64     `cbor:"3,keyasint"`
	Purpose   Purpose    `cbor:"4,keyasint"`
	ExpiresAt store.Time `cbor:"5,keyasint"`
	Failures  uint8      `cbor:"6,keyasint,omitempty"`
	Key       store.ID   `cbor:"7,keyasint,omitempty" since:"7"` // the credential that has made it, and with which it ends
}

const (
	linkLifetime = 10 * store.Minute
	mostFailures = 5
)

var (
	links    = store.NewTable("issuing.links", func(l *Link) store.ID { return l.ID })
	linksDue = store.AddIndex(links, "due", func(l *Link) (store.Time, bool) { return l.ExpiresAt, true })
)

// ErrNoLink answers for a link that is used, expired or unknown.
var ErrNoLink = fsm.Reject(fsm.Unauthenticated, "card_link_invalid")

// FindLink returns a link that has not been used. It may have expired.
func FindLink(r store.Reader, id store.ID) (Link, bool) { return links.Get(r, id) }

func (l *Link) hasLostKey(ctx *fsm.Context) bool {
	key, _ := identity.FindKey(ctx, l.Key)
	_, holds := identity.KeyOf(ctx, key.Actor(), ctx.Now)
	return l.Key != "" && !holds
}

// NewLink is the input of MakeLink.
type NewLink struct {
	Subject Subject `cbor:"1,keyasint"`
	Purpose Purpose `cbor:"2,keyasint"`
}

func (in NewLink) number() uint64 { return in.Subject.Card }

// MakeLink makes a link for what the card allows now.
var MakeLink = command[NewLink, Link]("make_link", ErrType, ErrStatus, ErrActivationLocked, ErrNoPIN, fsm.ErrApproverRequired)

func makeLink(ctx *fsm.Context, c *Card, in NewLink) (l Link, err error) {
	switch in.Purpose {
	case ToSetPIN:
		err = c.takesPIN()
	case ToActivate:
		err = c.takesActivation(ctx)
	default:
		err = c.shows(everything)
	}
	if err != nil {
		return l, err
	}
	l = Link{ID: ctx.NewID("lnk"), Tenant: c.Tenant, Card: c.Number, Purpose: in.Purpose, ExpiresAt: ctx.Now.Add(linkLifetime)}
	if ctx.Actor.Kind == fsm.Key {
		l.Key = store.ID(ctx.Actor.ID)
	}
	links.Put(ctx, l)
	c.audit(ctx, "card_link", fsm.Text("purpose", string(l.Purpose)))
	return l, c.approveAccess(ctx)
}

// Visit is a link whose signature the edge has checked, with what its purpose needs.
type Visit struct {
	Link store.ID  `cbor:"1,keyasint"`
	PIN  PIN       `cbor:"2,keyasint"`
	Read Presented `cbor:"3,keyasint"`
}

// UseLink does what a link is for. One success ends it, and so do five refusals.
var UseLink = fsm.Command[Visit, Card]{
	Name: "issuing.use_link/1", Rejects: fsm.Rejections{ErrNoLink, ErrStatus, ErrReveals, ErrWeakPIN, ErrActivationLocked, ErrMismatch},
}

func useLink(ctx *fsm.Context, in Visit) (Card, error) {
	l, found := FindLink(ctx, in.Link)
	if !found || l.ExpiresAt <= ctx.Now || l.hasLostKey(ctx) {
		return Card{}, ErrNoLink
	}
	links.Delete(ctx, l.ID)
	c, err := load(ctx, l.Tenant, l.Card)
	switch {
	case err != nil:
	case l.Purpose == ToSetPIN:
		err = setPIN(ctx, &c, NewPIN{PIN: in.PIN})
	case l.Purpose == ToActivate:
		err = activate(ctx, &c, in.Read)
	default:
		err = reveal(ctx, &c, Look{At: everything})
	}
	refusal, refused := fsm.AsRejection(err)
	if !refused {
		return c.result(), err
	}
	if l.Failures++; l.Failures < mostFailures {
		links.Put(ctx, l)
	}
	return Card{}, fsm.Declined(refusal)
}
