package chainlog

import (
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// coverage is what a caller wants of a checkpoint.
type coverage struct {
	Wait      bool `query:"wait" doc:"Wait up to 10 seconds for a checkpoint that covers the entry, or all entries so far"`
	Witnesses int  `query:"witnesses" validate:"min=0,max=16" doc:"Cosignatures that the checkpoint needs"`
}

const (
	coveragePatience = 10 * time.Second
	// coverageBeat is when all who wait look, and so share a view: each new one costs the writer a copy.
	coverageBeat = 50 * time.Millisecond
)

// awaitCoverage returns once a checkpoint reaches a size, the time is up, or client or node leave.
func (a *log) awaitCoverage(c *api.Call, wanted coverage, size uint64) {
	defer c.Insist() // waiting has used up the time of the call
	began := time.Now()
	for time.Since(began) < coveragePatience && a.worthWaiting(wanted, size) {
		select {
		case <-time.After(time.Until(time.Now().Truncate(coverageBeat).Add(coverageBeat))):
		case <-a.Stopping:
			return
		case <-c.Context.Done():
			return
		}
	}
}

// worthWaiting tells that a checkpoint is missing, and may come without an operator.
func (a *log) worthWaiting(wanted coverage, size uint64) bool {
	v := a.Latest()
	defer v.Close()
	_, ok := checkpoint.Cosigned(v, size, wanted.Witnesses)
	return !ok && settings.CheckpointEvery.Of(v) > 0 && !checkpoint.NeedsOrigin(v)
}

func pending(c *api.Call) error {
	c.SetHeader("Retry-After", "1")
	return errPending
}

type receiptRequest struct {
	ID string `path:"id" validate:"id" doc:"Of an entry, or of a transaction"`
	coverage
}

func (a *log) receipt(c *api.Call, in receiptRequest) (api.Content, error) {
	if in.Wait {
		var size uint64
		err := Read(c, func(v *store.View) error {
			f, err := factOf(v, in.ID)
			size = f.Entry.Index + 1
			return err
		})
		if err != nil {
			return api.Content{}, err
		}
		a.awaitCoverage(c, in.coverage, size)
	}
	control := cacheBriefly
	if c.Actor().Kind != fsm.Anonymous {
		control = "no-store"
	}
	c.SetHeader("Vary", "Origin, Authorization")
	return cached(c, mediaText, control, func(v *store.View) ([]byte, error) { return a.receiptIn(c, v, in) })
}

func (a *log) receiptIn(c *api.Call, v *store.View, in receiptRequest) ([]byte, error) {
	f, err := factOf(v, in.ID)
	if err != nil {
		return nil, err
	}
	// The id of an entry follows from the tiles of hashes. That of a transaction is known
	// only to its parties, who on other APIs have no token of AEVION.
	if in.ID == f.ID && !a.SeesAll(c, v) && !a.Concerns(v, c.Actor(), &f) {
		return nil, ErrPrivate
	}
	index := f.Entry.Index
	signed, ok := checkpoint.Covering(v, index+1)
	if !ok || len(signed.Witnesses) < in.Witnesses {
		return nil, pending(c)
	}
	row := ledgerchain.RowAt(v, index)
	receipt := ledgerchain.Receipt{Index: index, Entry: row.Entry, Checkpoint: signed.Note}
	if receipt.Proof, err = ledgerchain.InclusionProof(a.tilesOf(v), signed.Size, index); err != nil {
		return nil, err
	}
	if a.MayOpen(v, c.Actor(), &f) {
		receipt.Opening = row.Opening
	}
	c.SetHeader("Content-Disposition", `attachment; filename="`+f.ID+`.tlog-proof"`)
	return receipt.Append(nil), nil
}

// factOf finds an entry by its own id, or by that of a transaction in it.
func factOf(v *store.View, id string) (ledger.Fact, error) {
	if f, ok := ledger.FindEntry(v, id); ok {
		return f, nil
	}
	if m, ok := ledger.Find(v, id); ok {
		return ledger.FactAt(v, m.Height-1), nil
	}
	return ledger.Fact{}, ErrNoEntry
}

// IsAnnouncement tells the kinds that move no money and are meant for everybody: a restore, and
// the result of a public vote.
func IsAnnouncement(kind string) bool {
	return kind == ledgerchain.KindEpoch || kind == "governance-decision"
}
