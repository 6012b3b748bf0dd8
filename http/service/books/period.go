package books

import (
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// ClosingTimeout is how long a call waits for the root of a closing, and for a checkpoint.
const ClosingTimeout = 10 * time.Second

// ErrPending answers a receipt or proof that no signed checkpoint covers yet.
var ErrPending = fsm.Reject(fsm.Conflict, "checkpoint_pending")

// PeriodView is a closing in JSON.
type PeriodView struct {
	Through  string   `json:"through"`
	Root     *string  `json:"root" doc:"Of the tree of its balances. Null while those of a large ledger are being hashed"`
	Entry    *string  `json:"entry" doc:"Of the chain, which has the root"`
	Accounts uint64   `json:"accounts" doc:"Whose balances are hashed"`
	ClosedAt api.Time `json:"closedAt"`
}

// ShowPeriod leaves out the key of the salts.
func ShowPeriod(p *book.Period) PeriodView {
	view := PeriodView{Through: p.Through.String(), Accounts: p.Accounts, ClosedAt: api.Time(p.ClosedAt)}
	if p.Height != 0 {
		view.Root, view.Entry = new(p.Root.String()), &p.Entry
	}
	return view
}

// PeriodOfEntry shows the closing whose root a chain entry has.
func PeriodOfEntry(f *ledger.Fact) PeriodView {
	digits, _ := ledgerchain.Member(f.Private, "accounts")
	accounts, _ := ledgerchain.ParseInt(digits)
	return PeriodView{Through: f.PrivateText("through"), Root: new(f.PrivateText("root")), Entry: new(f.ID), Accounts: uint64(accounts), ClosedAt: api.Time(f.Entry.Time)}
}

// Close closes a ledger through a day, and waits a while for the root. The route must say that it Follows.
func Close(c *api.Call, s api.Services, l book.Ledger, through ledger.Day) (PeriodView, error) {
	offset, err := OffsetAt(l.Zone, c.Time())
	if err != nil {
		return PeriodView{}, err
	}
	p, err := book.ClosePeriod.Submit(c, s.Proposer, book.Closing{Ledger: l.Name, Through: through, Offset: offset})
	if err == nil && p.Height == 0 {
		c.Follow(s, ClosingTimeout, func(v *store.View) bool {
			if now, found := book.FindPeriod(v, l.Name, through); found {
				p = now
			}
			return p.Height != 0
		})
	}
	return ShowPeriod(&p), err
}

// CloseNamed is Close for a caller who names the ledger.
func CloseNamed(c *api.Call, s api.Services, name string, through ledger.Day) (PeriodView, error) {
	l, err := FindLedger(c, name)
	if err != nil {
		return PeriodView{}, err
	}
	return Close(c, s, l, through)
}

// FindLedger returns the ledger with a name, or book.ErrNoLedger.
func FindLedger(c *api.Call, name string) (l book.Ledger, err error) {
	err = c.Read(func(v *store.View) error {
		var found bool
		l, found = book.Find(v, name)
		if !found {
			return book.ErrNoLedger.With(fsm.Text("name", name))
		}
		return nil
	})
	return l, err
}

// Prover makes receipts and proofs, for routes that say that they Follow.
type Prover struct {
	Services api.Services
	tiles    ledgerchain.TileCache
}

// Receipt waits until a checkpoint with so many cosignatures covers an entry, and returns its receipt.
// Height tells which entry, or 0 while there is none yet.
func (p *Prover) Receipt(c *api.Call, witnesses int, height func(*store.View) uint64) (text []byte, err error) {
	err = ErrPending.With(fsm.Number(api.RetryAfterDetail, 1))
	c.Follow(p.Services, ClosingTimeout, func(v *store.View) bool {
		size := height(v)
		signed, ok := checkpoint.Covering(v, size)
		if ok = ok && size > 0 && len(signed.Witnesses) >= witnesses; ok {
			row := ledgerchain.RowAt(v, size-1)
			receipt := ledgerchain.Receipt{Index: size - 1, Entry: row.Entry, Opening: row.Opening, Checkpoint: signed.Note}
			receipt.Proof, err = ledgerchain.InclusionProof(ledgerchain.StoredTiles{State: v, Cache: &p.tiles}, signed.Size, size-1)
			text = receipt.Append(nil)
		}
		return ok
	})
	return text, err
}

// ProofRejections are those of Balance.
var ProofRejections = fsm.Rejections{book.ErrNoPeriod, book.ErrNoAccount, ErrPending}

// Balance returns the proof of an account's balance at the end of a closed period.
func (p *Prover) Balance(c *api.Call, name, account string, through ledger.Day, witnesses int) (proof ledgerchain.BalanceProof, err error) {
	err = c.Read(func(v *store.View) error {
		if _, found := ledger.Named(v, name, account); !found {
			return book.ErrNoAccount.With(fsm.Text("field", "name"), fsm.Text("account", account))
		}
		if _, found := book.FindPeriod(v, name, through); !found {
			return book.ErrNoPeriod.With(fsm.Text("field", "through"), fsm.Text("reason", "must be the last day of a closed period"))
		}
		return nil
	})
	if err != nil {
		return proof, err
	}
	var period book.Period
	receipt, err := p.Receipt(c, witnesses, func(v *store.View) uint64 {
		period, _ = book.FindPeriod(v, name, through)
		return period.Height
	})
	if err != nil {
		return proof, err
	}
	err = c.Read(func(v *store.View) error {
		var covered bool
		if proof, covered = period.Prove(v, account); !covered {
			return book.ErrNoAccount.With(fsm.Text("field", "name"), fsm.Text("reason", "must be the name of an account that was opened before this period was closed"))
		}
		return nil
	})
	proof.Receipt = string(receipt)
	return proof, err
}
