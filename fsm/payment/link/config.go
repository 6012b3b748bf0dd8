package link

import (
	"bytes"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// The limits of a configuration.
const (
	MaxLinks      = 1000
	MaxAddress    = 2000     // bytes of an address or of a host key
	MaxBankKey    = 32 << 10 // bytes
	MaxCutoffs    = 96
	MaxPatterns   = 20
	MaxClosedDays = 400
	MaxDuration   = 30 * store.Day
)

// Trust says which files are imported without a person.
type Trust string

// The kinds of trust.
const (
	TrustNobody    Trust = ""
	TrustSignature Trust = "signature" // what the bank's key has signed
	TrustChannel   Trust = "channel"   // whatever is in the folder
)

// Calendar says when a bank takes payouts.
type Calendar struct {
	Cutoffs  []int64       `cbor:"1,keyasint,omitempty"` // seconds after midnight, as the clock in Zone shows them
	Zone     string        `cbor:"2,keyasint"`
	Weekdays uint8         `cbor:"3,keyasint"`           // bit 0 is Sunday
	Target   bool          `cbor:"4,keyasint,omitempty"` // the bank closes when TARGET does
	Closed   []payment.Day `cbor:"5,keyasint,omitempty"`
	Fed      bool          `cbor:"6,keyasint,omitempty" since:"5"` // the bank closes when the Federal Reserve does
}

// Config is what an operator sets. It holds no secret.
type Config struct {
	Tenant   string   `cbor:"1,keyasint"`
	Send     string   `cbor:"2,keyasint"`
	Fetch    string   `cbor:"3,keyasint"`
	HostKey  string   `cbor:"4,keyasint,omitempty"`
	BankKey  []byte   `cbor:"5,keyasint,omitempty"` // public, in OpenPGP's format
	Trust    Trust    `cbor:"6,keyasint,omitempty"`
	Every    int64    `cbor:"7,keyasint"` // microseconds between two fetches
	Silence  int64    `cbor:"8,keyasint"` // microseconds within which the bank answers a batch
	Calendar Calendar `cbor:"9,keyasint"`
	// FetchOnly are the patterns of the names that the link fetches. Without any, it fetches all.
	FetchOnly []string `cbor:"10,keyasint,omitempty" since:"4"`
	// Format is that of new batches, or empty for pain.001. Initiator is as in payment.Batch.
	Format    string `cbor:"11,keyasint,omitempty" since:"4"`
	Initiator string `cbor:"12,keyasint,omitempty" since:"4"`
	// FileName is the pattern of the name that a batch has at the bank, or empty for the usual one.
	FileName string `cbor:"13,keyasint,omitempty" since:"4"`
	// Direct says that a batch is written under that name, and not renamed.
	Direct bool `cbor:"14,keyasint,omitempty" since:"4"`
}

// Invalid refuses an input, and names the cause.
func Invalid(format string, values ...any) error {
	return ErrInvalid.With(fsm.Text("reason", fmt.Sprintf(format, values...)))
}

func (c *Config) check() error {
	isTooLong := func(pattern string) bool { return len(pattern) > maxNameBytes }
	switch {
	case c.Send == "" || c.Fetch == "":
		return Invalid("--send and --fetch are required")
	case max(len(c.Send), len(c.Fetch), len(c.HostKey), len(c.Calendar.Zone)) > MaxAddress:
		return Invalid("an address or a host key may have %d bytes", MaxAddress)
	case len(c.BankKey) > MaxBankKey:
		return Invalid("--pgp may have %d KiB", MaxBankKey>>10)
	case len(c.FetchOnly) > MaxPatterns || slices.ContainsFunc(c.FetchOnly, isTooLong):
		return Invalid("--fetch-only takes up to %d patterns of %d bytes", MaxPatterns, maxNameBytes)
	case isTooLong(c.Format) || isTooLong(c.Initiator) || isTooLong(c.FileName):
		return Invalid("--format, --initiator-id and --file-name may have %d bytes", maxNameBytes)
	case c.Trust != TrustNobody && c.Trust != TrustSignature && c.Trust != TrustChannel:
		return Invalid("--trust must be signature or channel")
	case c.Trust == TrustSignature && len(c.BankKey) == 0:
		return Invalid("--trust signature needs the bank's key as --pgp")
	case min(c.Every, c.Silence) < store.Second || max(c.Every, c.Silence) > MaxDuration:
		return Invalid("--every and --silence must be from 1s to %dd", MaxDuration/store.Day)
	}
	return c.Calendar.check()
}

func (c *Calendar) check() error {
	outsideDay := func(second int64) bool { return second < 0 || second >= store.Day/store.Second }
	switch {
	case len(c.Cutoffs) > MaxCutoffs || slices.ContainsFunc(c.Cutoffs, outsideDay):
		return Invalid("--cutoff takes up to %d times of day", MaxCutoffs)
	case c.Weekdays == 0 || c.Weekdays >= 1<<7:
		return Invalid("--days must name a day of the week")
	case len(c.Closed) > MaxClosedDays:
		return Invalid("--closed takes up to %d days", MaxClosedDays)
	}
	return nil
}

// Set replaces all values of a link. A new link is stopped, and a running one goes on. The caller
// checks addresses, keys and the zone.
var Set = fsm.Command[Config, Link]{
	Name: "link.set/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrInvalid},
	Words: fsm.Words{
		RequestTitle: "Settings of a bank connection",
		Act:          "set the bank link of {Tenant} to send to {Send} and fetch from {Fetch}",
		Group:        "money",
	},
	Guard: fsm.Guard[Config]{Operators: fsm.Always[Config]},
}

func set(ctx *fsm.Context, c Config) (Link, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Link{}, fsm.ErrNotPermitted
	}
	if err := c.check(); err != nil {
		return Link{}, err
	}
	if !slices.Contains(payment.BankTenants(ctx), c.Tenant) {
		return Link{}, Invalid("the tenant has no bank account yet")
	}
	l, known := Of(ctx, c.Tenant)
	if !known && len(All(ctx)) >= MaxLinks {
		return Link{}, Invalid("a cluster may have %d links", MaxLinks)
	}
	if !bytes.Equal(store.Encode(&c.Calendar), store.Encode(&l.Config.Calendar)) {
		l.Served = ctx.Clock // The past cut-offs of a new calendar were not missed.
	}
	l.Config = c
	l.Revision++
	links.Put(ctx, l)
	return l, nil
}
