package link

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// Starting is the input of Start.
type Starting struct {
	Tenant string `cbor:"1,keyasint"`
	// Revision and Epoch keep an approval from counting for other values, or after a restore.
	Revision uint64 `cbor:"2,keyasint"`
	Epoch    uint32 `cbor:"3,keyasint,omitempty"`
	Lost     []Lost `cbor:"4,keyasint,omitempty"`
}

// Start lets the leader send and fetch. Cut-offs that have passed before are not made up. After a
// restore it waits for payment.ResumeExports, also where exports by hand do not.
var Start = fsm.Command[Starting, Link]{
	Name: "link.start/1", Since: 3, Rejects: ofLink.And(ErrChanged, ErrInvalid, payment.ErrPaused),
	Words: fsm.Words{RequestTitle: "Start of file transfers with a bank", Act: "start the bank link of {Tenant}", Group: "money"},
	Guard: fsm.Guard[Starting]{Operators: fsm.Always[Starting]},
}

func start(ctx *fsm.Context, c Starting) (Link, error) {
	l, err := linkFor(ctx, fsm.Operator, c.Tenant)
	switch {
	case err != nil:
		return Link{}, err
	case c.Revision != l.Revision || c.Epoch != Epoch(ctx):
		return Link{}, ErrChanged
	case payment.RestoreOf(ctx, c.Tenant).Open():
		return Link{}, payment.ErrPaused.With(fsm.Text("reason", "First run coffer payment resume --tenant "+payment.LedgerOf(c.Tenant)))
	case len(c.Lost) > MaxLost:
		return Link{}, Invalid("a start takes up to %d batches that a restore has lost", MaxLost)
	}
	for _, lost := range c.Lost {
		b, isLost := lost.batch(ctx, c.Tenant)
		if isLost {
			batches.Put(ctx, b)
		}
	}
	if l.Running(ctx) {
		return l, nil
	}
	l.reset()
	l.StartedAt = ctx.Clock
	l.Served = ctx.Clock
	l.Epoch = c.Epoch
	links.Put(ctx, l)
	return l, nil
}

// reset makes the link a stopped one without faults, and drops the runs that were asked for.
func (l *Link) reset() {
	l.Revision++
	l.StartedAt = 0
	l.Unknown = 0
	l.Silence.Statements = false
	l.Sending = Duty{Asked: l.Sending.Asked, Answered: l.Sending.Asked}
	l.Fetching = Duty{Asked: l.Fetching.Asked, Answered: l.Fetching.Asked}
}

// Named is the input of Stop and Run.
type Named struct {
	Tenant string `cbor:"1,keyasint"`
}

// Stop takes one person, and works while writes are frozen. A batch that is Sending may still leave.
var Stop = fsm.Command[Named, Link]{
	Name: "link.stop/1", Since: 3, System: true, Rejects: ofLink,
	Words: fsm.Words{
		RequestTitle: "Manual stop of file transfers with a bank",
		Act:          "stop the bank link of {Tenant}",
		Button:       "Stop the bank connection",
		Warning:      "No more files are sent to the bank or fetched from it, but a batch that is being uploaded may still arrive. Only an operator can start the connection again, on the command line.",
		Grave:        true,
		Group:        "money",
	},
	Guard: fsm.Guard[Named]{
		Roles: []string{identity.Treasurer},
		Staff: func(store.Reader, string, Named) (fsm.Rule, error) { return fsm.Rule{People: fsm.One}, nil },
	},
}

func stop(ctx *fsm.Context, c Named) (Link, error) {
	l, err := linkFor(ctx, fsm.Operator, c.Tenant)
	if err != nil {
		return Link{}, err
	}
	l.reset()
	links.Put(ctx, l)
	return l, nil
}

// Run asks the leader to send and to fetch now. It goes through the log, so any node can ask.
var Run = fsm.Command[Named, Link]{
	Name: "link.run/1", Since: 3, Rejects: ofLink.And(ErrStopped),
	Words: fsm.Words{
		Title: "Exchange of files with the bank",
		Act:   "let the bank link of {Tenant} send and fetch now",
		Group: "money",
	},
}

func run(ctx *fsm.Context, c Named) (Link, error) {
	l, err := linkFor(ctx, fsm.Operator, c.Tenant)
	if err != nil {
		return Link{}, err
	}
	if !l.Running(ctx) {
		return Link{}, l.Stopped(ctx)
	}
	l.Sending.Asked++
	l.Fetching.Asked++
	links.Put(ctx, l)
	return l, nil
}

// Stopped returns ErrStopped, with the cause if the link has stopped by itself.
func (l *Link) Stopped(r store.Reader) error {
	return ErrStopped.With(fsm.Text("reason", l.WhyHalted(r)))
}

// Halting is the input of Halt.
type Halting struct {
	Link   Ref    `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"` // of the batch
}

// Halt stops a link that has found the copy of a batch which these books have not made. Another
// cluster may have paid the payouts that wait here.
var Halt = fsm.Command[Halting, fsm.Nothing]{
	Name: "link.halt/1", Since: 3, Audited: true, Rejects: ofWork,
	Words: fsm.Words{
		Title: "Automatic stop of a bank connection",
		Act:   "stop the bank link of {Link.Tenant} at the unknown batch {Number}",
		Group: "money",
	},
}

func halt(ctx *fsm.Context, c Halting) (fsm.Nothing, error) {
	l, err := workOn(ctx, c.Link)
	if err != nil {
		return fsm.Nothing{}, err
	}
	l.Revision++
	l.Unknown = c.Number
	links.Put(ctx, l)
	return fsm.Nothing{}, nil
}
