package fsm

import (
	"bytes"
	"slices"
	"strings"

	"coffer/store"
)

// recording collects the effects that no row shows.
type recording struct {
	Effects
	drawn map[string]bool // the ids that the command has drawn
}

// stable replaces an id that was drawn, also at the end of the id of a built-in account.
func (r *recording) stable(id string) string {
	last := strings.LastIndexByte(id, ':') + 1
	if r.drawn[id[last:]] {
		return id[:last] + NewObjectID
	}
	return id
}

func (ctx *Context) drew(id store.ID) store.ID {
	if ctx.recording != nil {
		ctx.recording.drawn[string(id)] = true
	}
	return id
}

// IsRecording reports whether anybody wants the effects. Nearly no command has to note them.
func (ctx *Context) IsRecording() bool { return ctx.recording != nil }

// NotePosting adds a posting to the effects. The caller has checked IsRecording.
func (ctx *Context) NotePosting(m Movement) {
	m.Debit = store.ID(ctx.recording.stable(string(m.Debit)))
	m.Credit = store.ID(ctx.recording.stable(string(m.Credit)))
	ctx.recording.Postings = append(ctx.recording.Postings, m)
}

// NoteObject adds an effect or a ground for which the command writes no Shown row.
func (ctx *Context) NoteObject(o Object) {
	r := ctx.recording
	if r == nil {
		return
	}
	isRepeated := len(r.Changes) > 0 && bytes.Equal(store.Encode(&r.Changes[len(r.Changes)-1]), store.Encode(&o))
	if !isRepeated {
		r.Changes = append(r.Changes, o)
	}
}

func (ctx *Context) record(run func() error) (*recording, error) {
	outer := ctx.recording
	defer func() { ctx.recording = outer }()
	r := &recording{drawn: map[string]bool{}}
	ctx.recording = r
	return r, run()
}

// PostingsOf runs a part of a command, and returns what that part has posted. It must not be called within EffectsOf.
func (ctx *Context) PostingsOf(run func() error) ([]Movement, error) {
	r, err := ctx.record(run)
	return r.Postings, err
}

// EffectsOf runs something, and returns its effects. The command must not have changed a Shown row before.
func (ctx *Context) EffectsOf(run func() error) (Effects, error) {
	r, err := ctx.record(run)
	if err != nil {
		return Effects{}, err
	}
	for before, after := range ctx.Changes() {
		o, changes := changeOf(before, after)
		if !changes {
			continue
		}
		o.ID = r.stable(o.ID)
		for i := range o.Fields {
			o.Fields[i].Value = r.stable(o.Fields[i].Value)
		}
		r.Changes = append(r.Changes, o)
	}
	// The order of tables is that of their first write, which may have been one that shows nothing.
	slices.SortStableFunc(r.Changes, func(a, b Object) int { return strings.Compare(a.Kind, b.Kind) })
	r.truncate()
	return r.Effects, nil
}

// Trial is EffectsOf without a trace. It undoes all that the command has written, also before the call, and leaves the context as it was.
func (ctx *Context) Trial(run func() error) (Effects, error) {
	before := *ctx
	effects, err := ctx.EffectsOf(run)
	before.halt = ctx.halt
	*ctx = before
	ctx.Undo()
	return effects, err
}

// NoteChange is NoteObject for one field that gets a value.
func (ctx *Context) NoteChange(kind, id, field, value string) {
	ctx.NoteObject(Object{Kind: kind, ID: id, Fields: []Field{{Name: field, Value: value, Changes: true}}})
}
