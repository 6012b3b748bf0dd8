package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// ImportLifetime is how long after BeginImport the steps of an import are accepted.
const ImportLifetime = store.Day

// Import is the input of BeginImport. The audit log keeps only this about the imported file.
type Import struct {
	Ledger       string `cbor:"1,keyasint"`
	File         string `cbor:"2,keyasint"`           // the file's SHA-256, in hexadecimal
	Options      string `cbor:"3,keyasint,omitempty"` // the flags that decide how the file is read
	Accounts     uint64 `cbor:"4,keyasint,omitempty"`
	Transactions uint64 `cbor:"5,keyasint,omitempty"`
	Holds        uint64 `cbor:"6,keyasint,omitempty" since:"7"`
}

// importPermit records an import that has begun.
type importPermit struct {
	Import  Import      `cbor:"1,keyasint"`
	Until   store.Time  `cbor:"2,keyasint"`
	Added   uint64      `cbor:"3,keyasint,omitempty"`           // number of accounts, transactions and holds added so far
	Authors fsm.Authors `cbor:"4,keyasint,omitempty" since:"5"` // who began the import, and who approved it
}

var importPermits = store.NewTable("book.imports", func(p *importPermit) nameKey { return nameIn(p.Import.Ledger, p.Import.File) }).Since(2)

// ErrNoImport refuses a step if its import has not begun, has expired, or would add more items than it announced.
var ErrNoImport = fsm.Reject(fsm.Conflict, "import_not_begun")

// BeginImport records an import in the audit log and allows its steps. Under dual control it needs a second operator,
// but only once: repeating the same import continues under the first approval, until that expires.
var BeginImport = fsm.Command[Import, fsm.Nothing]{
	Name: "book.begin_import/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrReadOnly},
	Words: fsm.Words{
		RequestTitle: "Import into a ledger",
		Act:          "start an import of {transactions:Transactions} into the ledger {ledger:Ledger}",
		Group:        "books",
	},
}

func beginImport(ctx *fsm.Context, c Import) (fsm.Nothing, error) {
	if err := checkOperatorMayWrite(ctx, c.Ledger); err != nil {
		return fsm.Nothing{}, err
	}
	if p, _ := importPermits.Get(ctx, nameIn(c.Ledger, c.File)); p.Import == c && ctx.Now < p.Until {
		return fsm.Nothing{}, nil
	}
	if err := BeginImport.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	ctx.NoteChange("ledger", c.Ledger, "may import the file", c.File)
	importPermits.Put(ctx, importPermit{Import: c, Until: ctx.Now.Add(ImportLifetime), Authors: ctx.Authors()})
	return fsm.Nothing{}, nil
}

func checkOperatorMayWrite(ctx *fsm.Context, name string) error {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return fsm.ErrNotPermitted
	}
	_, err := Writable(ctx, name)
	return err
}

// Writable returns the named ledger, or a rejection if the ledger is unknown or built in.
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
	// Originals marks some drafts as reversals. Such a draft gets the postings of its original, with debit
	// and credit swapped.
	Originals []Original `cbor:"5,keyasint,omitempty" since:"3"`
	// Holds, Statuses and Past come from the copy of another ledger.
	Holds    []CopiedHold   `cbor:"6,keyasint,omitempty" since:"7"`
	Statuses []CopiedStatus `cbor:"7,keyasint,omitempty" since:"7"`
	Past     []Past         `cbor:"8,keyasint,omitempty" since:"7"`
}

// Original names the transaction that a draft of a step reverses: by its id if the ledger had it
// before the step, and otherwise by its reference.
type Original struct {
	Draft     uint64 `cbor:"1,keyasint,omitempty"` // index in Step.Drafts
	ID        string `cbor:"2,keyasint,omitempty"`
	Reference string `cbor:"3,keyasint,omitempty"`
	// IsRefund says that the draft keeps its own postings, which give back only a part of the original.
	IsRefund bool `cbor:"4,keyasint,omitempty" since:"6"`
}

// Stepped is the result of ImportStep.
type Stepped struct {
	Opened     uint64  `cbor:"1,keyasint,omitempty"`
	Booked     uint64  `cbor:"2,keyasint,omitempty"`
	Faults     []Fault `cbor:"3,keyasint,omitempty"`
	Placed     uint64  `cbor:"4,keyasint,omitempty" since:"7"`
	Restricted uint64  `cbor:"5,keyasint,omitempty" since:"7"` // accounts that have got their status
	Inherited  uint64  `cbor:"6,keyasint,omitempty" since:"7"` // of Step.Past
}

