package content

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// Edited is a document with the version that a command has touched.
type Edited struct {
	Document Document `cbor:"1,keyasint"`
	Version  Version  `cbor:"2,keyasint"`
	Content  Content  `cbor:"3,keyasint"`
}

// Saving is the input of Save.
type Saving struct {
	Name     Name    `cbor:"1,keyasint"`
	Content  Content `cbor:"2,keyasint"`
	Expected int64   `cbor:"3,keyasint,omitempty"` // the number that the version must get; 0 for any
	Note     string  `cbor:"4,keyasint,omitempty"`
}

// Step is the input of Move.
type Step struct {
	Name   Name   `cbor:"1,keyasint"`
	Number int64  `cbor:"2,keyasint"`
	Action Action `cbor:"3,keyasint"`
	Note   string `cbor:"4,keyasint,omitempty"`
}

// Restoration is the input of RollBack.
type Restoration struct {
	Name   Name   `cbor:"1,keyasint"`
	Number int64  `cbor:"2,keyasint"`
	Reason string `cbor:"3,keyasint"`
}

// Rejections of Save.
var (
	ErrUnlistable = fsm.Reject(fsm.Invalid, "text_unlistable") // name, title or category cannot be a key
	ErrSavedSince = fsm.Reject(fsm.Conflict, "text_saved_since")
)

// StepRejections are those of every step but an approval, which also takes a second person.
var StepRejections = Help.Approvers().Rejections().And(ErrNoDocument, member.ErrState)

var (
	// Save adds a draft. The first one makes its document.
	Save = fsm.Command[Saving, Edited]{
		Name: "content.save/1", Rejects: Help.Writers().Rejections().And(ErrUnlistable, ErrSavedSince),
		Words: fsm.Words{Title: "Draft of a text", Act: "save a draft of the text {Name.Slug} ({Name.Locale})", Group: "content"},
	}
	// Move takes a version one step through the workflow.
	Move = fsm.Command[Step, Edited]{
		Name: "content.move/1", Rejects: StepRejections.And(identity.ErrSecondPerson, approval.ErrLapsed),
		Words: fsm.Words{
			Title: "Review of a text",
			Act:   "take the step “{Action}” with version {Number} of the text {Name.Slug} ({Name.Locale})",
			Group: "content",
		},
	}
	// RollBack publishes what was published before, as a new version.
	RollBack = fsm.Command[Restoration, Edited]{
		Name: "content.roll_back/1", Rejects: StepRejections,
		Words: fsm.Words{Act: "roll the text {Name.Slug} ({Name.Locale}) back to version {Number}", Group: "content"},
	}
)

func save(ctx *fsm.Context, c Saving) (Edited, error) {
	if err := c.Name.Kind.Writers().Require(ctx); err != nil {
		return Edited{}, err
	}
	if key := c.Content.Category + c.Content.Title; !IsID(c.Name.ID()) || len(key) > store.MaxKey/2 || strings.ContainsRune(key, 0) {
		return Edited{}, ErrUnlistable
	}
	d, ok := documents.Get(ctx, c.Name.ID())
	if !ok {
		d = Document{Name: c.Name, CreatedAt: ctx.Now}
	}
	if c.Expected != 0 && c.Expected != d.Latest+1 {
		return Edited{}, ErrSavedSince.With(fsm.Number("latest_version", d.Latest))
	}
	e := Edited{d, Version{Name: c.Name, Status: Draft, Digest: c.Content.digest()}, c.Content}
	contents.Put(ctx, stored{e.Version.Digest, c.Content})
	e.renumber(ctx, c.Note)
	return e.put(ctx, "save"), nil
}

// Lapse says why the version cannot be approved. A text outlasts its author's role, so only a suspension counts.
func (v *Version) Lapse(r store.Reader) approval.Lapse { return approval.LapseOf(r, v.Author) }

func move(ctx *fsm.Context, c Step) (Edited, error) {
	e, err := open(ctx, c.Name, c.Number, c.Action)
	if err != nil {
		return Edited{}, err
	}
	next, allowed := e.Version.Status.After(c.Action)
	if !allowed {
		return Edited{}, member.InState(e.Version.Status)
	}
	switch c.Action {
	case Approve:
		e.Version.ApprovedBy = store.ID(ctx.Actor.ID)
		if identity.SamePerson(ctx, e.Version.ApprovedBy, e.Version.Author) {
			return Edited{}, identity.ErrSecondPerson
		}
		if err := e.Version.Lapse(ctx).Err(); err != nil {
			return Edited{}, err
		}
	case Return:
		e.Version.ApprovedBy = ""
	case Publish:
		e.publish(ctx)
	case Archive:
		e.Document.Live = Edition{}
	}
	e.Version.Status, e.Version.Note = next, cmp.Or(c.Note, e.Version.Note)
	return e.put(ctx, c.Action), nil
}

func rollBack(ctx *fsm.Context, c Restoration) (Edited, error) {
	e, err := open(ctx, c.Name, c.Number, Publish)
	if err != nil {
		return Edited{}, err
	}
	if !e.Version.Status.OncePublished() {
		return Edited{}, member.InState(e.Version.Status)
	}
	e.renumber(ctx, c.Reason)
	e.publish(ctx)
	return e.put(ctx, "rollback"), nil
}

// open finds a version for somebody who may take an action on it.
func open(ctx *fsm.Context, name Name, number int64, a Action) (Edited, error) {
	if err := a.Permission(name.Kind).Require(ctx); err != nil {
		return Edited{}, err
	}
	d, _ := Get(ctx, name.ID())
	v, ok := d.Version(ctx, number)
	if !ok {
		return Edited{}, ErrNoDocument
	}
	return Edited{d, v, ContentOf(ctx, v.Digest)}, nil
}

// renumber makes the version the next one of its document.
func (e *Edited) renumber(ctx *fsm.Context, note string) {
	e.Document.Latest++
	v := &e.Version
	v.Number, v.Author, v.Note, v.CreatedAt = e.Document.Latest, store.ID(ctx.Actor.ID), note, ctx.Now
}

func (e *Edited) publish(ctx *fsm.Context) {
	if former, ok := e.Document.Version(ctx, e.Document.Live.Number); ok {
		former.Status = Superseded
		versions.Put(ctx, former)
	}
	e.Version.Status = Published
	e.Document.Live = Edition{e.Version.Number, e.Version.Digest, ctx.Now, e.Content.Title, e.Content.Summary, e.Content.Category}
}

func (e Edited) put(ctx *fsm.Context, a Action) Edited {
	documents.Put(ctx, e.Document)
	versions.Put(ctx, e.Version)
	history.Record(ctx, history.Event{
		Kind: history.DocumentUpdated, Object: e.Document.Name.ID(), Status: string(e.Version.Status),
		Facts: []fsm.Detail{fsm.Number(versionFact, e.Version.Number), fsm.Text("action", string(a))},
	})
	return e
}
