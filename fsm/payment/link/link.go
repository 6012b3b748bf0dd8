package link

import (
	"coffer/fsm"
	"coffer/store"
)

// Rejections about a link as a whole.
var (
	ErrNoLink  = fsm.Reject(fsm.NotFound, "link_not_found")
	ErrInvalid = fsm.Reject(fsm.Invalid, "invalid_link")
	ErrStopped = fsm.Reject(fsm.Conflict, "link_stopped")
	ErrChanged = fsm.Reject(fsm.Conflict, "link_changed")
)

// Link is the connection of one tenant to its bank. Its times are by the leader's clock.
type Link struct {
	Config Config `cbor:"1,keyasint"`
	// Revision rises with each Set, Start, Stop and Halt. Work and approvals count for one revision.
	Revision  uint64     `cbor:"2,keyasint"`
	StartedAt store.Time `cbor:"3,keyasint,omitempty"` // zero once a person has stopped it
	Epoch     uint32     `cbor:"4,keyasint,omitempty"` // of the last restore before that start
	Unknown   uint64     `cbor:"5,keyasint,omitempty"` // the batch at which it has halted
	Served    store.Time `cbor:"6,keyasint,omitempty"` // no cut-off up to this time is due
	Sending   Duty       `cbor:"7,keyasint,omitempty"`
	Fetching  Duty       `cbor:"8,keyasint,omitempty"`
	Silence   Silence    `cbor:"9,keyasint,omitempty"`
}

var links = store.NewTable("link.links", func(l *Link) store.Text { return store.Text(l.Config.Tenant) }).Since(3)

// Of returns the link of a tenant.
func Of(r store.Reader, tenant string) (Link, bool) { return links.Get(r, store.Text(tenant)) }

// All lists the links by tenant.
func All(r store.Reader) (all []Link) {
	for _, l := range links.Scan(r, store.All{}, nil) {
		all = append(all, l)
	}
	return all
}

// Epoch is that of the last restore or recovery, or zero.
func Epoch(r store.Reader) uint32 {
	restores := fsm.Restores(r)
	if len(restores) == 0 {
		return 0
	}
	return restores[len(restores)-1].Epoch
}

// Running reports whether a person has started the link since the last restore, and that nothing has stopped it.
func (l *Link) Running(r store.Reader) bool {
	return l.StartedAt != 0 && l.Unknown == 0 && l.Epoch == Epoch(r)
}

// Ref names a link as its caller has seen it.
type Ref struct {
	Tenant   string `cbor:"1,keyasint"`
	Revision uint64 `cbor:"2,keyasint"`
}

// Ref names the link in its present revision.
func (l *Link) Ref() Ref { return Ref{Tenant: l.Config.Tenant, Revision: l.Revision} }

// Current returns the link if it still runs in that revision, and otherwise ErrChanged.
func (ref Ref) Current(r store.Reader) (Link, error) {
	l, _ := Of(r, ref.Tenant)
	if l.Revision != ref.Revision || !l.Running(r) {
		return Link{}, ErrChanged
	}
	return l, nil
}

// The rejections of linkFor and of workOn.
var (
	ofLink = fsm.Rejections{fsm.ErrNotPermitted, ErrNoLink}
	ofWork = fsm.Rejections{fsm.ErrNotPermitted, ErrChanged}
)

// linkFor returns a link to an actor of one kind.
func linkFor(ctx *fsm.Context, kind fsm.ActorKind, tenant string) (Link, error) {
	if ctx.Actor.Kind != kind {
		return Link{}, fsm.ErrNotPermitted
	}
	l, known := Of(ctx, tenant)
	if !known {
		return Link{}, ErrNoLink
	}
	return l, nil
}

// workOn returns a link to a node whose work is not out of date.
func workOn(ctx *fsm.Context, ref Ref) (Link, error) {
	if ctx.Actor.Kind != fsm.Node {
		return Link{}, fsm.ErrNotPermitted
	}
	return ref.Current(ctx)
}
