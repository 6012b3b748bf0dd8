package fsm

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"

	"coffer/ledgerchain"
	"coffer/store"
)

// Context is what a handler works with: the command's batch, and all it may
// know besides the state.
type Context struct {
	*store.Batch
	Index   uint64            // of the log entry
	Now     store.Time        // log time: rises with every request
	Clock   store.Time        // the leader's, which may have been wrong for a while and fall back
	Actor   Actor             // who asks
	Version uint32            // state-machine version in force
	Salt    *ledgerchain.Salt // equal on all nodes, never stored
	DryRun  bool              // nothing is committed; it may change what is shown, never what is decided
	Reason  string            // of an operator, encrypted
	// Approver is the user or operator who lets Actor do this, where a second person has to.
	Approver store.ID
	// Check is the sanctions check that the next chain entries name, as canonical JSON. It is usually empty.
	Check string
	// Evidence is what tells the money of the next postings from other money of the same amount.
	Evidence Evidence

	machine *Machine
	seed    [16]byte
	ordinal uint32 // of the request in its entry
	counter uint32 // of random values drawn
	last    store.Time
	elapsed store.Time // the age of the log, by which requests are forgotten
	halt    error      // see Halt

	sender     *Actor   // of the request
	authors    Authors  // see Attribute
	staffRoles []string // see ActsAsStaff
	unchecked  bool     // see AwaitCheck
	checksKey  bool     // see HandlerChecksKey

	postponed []any      // see Postpone
	recording *recording // see EffectsOf
	title     string     // see Announce
	waits     bool       // see AnnounceRequest
}

// AwaitCheck says that the command has left something for the leader to screen. The node that has
// proposed it waits for that, so the caller's next request does not find it stopped.
func (ctx *Context) AwaitCheck() { ctx.unchecked = true }

// Salts are those that this node has. Others may have more: a missing one is a reason to Halt, never to refuse.
func (ctx *Context) Salts() *ledgerchain.KeyRing { return ctx.machine.options.Salts }

// Halt stops this node, which cannot do what the others will. The handler returns the result;
// nothing of the log entry is kept, and the next start applies it again.
func (ctx *Context) Halt(why error) error {
	ctx.halt = why
	return ErrInternal
}

// Diverged says that this node's state is not the leader's: it stops serving, as after a failed Assert.
func (ctx *Context) Diverged() {
	if tell := ctx.machine.options.Observe.Diverged; tell != nil && !ctx.DryRun {
		tell(ctx.Index)
	}
}

// Tick returns the log time of the next chain entry of this request: Now for
// the first, then one microsecond more each.
func (ctx *Context) Tick() store.Time {
	ctx.last++
	return ctx.last
}

// random draws 32 bytes that all replicas draw alike.
func (ctx *Context) random() [32]byte {
	var material [24]byte
	copy(material[:], ctx.seed[:])
	binary.BigEndian.PutUint32(material[16:], ctx.ordinal)
	binary.BigEndian.PutUint32(material[20:], ctx.counter)
	ctx.counter++
	return sha256.Sum256(material[:])
}

// NewID returns a new id of 128 random bits: the prefix, "_" and 32 hex digits.
func (ctx *Context) NewID(prefix string) store.ID {
	return ctx.drew(idOf(prefix, ctx.random()))
}

// NewOrderedID is NewID with 48 bits of log time first, as in UUID version 7. Rows made
// together then share pages. It tells its millisecond to whoever sees it.
func (ctx *Context) NewOrderedID(prefix string) store.ID {
	bits := ctx.random()
	binary.BigEndian.PutUint64(bits[:], uint64(ctx.Now/1000)<<16|uint64(binary.BigEndian.Uint16(bits[6:])))
	return ctx.drew(idOf(prefix, bits))
}

func idOf(prefix string, bits [32]byte) store.ID {
	var room [48]byte
	return store.ID(hex.AppendEncode(append(append(room[:0], prefix...), '_'), bits[:16]))
}

// Draw returns a random number below a bound that is far below 2^64.
func (ctx *Context) Draw(below uint64) uint64 {
	bits := ctx.random()
	return binary.BigEndian.Uint64(bits[:]) % below
}

// Blind returns the blind of the next chain entry (audit trail, section 3).
func (ctx *Context) Blind() ledgerchain.Blind {
	bits := ctx.random()
	return ledgerchain.Blind(bits[:16])
}

// HandlerChecksKey tells a Module.Before to leave the check of the acting API key to the request's handler.
func (ctx *Context) HandlerChecksKey() bool { return ctx.checksKey }
