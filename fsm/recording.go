package fsm

import (
	"bytes"
	"slices"
	"strings"

	"coffer/store"
)

// recording collects those effects of a command that cannot be derived from its changes to Shown rows: the postings, and
// the objects passed to NoteObject.
type recording struct {
	Effects
	drawn map[string]bool // the ids that the command has generated
}

// stable replaces an id that the command has generated with NewObjectID, so that two runs have equal effects. It also
// replaces such an id after the last colon, which is where the id of a built-in account contains one.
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

// IsRecording reports whether the command runs within EffectsOf or PostingsOf. This is rare, so callers check it to avoid
// the cost of describing effects that nobody reads.
func (ctx *Context) IsRecording() bool { return ctx.recording != nil }

// NotePosting adds a posting to the recorded effects. Call it only if IsRecording is true.
func (ctx *Context) NotePosting(m Movement) {
	m.Debit = store.ID(ctx.recording.stable(string(m.Debit)))
	m.Credit = store.ID(ctx.recording.stable(string(m.Credit)))
	ctx.recording.Postings = append(ctx.recording.Postings, m)
}

// NoteObject adds an object to the recorded effects. Use it for a change, or for data that the approver's decision relies
// on, if the command writes no Shown row for it. It does nothing if effects are not being recorded, or if the object equals
// the one that was added last.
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

// PostingsOf calls run, and returns the postings that run has made. It must not be called within EffectsOf, because the
// outer recording would miss those postings.
func (ctx *Context) PostingsOf(run func() error) ([]Movement, error) {
	r, err := ctx.record(run)
	return r.Postings, err
}

// EffectsOf calls run, and returns its effects. The command must not have changed a Shown row before the call, because
// EffectsOf reads all changes of the command and would attribute that one to run.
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
	// ctx.Changes yields tables in the order of their first write, and that write may be one that has no visible effect.
	// Sorting by kind keeps such a write from making two runs differ.
	slices.SortStableFunc(r.Changes, func(a, b Object) int { return strings.Compare(a.Kind, b.Kind) })
	r.truncate()
	return r.Effects, nil
}

// Trial is like EffectsOf, but rolls back afterwards and restores the context. The rollback covers everything that the
// command has written, including its writes before the call.
func (ctx *Context) Trial(run func() error) (Effects, error) {
	before := *ctx
	effects, err := ctx.EffectsOf(run)
	before.halt = ctx.halt
	*ctx = before
	ctx.Undo()
	return effects, err
}

// NoteChange calls NoteObject with an object that has a single field, which changes to the given value.
func (ctx *Context) NoteChange(kind, id, field, value string) {
	ctx.NoteObject(Object{Kind: kind, ID: id, Fields: []Field{{Name: field, Value: value, Changes: true}}})
}
