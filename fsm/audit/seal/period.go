package seal

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// ErrStale answers balances that do not follow the latest seal, by size or key, lie beyond the chain,
// or cannot have their root. Whether they do have it, verification tells.
var ErrStale = fsm.Reject(fsm.Conflict, "seal_stale")

// Period is the input of ClosePeriod. The record of operators shows neither root nor key.
type Period struct {
	Size     uint64           `cbor:"1,keyasint"`
	Balances uint64           `cbor:"2,keyasint"`
	Root     ledgerchain.Hash `cbor:"3,keyasint" json:"-"`
	Key      [32]byte         `cbor:"4,keyasint" json:"-"`

	Owners string `cbor:"5,keyasint,omitempty" since:"5" json:"-"` // see rules.OwnersHash
	Tables string `cbor:"6,keyasint,omitempty" since:"5" json:"-"` // a canonical JSON object with the hash of each bound table
}

// PeriodOf reads all balances and bound tables of a view. The random key is for the first seal; the others keep
// that one, so that the seal key of a snapshot opens them all.
func PeriodOf(v *store.View, key [32]byte, modules []fsm.Module) Period {
	if latest, sealed := ledger.LatestSeal(v); sealed {
		key = latest.Key
	}
	s, owners := ledger.SealOf(v, key)
	p := Period{Size: s.Size, Balances: s.Balances, Root: s.Root, Key: s.Key}
	var hashes []ledger.Member
	for _, table := range fsm.SealedTables(modules) {
		hashes = append(hashes, ledger.Text(store.NameOf(table), ledgerchain.Hash(v.HashRows(table)).String()))
	}
	p.Owners = owners.String()
	p.Tables = string(ledger.WithMembers(nil, hashes...))
	return p
}

// commitments are the private members of a seal's entry.
func (p Period) commitments(ctx *fsm.Context) []ledger.Member {
	if legacySealsOnlyBalances(ctx) {
		return nil
	}
	records, last := fsm.AuditLength(ctx)
	return []ledger.Member{
		ledger.Number("auditRecords", int64(records)), ledger.Text("auditHash", ledgerchain.Hash(last).String()),
		ledger.Text("owners", p.Owners), ledger.Value("tables", cmp.Or(p.Tables, "{}")),
	}
}

// ClosePeriod writes an entry of kind seal. Payments go on while its root is computed.
var ClosePeriod = fsm.Command[Period, Appended]{
	Name: "seal.close_period/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrStale, ledger.ErrUnfounded},
	Words: fsm.Words{Act: "seal the hash chain at entry {Size}", Group: "books"},
}

func closePeriod(ctx *fsm.Context, c Period) (Appended, error) {
	if ctx.Actor.Kind != fsm.Operator && ctx.Actor.Kind != fsm.Node {
		return Appended{}, fsm.ErrNotPermitted
	}
	latest, sealed := ledger.LatestSeal(ctx)
	if c.Size < latest.Height || c.Size > ledger.Size(ctx) || sealed && c.Key != latest.Key || !c.plausible() {
		return Appended{}, ErrStale
	}
	posted, err := ledger.AppendSeal(ctx, ledger.Seal{Size: c.Size, Balances: c.Balances, Root: c.Root, Key: c.Key}, c.commitments(ctx))
	if err != nil {
		return Appended{}, err
	}
	return Appended{posted.Entry()}, nil
}

// plausible tells that no entries make no balances, and that only these have the empty root.
func (p Period) plausible() bool {
	if p.Tables != "" && ledgerchain.CheckCanonical([]byte(p.Tables)) != nil {
		return false
	}
	none := p.Balances == 0
	return none == (p.Root == ledgerchain.BalancesRoot(nil, &p.Key)) && (none || p.Size > 0)
}

// OpenSince returns the time of the first entry that no seal covers. A seal alone opens no period.
func OpenSince(r store.Reader) (store.Time, bool) {
	latest, _ := ledger.LatestSeal(r)
	first := latest.Size
	if first+1 == latest.Height {
		first++
	}
	if first >= ledger.Size(r) {
		return 0, false
	}
	entry, _ := ledgerchain.EntryAt(r, first)
	return store.Time(entry.Time), true
}
