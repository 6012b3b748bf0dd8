package screener

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/collector"
	"coffer/http/screening/list"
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
	Missing   []string         `json:"missing,omitempty" doc:"Files of OFAC that belong to the list, and were not given"`
	SHA256    string           `json:"sha256" doc:"Of its unpacked files, one after the other"`
	Unchanged bool             `json:"unchanged,omitzero" doc:"The list had these files already"`
}

// ErrList refuses the files of a list. Its detail "reason" says why.
var ErrList = fsm.Reject(fsm.Invalid, "invalid_list")

// ImportRejections are all that Import can answer.
var ImportRejections = screening.Switch.Rejects.And(ErrList, ErrOlder)

var listName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,39}$`)

// Import stores the files in steps, and switches to them with its last command. Until then the version before counts.
func (s *Screener) Import(ctx context.Context, p fsm.Proposer, in Import) (Imported, error) {
	defer collector.LowerGCPercent()()
	l, err := list.Read(in.Files)
	if err != nil {
		return Imported{}, ErrList.With(fsm.Text("reason", err.Error()))
	}
	name := cmp.Or(in.List, l.Format)
	if !listName.MatchString(name) {
		return Imported{}, ErrList.With(fsm.Text("reason", "the name of a list has up to 40 small letters, digits and hyphens"))
	}
	var before screening.Version
	var set uint64
	var rules importRules
	err = s.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		before, _ = screening.VersionOf(v, name, 0)
		set = screening.StateOf(v).Set
		rules = importRulesOf(v, l, &before)
		return nil
	})
	if err != nil {
		return Imported{}, err
	}
	next := screening.Version{
		List: name, Number: before.Number + 1, Effect: cmp.Or(in.Effect, before.Effect, screening.Stop),
		SHA256: l.SHA256(), Entries: int64(len(l.Entries)), Aliases: int64(l.Aliases()),
	}
	wanted := screening.Import{Version: next, Official: l.Format != list.Own, Shrink: in.Shrink}
	if err := s.prepare(ctx, p, &in, l, &before, &wanted, rules); err != nil {
		return Imported{}, err
	}
	made, err := submitStep(ctx, p, in.Origin, screening.Switch, wanted)
	done := Imported{
		List: name, Version: made.Number, Set: max(set, made.Set), Effect: made.Effect, Entries: made.Entries, Aliases: made.Aliases,
		Skipped: l.Skipped, Missing: l.Missing, SHA256: made.SHA256, Unchanged: made.Number == before.Number,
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

// prepare compares a version with the one before, and stores its files unless it is refused.
func (s *Screener) prepare(ctx context.Context, p fsm.Proposer, in *Import, l *list.List, before *screening.Version, wanted *screening.Import, rules importRules) (err error) {
	next := &wanted.Version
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
	wanted.Older, err = rules.checkAge(old, l, in.Older)
	if err != nil {
		return err
	}
	compare(old.Entries, l.Entries, next)
	if !rules.countsNarrowed {
		next.Narrowed = 0
	}
	if next.Shrinks(before) && !in.Shrink {
		return screening.ErrShrinks.With(fsm.Text("reason", fmt.Sprintf("%s would lose %d of %d entries, %d of %d aliases and %d of %d crypto addresses",
			next.List, next.Removed, before.Entries, next.LostAliases, before.Aliases, next.LostAddresses, before.Addresses)))
	}
	next.Bundle, err = s.store(ctx, p, in.Origin, l.Files)
	return err
}

func (s *Screener) store(ctx context.Context, p fsm.Proposer, by fsm.Origin, files []list.File) (b screening.Bundle, err error) {
	key, err := s.Personal.Of(ctx, "")
	if err != nil {
		return b, err
	}
	packed, err := pack(files)
	if err != nil {
		return b, err
	}
	sum := sha256.Sum256(packed)
	b.Hash = hex.EncodeToString(sum[:])
	for plain := range slices.Chunk(packed, chunkBytes) {
		chunk := screening.Chunk{Hash: b.Hash, Number: b.Chunks, Sealed: key.SealBytes(plain, placeOf(b.Hash, b.Chunks))}
		if _, err := submitStep(ctx, p, by, screening.AddChunk, chunk); err != nil {
			return b, err
		}
		b.Chunks++
	}
	return b, nil
}
