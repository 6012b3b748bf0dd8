package fsm

import (
	"fmt"

	"coffer/store"
)

// ErrNotFinalized refuses what a version adds while an older one is in force. Its detail
// "version" is the one that is needed.
var ErrNotFinalized = Reject(Conflict, "upgrade_not_finalized")

func notFinalized(needed uint32) *Rejection {
	return ErrNotFinalized.With(Number("version", int64(needed)))
}

// Versioned is an input that can need a later version through its values alone, such as the
// name of a new setting. Only Premature asks it. A log of the release before may hold such
// values, so the handler must go on answering them as that release did.
type Versioned interface {
	VersionNeeded() uint32
}

// Carrier is an input that holds another command for its handler to Perform.
type Carrier interface {
	Carried() (command string, payload []byte)
}

// Version is the version in force after the last entry that views show.
func (m *Machine) Version() uint32 { return m.db.Version() }

// Premature returns ErrNotFinalized for a request that must not enter the log while a
// version is in force, because a replica of that version would stop at it or apply it
// otherwise. It returns nil for every other request, readable or not. A version only rises,
// so a request that has passed once may be logged at any later time.
func (m *Machine) Premature(r *Request, version uint32) *Rejection {
	if version >= NewestVersion {
		return nil
	}
	if r.Command == beginLedgerName {
		v := m.db.Latest()
		defer v.Close()
		if _, founded := ClusterOf(v); !founded {
			return nil // its founder is the only replica
		}
	}
	if needed := m.versionNeeded(r.Command, r.Payload); needed > version {
		return notFinalized(needed)
	}
	return nil
}

// versionNeeded is the oldest version that has a command and all that its input holds.
func (m *Machine) versionNeeded(command string, payload []byte) uint32 {
	h, known := m.handlers[command]
	if !known {
		return 0
	}
	if !h.inspect {
		return h.since
	}
	in := h.Input()
	if store.Decode(payload, in) != nil {
		return h.since
	}
	needed := max(h.since, store.VersionNeeded(in))
	if values, ok := in.(Versioned); ok {
		needed = max(needed, values.VersionNeeded())
	}
	if carrier, ok := in.(Carrier); ok {
		needed = max(needed, m.versionNeeded(carrier.Carried()))
	}
	return needed
}

// needsInspection reports whether an input must be decoded to know which version it needs.
func needsInspection(in any) bool {
	_, versioned := in.(Versioned)
	_, carrier := in.(Carrier)
	return versioned || carrier
}

// TooOld returns a member that has not said that its program can run a version.
func TooOld(r store.Reader, version uint32) (m Member, found bool) {
	for _, m := range Members(r) {
		if m.Removed == 0 && m.Seen.Newest < version {
			return m, true
		}
	}
	return Member{}, false
}

// activate puts a version in force, for the rest of this command and all that follow. A node
// whose program cannot run it stops here, with nothing of the entry kept.
func (ctx *Context) activate(version uint32) error {
	if version > NewestVersion {
		return ctx.Halt(fmt.Errorf("version %d is put in force, this program knows up to %d: start a newer release", version, NewestVersion))
	}
	ctx.Activate(version)
	ctx.Version = version
	return nil
}

// Beginning is the input of BeginLedger, and the row that keeps it.
type Beginning struct {
	Version uint32 `cbor:"1,keyasint"`
}

var beginnings = store.NewTable("system.beginning", func(*Beginning) store.ID { return "beginning" }).Since(2)

// BeganAt is the version at which the ledger began. No upgrade changes it, so it tells a new
// ledger from one whose operators and clients rely on the ways of an older release.
func BeganAt(r store.Reader) uint32 {
	row, _ := beginnings.Get(r, "beginning")
	return max(row.Version, FirstVersion)
}

const beginLedgerName = "system.begin_ledger/1"

// BeginLedger lets a new ledger begin at the newest version. It comes before Found, and is
// the one command that is logged before its own version is in force.
var BeginLedger = Command[Beginning, Nothing]{
	Name: beginLedgerName, Since: 2, System: true, Rejects: Rejections{ErrNotPermitted, ErrFounded},
}

func beginLedger(ctx *Context, c Beginning) (Nothing, error) {
	if ctx.Actor.Kind != Node {
		return Nothing{}, ErrNotPermitted
	}
	if _, founded := ClusterOf(ctx); founded {
		return Nothing{}, ErrFounded
	}
	if c.Version <= ctx.Version {
		return Nothing{}, nil // a leader before this one has come that far
	}
	if err := ctx.activate(c.Version); err != nil {
		return Nothing{}, err
	}
	beginnings.Put(ctx, c)
	return Nothing{}, nil
}

// fillStep is how many rows one FillIndexes enters. That is less work than a batch of
// transfers, so a payment that waits behind a step hardly notices it.
const fillStep = 256

// FillIndexes takes one step of entering older rows into the indexes that a version has
// added. The leader repeats it while store.Filling names any.
var FillIndexes = Command[Nothing, Nothing]{
	Name: "system.fill_indexes/1", Since: 2, Rejects: Rejections{ErrNotPermitted},
}

func fillIndexes(ctx *Context, _ Nothing) (Nothing, error) {
	if ctx.Actor.Kind != Node {
		return Nothing{}, ErrNotPermitted
	}
	store.FillIndexes(ctx, fillStep)
	return Nothing{}, nil
}

// ReleaseOf returns the number of the release that brings a version, such as 0.4 for version 4.
func ReleaseOf(version uint32) string { return fmt.Sprintf("0.%d", version) }
