package screening

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// Limits of lists.
const (
	MaxLists = 16
	MaxFresh = 2000 // the most ids in Version.Fresh
	// maxLost is the percentage of its entries, aliases or crypto addresses that a list may lose without explicit
	// confirmation.
	maxLost = 5
)

// Rejections of imports.
var (
	ErrNoList       = fsm.Reject(fsm.Conflict, "no_list")
	ErrOtherImport  = fsm.Reject(fsm.Conflict, "list_changed")
	ErrShrinks      = fsm.Reject(fsm.Conflict, "list_shrinks")
	ErrTooManyLists = fsm.Reject(fsm.Conflict, "too_many_lists")
)

// AddChunk stores one piece of the uploaded files of a list. Screening does not use the piece until Switch imports the
// version. Pieces that no version uses expire, and later uploads delete them.
var AddChunk = fsm.Command[Chunk, fsm.Nothing]{
	Name: "screening.add_chunk/1", Since: Since, Unrecorded: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Upload of a file"},
}

func addChunk(ctx *fsm.Context, c Chunk) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	const sweptAtOnce = 4 // more than the one chunk that is added, so that the expired chunks dwindle
	oldest, _ := store.Collect(unkept.Scan(ctx, store.All{}, nil), sweptAtOnce)
	for _, old := range oldest {
		if old.Until < ctx.Now && old.Hash != c.Hash {
			chunks.Delete(ctx, numberIn(old.Hash, old.Number))
		}
	}
	if known, found := chunks.Get(ctx, numberIn(c.Hash, c.Number)); !found || known.Until != 0 {
		c.Until = ctx.Now.Add(2 * approval.OperatorLifetime)
		if !legacyKeepsChunksBriefly(ctx) { // The chunk must outlast a request by staff to import its list.
			c.Until = c.Until.Add(approval.Lifetime)
		}
		chunks.Put(ctx, c)
	}
	return fsm.Nothing{}, nil
}

// Import is the input of Switch. The caller has already parsed the files, and compared them with the list's previous
// version.
type Import struct {
	Version  Version `cbor:"1,keyasint"` // its Number must follow that of the list's current version
	Official bool    `cbor:"2,keyasint,omitempty"`
	Shrink   bool    `cbor:"3,keyasint,omitempty"`           // the operator accepts a loss of more than maxLost percent
	Older    bool    `cbor:"4,keyasint,omitempty" since:"4"` // the operator accepts files older than the current version
}

// Switch makes an uploaded version the current version of its list, and begins a new set. Importing the same files with the
// same effect again creates no version, and only updates List.ImportedAt.
//
// Under dual control, an import needs two operators if it weakens the list: it removes or weakens more than maxLost percent
// of the list, its files are older than the current ones, or it ends the effect Stop. The losses of successive imports
// are added up for this test.
var Switch = fsm.Command[Import, Version]{
	Name: "screening.switch/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrOtherImport, ErrShrinks, ErrTooManyLists, ledger.ErrUnfounded},
	Words: fsm.Words{
		RequestTitle: "Import of a sanctions list",
		Act:          "import the sanctions list {Version.List} with {Version.Entries} entries and the effect “{Version.Effect}”{losses:Version}",
		Button:       "Import the list",
		Warning:      "All customers and payments are then screened against this list. Entries that are no longer on the list cause no more hits.",
		Group:        "settings",
	},
	Guard: fsm.Guard[Import]{
		Roles: []string{identity.ScreeningOfficer},
		Staff: listRule,
	},
}

// ListSubject returns the fsm.Rule.Subject of an approval request to import the named list.
func ListSubject(name string) string { return "list " + name }

// listRule decides how many members of staff an import needs. It demands two for any loss at all, and so is stricter than
// the command, which lets an operator's daily job remove a few entries. The reason is that an officer who uploads a file
// could choose which entries disappear.
func listRule(r store.Reader, _ string, in Import) (fsm.Rule, error) {
	next := &in.Version
	before, _ := VersionOf(r, next.List, 0)
	losses := next.Removed + next.Weakened + next.Narrowed + next.LostAliases + next.LostAddresses
	endsStops := before.Effect == Stop && next.Effect != Stop
	rule := fsm.Rule{Subject: ListSubject(next.List), People: fsm.One}
	if losses > 0 || endsStops || in.Older {
		rule.People = fsm.Two
	}
	if next.Number != before.Number+1 {
		return rule, ErrOtherImport
	}
	return rule, nil
}

func switchList(ctx *fsm.Context, in Import) (Version, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Version{}, fsm.ErrNotPermitted
	}
	v := in.Version
	l, known := lists.Get(ctx, store.Text(v.List))
	before, _ := VersionOf(ctx, v.List, 0)
	if known && before.SHA256 == v.SHA256 && before.Effect == v.Effect {
		l.ImportedAt = ctx.Now
		lists.Put(ctx, l)
		return before, nil
	}
	if err := in.check(ctx, &before); err != nil {
		return Version{}, err
	}
	if err := in.agree(ctx, &l, &before); err != nil {
		return Version{}, err
	}
	for number := range v.Bundle.Chunks {
		c, found := chunks.Get(ctx, numberIn(v.Bundle.Hash, number))
		if !found {
			return Version{}, ErrOtherImport
		}
		c.Until = 0
		chunks.Put(ctx, c)
	}
	state := StateOf(ctx)
	state.Set++
	if state.UnscreenedSince == 0 {
		state.UnscreenedSince = ctx.Now
	}
	states.Put(ctx, state)
	lists.Put(ctx, List{Name: v.List, Version: v.Number, Official: in.Official, ImportedAt: ctx.Now, ChangedAt: ctx.Now, Agreed: l.Agreed, Lost: l.Lost})
	v.Set = state.Set
	v.At = ctx.Now
	versions.Put(ctx, v)
	var err error
	v.Height, err = recordImport(ctx, &v)
	versions.Put(ctx, v)
	return v, err
}

func (in Import) check(ctx *fsm.Context, before *Version) error {
	v := &in.Version
	others, _ := store.Collect(lists.Scan(ctx, store.All{}, nil), MaxLists)
	switch {
	case v.Number != before.Number+1:
		return ErrOtherImport
	case v.Number == 1 && len(others) == MaxLists:
		return ErrTooManyLists
	case v.Shrinks(before) && !in.Shrink:
		return ErrShrinks
	}
	return nil
}

// agree requires a second operator under dual control if the import weakens the list. It also updates l.Agreed and l.Lost,
// which track the losses of the imports that one operator has made alone.
func (in Import) agree(ctx *fsm.Context, l *List, before *Version) error {
	v := &in.Version
	isRewritten := 100*(v.Removed+v.Weakened) > maxLost*before.Entries
	endsStops := before.Effect == Stop && v.Effect != Stop
	weakens := v.Shrinks(before) || isRewritten || endsStops || in.Older
	if settings.DualControl.Of(ctx) && !legacyJudgesEachImportAlone(ctx) && !weakens {
		l.addLosses(before, v)
		weakens = l.Lost.exceeds(l.Agreed)
		if !weakens {
			return nil
		}
	}
	l.Agreed = Size{}
	l.Lost = Size{}
	if !weakens {
		return nil
	}
	return Switch.Agreed(ctx, in)
}
