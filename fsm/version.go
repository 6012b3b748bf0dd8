package fsm

import (
	"fmt"

	"coffer/store"
)

// ErrNotFinalized refuses a request that needs a newer state-machine version than the one in force. Its detail "version" is
// the version that the request needs.
var ErrNotFinalized = Reject(Conflict, "upgrade_not_finalized")

func notFinalized(needed uint32) *Rejection {
	return ErrNotFinalized.With(Number("version", int64(needed)))
}

// Versioned is implemented by an input whose values alone can require a later version, such as the name of a new setting.
// Only Premature calls it, before the request enters the log. A log written by the previous release may already contain
// such values, so the handler must keep treating them as that release did.
type Versioned interface {
	VersionNeeded() uint32
}

// Carrier is implemented by an input that contains another command, which its handler runs with Context.Perform.
type Carrier interface {
	Carried() (command string, payload []byte)
}

// Version returns the state-machine version that is in force after the last entry visible to readers.
func (m *Machine) Version() uint32 { return m.db.Version() }

// Premature returns ErrNotFinalized if the request must not enter the log while the given version is in force, because a
// replica of that version would halt on it or apply it differently. It returns nil for every other request, even one that
// cannot be decoded. The version never decreases, so a request that has passed once may be logged at any later time.
func (m *Machine) Premature(r *Request, version uint32) *Rejection {
	if version >= NewestVersion {
		return nil
	}
	if r.Command == beginLedgerName {
		v := m.db.Latest()
		defer v.Close()
		if _, founded := ClusterOf(v); !founded {
			return nil // Until the cluster is founded, the founder is its only replica.
		}
	}
	if needed := m.versionNeeded(r.Command, r.Payload); needed > version {
		return notFinalized(needed)
	}
	return nil
}

// versionNeeded returns the oldest version that supports the command and everything in its input, including a carried
// command. It returns 0 for an unknown command.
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

// TooOld returns a current member that has not announced support for the given version, if there is one.
func TooOld(r store.Reader, version uint32) (m Member, found bool) {
	for _, m := range Members(r) {
		if m.Removed == 0 && m.Seen.Newest < version {
			return m, true
		}
	}
	return Member{}, false
}

// activate puts a version in force for the rest of this command and for all later commands. If this program does not
// support the version, the node halts here and keeps none of the log entry's writes.
func (ctx *Context) activate(version uint32) error {
	if version > NewestVersion {
		return ctx.Halt(fmt.Errorf("version %d is put in force, this program knows up to %d: start a newer release", version, NewestVersion))
	}
	ctx.Activate(version)
	ctx.Version = version
	return nil
}

// Beginning is the input of BeginLedger, and also the row in which that input is stored.
type Beginning struct {
	Version uint32 `cbor:"1,keyasint"`
}

var beginnings = store.NewTable("system.beginning", func(*Beginning) store.ID { return "beginning" }).Since(2)

// BeganAt returns the version at which the ledger began. No upgrade changes it, so it distinguishes a new ledger from an
// upgraded one, whose operators and clients may rely on the behavior of an older release.
func BeganAt(r store.Reader) uint32 {
	row, _ := beginnings.Get(r, "beginning")
	return max(row.Version, FirstVersion)
}

const beginLedgerName = "system.begin_ledger/1"

// BeginLedger starts a new ledger at the newest version. It must run before Found. It is the only command that may enter
// the log before its own version is in force.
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
		return Nothing{}, nil // An earlier leader has already activated this version.
	}
	if err := ctx.activate(c.Version); err != nil {
		return Nothing{}, err
	}
	beginnings.Put(ctx, c)
	return Nothing{}, nil
}

// fillStep is how many rows one FillIndexes command indexes. That is less work than a batch of transfers, so a step hardly
// delays a payment that waits behind it.
const fillStep = 256

// FillIndexes performs one step of backfilling the indexes that a new version has added to existing tables. The leader
// repeats the command as long as store.Filling reports an incomplete index.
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

// ReleaseOf returns the number of the release that introduces a state-machine version, such as 0.4 for version 4.
func ReleaseOf(version uint32) string { return fmt.Sprintf("0.%d", version) }
