package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Precedent records how a person or a ledger's application has booked a whole statement line. The console suggests the same
// booking for later lines with the same counterparty or text. Nothing is ever booked because of a precedent.
type Precedent struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"` // of the Line
	// As is AsPosted in a ledger, where Account is the other side of the booking. On a payment API it is a way that IsOwn.
	As      ClearAs    `cbor:"3,keyasint"`
	Account store.ID   `cbor:"4,keyasint,omitempty"`
	At      store.Time `cbor:"5,keyasint"`

	// These fields are copies from the Line.
	Debit     bool   `cbor:"6,keyasint,omitempty"`
	Currency  string `cbor:"7,keyasint"`
	Party     uint64 `cbor:"8,keyasint,omitempty"`
	PartyName uint64 `cbor:"9,keyasint,omitempty"`
	Wording   uint64 `cbor:"10,keyasint,omitempty"`

	Amount ledger.Amount `cbor:"11,keyasint"` // without a sign
}

type (
	// likenessKey has the bank account, the direction and currency, and one hash of a line.
	likenessKey  = store.Pair[store.Pair[store.Text, store.Text], store.Uint64]
	precedentKey = store.Pair[likenessKey, store.Newest]
)

func (p *Precedent) likeness(hash uint64) likenessKey {
	side := "+"
	if p.Debit {
		side = "-"
	}
	return store.PairOf(store.PairOf(store.Text(p.Tenant), store.Text(side+p.Currency)), store.Uint64(hash))
}

func (p *Precedent) listedUnder(hash uint64) (precedentKey, bool) {
	return store.PairOf(p.likeness(hash), store.Newest(p.At)), hash != 0
}

var (
	precedents          = store.NewTable("payment.precedents", func(p *Precedent) numbered { return lineAt(p.Tenant, p.Number) }).Since(6)
	precedentsByParty   = store.AddIndex(precedents, "party", func(p *Precedent) (precedentKey, bool) { return p.listedUnder(p.Party) })
	precedentsByName    = store.AddIndex(precedents, "name", func(p *Precedent) (precedentKey, bool) { return p.listedUnder(p.PartyName) })
	precedentsByWording = store.AddIndex(precedents, "wording", func(p *Precedent) (precedentKey, bool) { return p.listedUnder(p.Wording) })
)

func (l *Line) asPrecedent() Precedent {
	return Precedent{
		Tenant: l.Tenant, Number: l.Number, Debit: l.Amount < 0, Currency: l.Currency, Party: l.Party, PartyName: l.PartyName, Wording: l.Wording,
		Amount: max(l.Amount, -l.Amount),
	}
}

// SetPrecedent records that the whole line was booked in the given way. A reversal sets no precedent, because the account
// that bears it follows from the payment that it takes back.
func (l *Line) SetPrecedent(ctx *fsm.Context, as ClearAs, account store.ID) {
	isRecognizable := l.Party != 0 || l.PartyName != 0 || l.Wording != 0
	if legacySetsNoPrecedents(ctx) || l.Reversal || !isRecognizable {
		return
	}
	p := l.asPrecedent()
	p.As = as
	p.Account = account
	p.At = ctx.Now
	precedents.Put(ctx, p)
}

func (l *Line) dropPrecedent(ctx *fsm.Context) {
	if key := lineAt(l.Tenant, l.Number); precedents.Has(ctx, key) {
		precedents.Delete(ctx, key)
	}
}

// Precedents lists the earlier bookings that resemble a line, each list with the latest first. All of them have the line's
// direction and currency.
type Precedents struct {
	OfParty   []Precedent // have the IBAN of the line's counterparty
	OfName    []Precedent // have its name
	OfWording []Precedent // have the line's text
}

// maxPrecedents is the length of each list in Precedents. Older bookings say less about today's habits than these.
const maxPrecedents = 24

// Precedents returns the latest bookings that resemble the line. Besides those that SetPrecedent has recorded, they include
// the credits from the same IBAN that an import has booked to a ledger's account because of their deposit reference.
func (l *Line) Precedents(r store.Reader) (all Precedents) {
	p := l.asPrecedent()
	all.OfParty, _ = store.Collect(precedentsByParty.Scan(r, p.likeness(l.Party), nil), maxPrecedents)
	all.OfName, _ = store.Collect(precedentsByName.Scan(r, p.likeness(l.PartyName), nil), maxPrecedents)
	all.OfWording, _ = store.Collect(precedentsByWording.Scan(r, p.likeness(l.Wording), nil), maxPrecedents)
	all.OfParty = append(all.OfParty, l.depositsOfPayer(r)...)
	slices.SortStableFunc(all.OfParty, func(a, b Precedent) int { return cmp.Compare(b.At, a.At) })
	return all
}

func (l *Line) depositsOfPayer(r store.Reader) (deposits []Precedent) {
	if l.Amount < 0 || l.Party == 0 || !IsBound(r, l.Tenant) || !creditsByPayer.Ready(r) {
		return nil
	}
	credits, _ := store.Collect(creditsByPayer.Scan(r, payerOf(l), nil), maxPrecedents)
	for _, credit := range credits {
		u, _ := FindUnmatched(r, l.Tenant, Bank, credit.External)
		isByReference := u.Cleared == AsPosted && len(u.Credited) == 0 // See Unmatched.Credited.
		account := HolderOfReference(r, l.Tenant, u.Reference)
		if !isByReference || account == "" || credit.Currency != l.Currency {
			continue
		}
		p := credit.asPrecedent()
		p.As = AsPosted
		p.Account = account
		p.At = u.EndedAt
		deposits = append(deposits, p)
	}
	return deposits
}
