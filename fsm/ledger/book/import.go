package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// ImportLifetime is how long the steps of an import are taken after it has begun.
const ImportLifetime = store.Day

// Import is the input of BeginImport, and all that the operators' record keeps of a file.
type Import struct {
	Ledger       string `cbor:"1,keyasint"`
	File         string `cbor:"2,keyasint"`           // its SHA-256, in hexadecimal
	Options      string `cbor:"3,keyasint,omitempty"` // the flags that decide how it is read
	Accounts     uint64 `cbor:"4,keyasint,omitempty"`
	Transactions uint64 `cbor:"5,keyasint,omitempty"`
}

// permit is an import that has begun.
type permit struct {
	Import Import     `cbor:"1,keyasint"`
	Until  store.Time `cbor:"2,keyasint"`
	Added  uint64     `cbor:"3,keyasint,omitempty"` // accounts and transactions
}

var permits = store.NewTable("book.imports", func(p *permit) nameKey { return nameIn(p.Import.Ledger, p.Import.File) }).Since(2)

// ErrNoImport refuses a step of an import that has not begun, has expired, or would add more than it has announced.
var ErrNoImport = fsm.Reject(fsm.Conflict, "import_not_begun")

// BeginImport puts an import on the operators' record and admits its steps. Under dual control it
// takes a second operator, once: the same import again goes on under the first permission.
var BeginImport = fsm.Command[Import, fsm.Nothing]{
	Name: "book.begin_import/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrReadOnly},
}

func beginImport(ctx *fsm.Context, c Import) (fsm.Nothing, error) {
	if err := mayImport(ctx, c.Ledger); err != nil {
		return fsm.Nothing{}, err
	}
	if p, _ := permits.Get(ctx, nameIn(c.Ledger, c.File)); p.Import == c && ctx.Now < p.Until {
		return fsm.Nothing{}, nil
	}
	if err := BeginImport.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	permits.Put(ctx, permit{Import: c, Until: ctx.Now.Add(ImportLifetime)})
	return fsm.Nothing{}, nil
}

func mayImport(ctx *fsm.Context, name string) error {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return fsm.ErrNotPermitted
	}
	_, err := Writable(ctx, name)
	return err
}

// Writable returns a ledger unless it is unknown or built in.
func Writable(r store.Reader, name string) (Ledger, error) {
	switch l, found := Find(r, name); {
	case !found:
		return l, ErrNoLedger.With(fsm.Text("name", name))
	case l.BuiltIn():
		return l, ErrReadOnly.With(fsm.Text("name", name))
	default:
		return l, nil
	}
}

// Step is the input of ImportStep.
type Step struct {
	Ledger   string    `cbor:"1,keyasint"`
	File     string    `cbor:"2,keyasint"`
	Accounts []Opening `cbor:"3,keyasint,omitempty"`
	Drafts   []Draft   `cbor:"4,keyasint,omitempty"` // each with a reference, so that none is booked twice
	// Originals make reversals of some drafts. Those get the postings of their original, the other way round.
	Originals []Original `cbor:"5,keyasint,omitempty" since:"3"`
}

// Original names the transaction that a draft of a step reverses: by its id if the ledger had it
// before the step, and otherwise by its reference.
type Original struct {
	Draft     uint64 `cbor:"1,keyasint,omitempty"` // from 0
	ID        string `cbor:"2,keyasint,omitempty"`
	Reference string `cbor:"3,keyasint,omitempty"`
}

// Stepped is the result of ImportStep.
type Stepped struct {
	Opened uint64  `cbor:"1,keyasint,omitempty"`
	Booked uint64  `cbor:"2,keyasint,omitempty"`
	Faults []Fault `cbor:"3,keyasint,omitempty"`
}

// Fault is a refused item of a step. The accounts count first, from 0, and then the drafts.
type Fault struct {
	Item    uint64         `cbor:"1,keyasint,omitempty"`
	Refusal *fsm.Rejection `cbor:"2,keyasint"`
}

// ImportStep opens accounts and books drafts past limits and freezes. It reports every item that is
// refused, and changes nothing if there is one. A dry run needs no BeginImport, so that a file is
// checked by the rules that will book it.
var ImportStep = fsm.Command[Step, Stepped]{
	Name: "book.import_step/1", Since: 2, Unrecorded: true, Rejects: BeginImport.Rejects.And(ErrNoImport),
}

func importStep(ctx *fsm.Context, s Step) (done Stepped, err error) {
	if err := mayImport(ctx, s.Ledger); err != nil {
		return done, err
	}
	if err := done.take(ctx, &s); err != nil {
		return done, err
	}
	if len(done.Faults) > 0 {
		ctx.Undo()
		return done, nil
	}
	if ctx.DryRun {
		return done, nil
	}
	p, _ := permits.Get(ctx, nameIn(s.Ledger, s.File))
	p.Added += done.Opened + done.Booked
	if ctx.Now >= p.Until || p.Added > p.Import.Accounts+p.Import.Transactions {
		return Stepped{}, ErrNoImport
	}
	permits.Put(ctx, p)
	return done, nil
}

func (done *Stepped) take(ctx *fsm.Context, s *Step) error {
	count := func(item int, added *uint64, repeated bool, err error) error {
		if refusal, refused := fsm.AsRejection(err); refused {
			done.Faults = append(done.Faults, Fault{uint64(item), refusal})
			return nil
		}
		if !repeated {
			*added++
		}
		return err
	}
	for i, o := range s.Accounts {
		a, err := openIn(ctx, s.Ledger, o)
		if err := count(i, &done.Opened, a.Repeated, err); err != nil {
			return err
		}
	}
	return ledger.Append(ctx, func(p *ledger.Poster) error {
		c := clerk{ctx: ctx, ledger: s.Ledger, poster: p}
		for i := range s.Drafts {
			b, err := c.importDraft(s, i)
			if err := count(len(s.Accounts)+i, &done.Booked, b.Repeated, err); err != nil {
				return err
			}
		}
		return nil
	})
}

// importDraft books one draft of a step. A dry run has not booked the steps before, so there a
// reversal whose original is missing is tried as an ordinary transaction.
func (c *clerk) importDraft(s *Step, i int) (Booked, error) {
	d, forced := &s.Drafts[i], ledger.Transaction{Overdraft: true}
	at := slices.IndexFunc(s.Originals, func(o Original) bool { return o.Draft == uint64(i) })
	if at < 0 {
		return c.book(d, forced)
	}
	id := s.Originals[at].id(c.ctx, c.ledger)
	if id == "" && c.ctx.DryRun {
		return c.book(d, forced)
	}
	return c.reverse(&Reversal{ID: id, Draft: *d, Force: true})
}

// id is empty if no transaction has the reference.
func (o *Original) id(r store.Reader, name string) string {
	height, found := ByReference(r, name, o.Reference)
	if o.ID != "" || !found {
		return o.ID
	}
	f := ledger.FactAt(r, height-1)
	return f.TransactionID()
}
