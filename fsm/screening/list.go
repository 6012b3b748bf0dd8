package screening

import (
	"iter"

	"coffer/store"
)

// Effect is what a hit on a list does.
type Effect string

// The effects. Both open a case.
const (
	Stop       Effect = "stop"
	OnlyReview Effect = "review"
)

// List is the current state of a sanctions list.
type List struct {
	Name       string     `cbor:"1,keyasint"`
	Version    uint64     `cbor:"2,keyasint"`
	Official   bool       `cbor:"3,keyasint,omitempty"` // an authority publishes it, so an alarm says when it is out of date
	ImportedAt store.Time `cbor:"4,keyasint"`           // the last import, even if it changed nothing
	ChangedAt  store.Time `cbor:"5,keyasint"`
	// Agreed is the size that the list had before single operators began to change it under dual control, and Lost is the
	// sum of what their imports have removed since. An import by two operators resets both.
	Agreed Size `cbor:"6,keyasint,omitempty" since:"4"`
	Lost   Size `cbor:"7,keyasint,omitempty" since:"4"`
}

// Version is one import of a list. It is kept permanently, with its files.
type Version struct {
	List      string `cbor:"1,keyasint"`
	Number    uint64 `cbor:"2,keyasint"` // from 1
	Effect    Effect `cbor:"3,keyasint"`
	SHA256    string `cbor:"4,keyasint"` // of its files
	Bundle    Bundle `cbor:"5,keyasint"`
	Entries   int64  `cbor:"6,keyasint"`
	Aliases   int64  `cbor:"7,keyasint,omitempty"`
	Addresses int64  `cbor:"18,keyasint,omitempty"` // of crypto wallets

	// These fields compare the version with the previous one.
	Added         int64    `cbor:"8,keyasint,omitempty"`
	Changed       int64    `cbor:"9,keyasint,omitempty"`
	Removed       int64    `cbor:"10,keyasint,omitempty"`
	LostAliases   int64    `cbor:"11,keyasint,omitempty"`
	Fresh         []string `cbor:"12,keyasint,omitempty"` // ids of the added and changed entries, unless AllFresh
	AllFresh      bool     `cbor:"13,keyasint,omitempty"`
	Weakened      int64    `cbor:"17,keyasint,omitempty"` // changed entries that have lost their main name or an identifier
	LostAddresses int64    `cbor:"19,keyasint,omitempty"` // crypto addresses that the remaining entries have lost
	// Narrowed counts further changed entries, which match fewer people because their birth details or type have changed.
	Narrowed int64 `cbor:"20,keyasint,omitempty" since:"4"`

	Set    uint64     `cbor:"14,keyasint,omitempty"` // the number of the set that this import began
	Height uint64     `cbor:"15,keyasint,omitempty"` // of its chain entry
	At     store.Time `cbor:"16,keyasint,omitempty"`
}

// Bundle identifies the packed files of a version, which are stored in chunks.
type Bundle struct {
	Hash   string `cbor:"1,keyasint"`
	Chunks uint64 `cbor:"2,keyasint"`
}

// Chunk is a piece of a bundle, and the input of AddChunk.
type Chunk struct {
	Hash   string     `cbor:"1,keyasint"`
	Number uint64     `cbor:"2,keyasint,omitempty"` // from 0
	Sealed []byte     `cbor:"3,keyasint"`           // encrypted under the appliance's key
	Until  store.Time `cbor:"4,keyasint,omitempty"` // when it expires; zero once a version uses it, which keeps it permanently
}

// State is the overall progress of screening. It is zero while screening is off.
type State struct {
	// Set is the number of the current set, which is the combination of the newest versions of all lists. It increases with
	// each new version of any list.
	Set uint64 `cbor:"1,keyasint"`
	// UnscreenedSince is the time of the oldest import that no finished round has covered yet, or zero if there is none.
	UnscreenedSince store.Time `cbor:"2,keyasint,omitempty"`
	Running         Round      `cbor:"3,keyasint,omitempty"`
	Finished        Round      `cbor:"4,keyasint,omitempty"`
	FullAt          store.Time `cbor:"5,keyasint,omitempty"` // the start of the last finished round against all list entries
}

type numbered = store.Pair[store.Text, store.Uint64]

func numberIn(name string, number uint64) numbered {
	return store.PairOf(store.Text(name), store.Uint64(number))
}

var (
	states   = store.NewTable("screening.state", func(*State) store.ID { return "state" }).Since(Since).Popular()
	lists    = store.NewTable("screening.lists", func(l *List) store.Text { return store.Text(l.Name) }).Since(Since)
	versions = store.NewTable("screening.versions", func(v *Version) numbered { return numberIn(v.List, v.Number) }).Since(Since)
	bySet    = store.AddUnique(versions, "set", func(v *Version) (store.Uint64, bool) { return store.Uint64(v.Set), true })
	chunks   = store.NewTable("screening.chunks", func(c *Chunk) numbered { return numberIn(c.Hash, c.Number) }).Since(Since)
	unkept   = store.AddIndex(chunks, "unkept", func(c *Chunk) (store.Time, bool) { return c.Until, c.Until != 0 })
)

// StateOf returns the overall progress of screening.
func StateOf(r store.Reader) State {
	s, _ := states.Get(r, "state")
	return s
}

// On reports whether screening is on, which it is once a list has been imported.
func On(r store.Reader) bool { return states.Has(r, "state") }

// Lists iterates over the lists by name, each with its newest version.
func Lists(r store.Reader) iter.Seq2[List, Version] {
	return func(yield func(List, Version) bool) {
		for _, l := range lists.Scan(r, store.All{}, nil) {
			v, _ := VersionOf(r, l.Name, l.Version)
			if !yield(l, v) {
				return
			}
		}
	}
}

// VersionOf returns a version of a list. The number 0 stands for the newest.
func VersionOf(r store.Reader, list string, number uint64) (Version, bool) {
	if number == 0 {
		l, _ := lists.Get(r, store.Text(list))
		number = l.Version
	}
	return versions.Get(r, numberIn(list, number))
}

// VersionAt returns the list version whose import began the given set.
func VersionAt(r store.Reader, set uint64) (Version, bool) { return bySet.Get(r, store.Uint64(set)) }

// ChunkOf returns a piece of a bundle, still encrypted, or nil if there is no such piece.
func ChunkOf(r store.Reader, hash string, number uint64) []byte {
	c, _ := chunks.Get(r, numberIn(hash, number))
	return c.Sealed
}