// Fault is a refused item of a step. Items are numbered from 0: the accounts, the drafts, the holds, the statuses and then the past.
type Fault struct {
	Item    uint64         `cbor:"1,keyasint,omitempty"`
	Refusal *fsm.Rejection `cbor:"2,keyasint"`
}

// ImportStep opens accounts, books drafts and places holds, overriding limits and freezes. It reports every refused
// item, and changes nothing if any item is refused. A dry run needs no BeginImport, so a file can be
// checked beforehand by the same rules that will book it.
var ImportStep = fsm.Command[Step, Stepped]{
	Name: "book.import_step/1", Since: 2, Unrecorded: true, Rejects: BeginImport.Rejects.And(ErrNoImport),
	Words: fsm.Words{Title: "Import into a ledger"},
}

func importStep(ctx *fsm.Context, s Step) (done Stepped, err error) {
	if err := checkOperatorMayWrite(ctx, s.Ledger); err != nil {
		return done, err
	}
	p, _ := importPermits.Get(ctx, nameIn(s.Ledger, s.File))
	ctx.Attribute(p.authorsOfStep(ctx))
	if err := done.apply(ctx, &s); err != nil {
		return done, err
	}
	if len(done.Faults) > 0 {
		ctx.Undo()
		return done, nil
	}
	if ctx.DryRun {
		return done, nil
	}
	p.Added += done.Opened + done.Booked + done.Placed
	if ctx.Now >= p.Until || p.Added > p.Import.Accounts+p.Import.Transactions+p.Import.Holds {
		return Stepped{}, ErrNoImport
	}
	importPermits.Put(ctx, p)
	return done, nil
}

// authorsOfStep returns the authors to record in the entries of a step. These are the operators who requested and
// approved the import. If the import needed no approval, the author is the sender of the step.
func (p *importPermit) authorsOfStep(ctx *fsm.Context) fsm.Authors {
	authors := p.Authors
	if authors.Approver == "" {
		authors = ctx.Authors()
	}
	authors.Source = fsm.SourceImport
	return authors
}

func (done *Stepped) apply(ctx *fsm.Context, s *Step) error {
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
	err := ledger.Append(ctx, func(p *ledger.Poster) error {
		c := postingContext{ctx: ctx, ledger: s.Ledger, poster: p}
		for i := range s.Drafts {
			b, err := c.importDraft(s, i)
			if err := count(len(s.Accounts)+i, &done.Booked, b.Repeated, err); err != nil {
				return err
			}
		}
		return nil
	})
	first := len(s.Accounts) + len(s.Drafts)
	for i := 0; i < len(s.Holds) && err == nil; i++ {
		repeated, refusal := s.Holds[i].place(ctx, s.Ledger)
		err = count(first+i, &done.Placed, repeated, refusal)
	}
	for i := 0; i < len(s.Statuses) && err == nil; i++ {
		repeated, refusal := s.Statuses[i].set(ctx, s.Ledger)
		err = count(first+len(s.Holds)+i, &done.Restricted, repeated, refusal)
	}
	for i := 0; i < len(s.Past) && err == nil; i++ {
		repeated, refusal := s.Past[i].inherit(ctx, s.Ledger)
		err = count(first+len(s.Holds)+len(s.Statuses)+i, &done.Inherited, repeated, refusal)
	}
	return err
}

// importDraft books one draft of a step. In a dry run the earlier steps have not been booked, so a reversal whose
// original is missing is tried as an ordinary transaction.
func (c *postingContext) importDraft(s *Step, i int) (Booked, error) {
	d, forced := &s.Drafts[i], ledger.Transaction{Overdraft: true}
	at := slices.IndexFunc(s.Originals, func(o Original) bool { return o.Draft == uint64(i) })
	if at < 0 {
		return c.book(d, forced)
	}
	id := s.Originals[at].id(c.ctx, c.ledger)
	if id == "" && c.ctx.DryRun {
		return c.book(d, forced)
	}
	reversal := Reversal{ID: id, Draft: *d, Force: true}
	if s.Originals[at].IsRefund {
		reversal.Postings = d.Postings
	}
	return c.reverse(&reversal)
}

// id returns the id of the original transaction. It is empty if o has no ID and no transaction has the reference.
func (o *Original) id(r store.Reader, name string) string {
	height, found := ByReference(r, name, o.Reference)
	if o.ID != "" || !found {
		return o.ID
	}
	f := ledger.FactAt(r, height-1)
	return f.TransactionID()
}
