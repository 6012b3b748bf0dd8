package screener

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/service/collector"
	"coffer/http/service/screening/list"
	"coffer/store"
)

// Import is the files of one list, and how to take them.
type Import struct {
	Origin fsm.Origin // who imports, and why
	Files  []list.File
	List   string           // the name of its format, if it is empty
	Effect screening.Effect // if it is empty, the one that the list has; a new list stops
	Shrink bool             // the operator expects the list to lose much
	Older  bool             // the operator wants the files even if they are older than the list
	// ChecksAge refuses older files, unless Older is set, even where legacyImportsOlderFiles would take them.
	ChecksAge bool
}

// Imported is the version that counts after an import. Its differences are zero if the import has made none.
type Imported struct {
	List      string           `json:"list"`
	Version   uint64           `json:"version"`
	Set       uint64           `json:"set"`
	Effect    screening.Effect `json:"effect"`
	Entries   int64            `json:"entries"`
	Aliases   int64            `json:"aliases"`
	Added     int64            `json:"added"`
	Changed   int64            `json:"changed"`
	Removed   int64            `json:"removed"`
	Weakened  int64            `json:"weakened" doc:"Changed entries that have lost their main name or an identifier"`
	Narrowed  int64            `json:"narrowed,omitzero" doc:"Further changed entries that another birth or type lets fewer names hit"`
	Skipped   int              `json:"skipped" doc:"Aliases and remarks of entries that the list lacks, and entries without a name"`
	SHA256    string           `json:"sha256" doc:"Of its unpacked files, one after the other"`
	Unchanged bool             `json:"unchanged,omitzero" doc:"The list had these files already"`
}

// ErrList refuses the files of a list. Its detail "reason" says why.
var ErrList = fsm.Reject(fsm.Invalid, "invalid_list")

// ImportRejections are all that Import can answer.
var ImportRejections = screening.Switch.Rejects.And(ErrList, ErrOlder)

var listName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,39}$`)

// maxExamples is how many names of each kind of change a Prepared has.
const maxExamples = 20

// Prepared is an import whose files are stored, and that has changed no list yet.
type Prepared struct {
	Switch  screening.Import // completes it
	Before  screening.Version
	Skipped int
	// These have the main names of the first such entries. Weakened ones stay, but fewer names may hit them.
	Added, Removed, Weakened []string

	set uint64
}

// Import stores the files in steps, and switches to them with its last command. Until then the version before counts.
func (s *Screener) Import(ctx context.Context, p fsm.Proposer, in Import) (Imported, error) {
	prepared, err := s.Prepare(ctx, p, in)
	if err != nil {
		return Imported{}, err
	}
	made, err := submitStep(ctx, p, in.Origin, screening.Switch, prepared.Switch)
	done := Imported{
		List: prepared.Switch.Version.List, Version: made.Number, Set: max(prepared.set, made.Set), Effect: made.Effect, Entries: made.Entries, Aliases: made.Aliases,
		Skipped: prepared.Skipped, SHA256: made.SHA256, Unchanged: made.Number == prepared.Before.Number,
	}
	if !done.Unchanged {
		done.Added = made.Added
		done.Changed = made.Changed
		done.Removed = made.Removed
		done.Weakened = made.Weakened
		done.Narrowed = made.Narrowed
	}
	return done, err
}

// Prepare is Import without its last command.
func (s *Screener) Prepare(ctx context.Context, p fsm.Proposer, in Import) (Prepared, error) {
	defer collector.LowerGCPercent()()
	l, err := list.Read(in.Files)
	if err != nil {
		return Prepared{}, ErrList.With(fsm.Text("reason", err.Error()))
	}
	if len(l.Missing) > 0 {
		return Prepared{}, ErrList.With(fsm.Text("reason", "OFAC's list has further aliases or identifiers in "+strings.Join(l.Missing, " and ")+
			", which would not be screened. Import all files of the list together"))
	}
	name := cmp.Or(in.List, l.Format)
	if !listName.MatchString(name) {
		return Prepared{}, ErrList.With(fsm.Text("reason", "the name of a list must be up to 40 lower-case letters, digits and hyphens"))
	}
	out := Prepared{Skipped: l.Skipped}
	var rules importRules
	err = s.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		out.Before, _ = screening.VersionOf(v, name, 0)
		out.set = screening.StateOf(v).Set
		rules = importRulesOf(v, l, &out.Before)
		rules.refusesOlder = rules.refusesOlder || in.ChecksAge
		return nil
	})
	if err != nil {
		return Prepared{}, err
	}
	next := screening.Version{
		List: name, Number: out.Before.Number + 1, Effect: cmp.Or(in.Effect, out.Before.Effect, screening.Stop),
		SHA256: l.SHA256(), Entries: int64(len(l.Entries)), Aliases: int64(l.Aliases()),
	}
	out.Switch = screening.Import{Version: next, Official: l.Format != list.Own, Shrink: in.Shrink}
	err = s.compareAndStore(ctx, p, &in, l, &out, rules)
	return out, err
}

// compareAndStore compares a version with the one before, and stores its files unless it is refused.
func (s *Screener) compareAndStore(ctx context.Context, p fsm.Proposer, in *Import, l *list.List, out *Prepared, rules importRules) (err error) {
	next, before := &out.Switch.Version, &out.Before
	next.AllFresh = next.Effect != before.Effect
	if next.SHA256 == before.SHA256 {
		next.Bundle = before.Bundle
		next.Addresses = before.Addresses
		return nil
	}
	old := new(list.List)
	if before.Number > 0 {
		old, err = s.stored(ctx, before)
		if err != nil {
			return err
		}
	}
	out.Switch.Older, err = rules.checkAge(old, l, in.Older)
	if err != nil {
		return err
	}
	compare(old.Entries, l.Entries, next)
	if next.Shrinks(before) && !in.Shrink {
		return screening.ErrShrinks.With(fsm.Text("reason", fmt.Sprintf("%s would lose %d of %d entries, %d of %d aliases and %d of %d crypto addresses",
			next.List, next.Removed, before.Entries, next.LostAliases, before.Aliases, next.LostAddresses, before.Addresses)))
	}
	out.Added = namesOnlyIn(l.Entries, old.Entries)
	out.Removed = namesOnlyIn(old.Entries, l.Entries)
	out.Weakened = weakenedNames(old.Entries, l.Entries)
	packed, err := pack(l.Files)
	if err != nil {
		return err
	}
	next.Bundle, err = Keep(ctx, p, s.Personal, in.Origin, packed)
	return err
}

// namesOnlyIn returns the main names of the first entries that the others lack.
func namesOnlyIn(entries, others []list.Entry) (names []string) {
	known := make(map[string]bool, len(others))
	for i := range others {
		known[others[i].ID] = true
	}
	for i := 0; i < len(entries) && len(names) < maxExamples; i++ {
		if e := &entries[i]; !known[e.ID] && len(e.Names) > 0 {
			names = append(names, e.Names[0].Text)
		}
	}
	return names
}

func weakenedNames(old, fresh []list.Entry) (names []string) {
	byID := make(map[string]*list.Entry, len(old))
	for i := range old {
		byID[old[i].ID] = &old[i]
	}
	for i := 0; i < len(fresh) && len(names) < maxExamples; i++ {
		e := &fresh[i]
		was, known := byID[e.ID]
		if known && len(was.Names) > 0 && (isWeaker(e, was) || isNarrower(e, was) || lostAliases(was, e.Names) > 0) {
			names = append(names, was.Names[0].Text)
		}
	}
	return names
}
