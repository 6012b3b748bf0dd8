// Package holder knows the people to whom an app issues accounts and cards: their numbers,
// how they are reached, what they have said of themselves, and what they may do. Their
// documents and the decision on them are an ongoing case of kyc.
package holder

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/serial"
	"coffer/store"
)

// Status is how a holder stands. The app sets it as it likes.
type Status string

// Only an active holder begins anything.
const (
	Active  Status = "ACTIVE"
	Pending Status = "PENDING"
	Blocked Status = "BLOCK"
)

// Holder is a user of an app, or the app itself as the owner of its accounts.
type Holder struct {
	Tenant    string     `cbor:"1,keyasint"`
	Number    uint64     `cbor:"2,keyasint"`
	User      store.ID   `cbor:"3,keyasint"` // owns wallets, files and the data key
	Status    Status     `cbor:"4,keyasint"`
	Own       bool       `cbor:"5,keyasint,omitempty"` // it is the app itself, and has its name
	FirstName string     `cbor:"6,keyasint,omitempty"` // encrypted
	LastName  string     `cbor:"7,keyasint,omitempty"` // likewise
	Email     Contact    `cbor:"8,keyasint"`
	Phone     Contact    `cbor:"9,keyasint"`
	CreatedAt store.Time `cbor:"10,keyasint"`
	DeletedAt store.Time `cbor:"11,keyasint,omitempty"`
}

// Contact is an address or a telephone number. The zero value is none.
type Contact struct {
	Sealed string `cbor:"1,keyasint,omitempty"`
	Hash   string `cbor:"2,keyasint,omitempty"` // keyed; unique in an app
	Local  string `cbor:"3,keyasint,omitempty"` // keyed hash of a number without its country
}

// Rejections of what is done for a holder.
var (
	ErrNoHolder   = fsm.Reject(fsm.NotFound, "holder_not_found")
	ErrNotActive  = fsm.Reject(fsm.Conflict, "holder_not_active")
	ErrUnverified = fsm.Reject(fsm.Conflict, "holder_not_verified")
)

const numbers serial.Kind = "holder"

type textKey = store.Pair[store.Text, store.Text]

func keyOf(tenant, text string) textKey { return store.PairOf(store.Text(tenant), store.Text(text)) }

type listKey = store.Pair[textKey, store.Newest]

// listedAs is the place of a user in one list of an app.
func (h *Holder) listedAs(list string) (listKey, bool) {
	return store.PairOf(keyOf(h.Tenant, list), store.Newest(h.CreatedAt)), !h.Own && h.DeletedAt == 0
}

var (
	holders  = store.NewTable("holder.holders", func(h *Holder) serial.Key { return serial.KeyOf(h.Tenant, h.Number) })
	byUser   = store.AddUnique(holders, "user", func(h *Holder) (store.ID, bool) { return h.User, true })
	byApp    = store.AddUnique(holders, "own", func(h *Holder) (store.Text, bool) { return store.Text(h.Tenant), h.Own })
	byEmail  = store.AddUnique(holders, "email", func(h *Holder) (textKey, bool) { return keyOf(h.Tenant, h.Email.Hash), h.Email.Hash != "" })
	byPhone  = store.AddUnique(holders, "phone", func(h *Holder) (textKey, bool) { return keyOf(h.Tenant, h.Phone.Hash), h.Phone.Hash != "" })
	byLocal  = store.AddIndex(holders, "local", func(h *Holder) (listKey, bool) { return h.listedAs(h.Phone.Local) })
	byAge    = store.AddIndex(holders, "age", func(h *Holder) (listKey, bool) { return h.listedAs("") })
	byStatus = store.AddIndex(holders, "status", func(h *Holder) (listKey, bool) { return h.listedAs(string(h.Status)) })
)

// Get returns a holder of an app. A deleted one comes with false, blocked and without data.
func Get(r store.Reader, tenant string, number uint64) (Holder, bool) {
	h, ok := holders.Get(r, serial.KeyOf(tenant, number))
	return h, ok && h.DeletedAt == 0
}

// Find returns a holder of the acting app, or ErrNoHolder.
func Find(ctx *fsm.Context, number uint64) (Holder, error) {
	h, ok := Get(ctx, ctx.Actor.Tenant, number)
	if !ok || ctx.Actor.Kind != fsm.Key {
		return Holder{}, ErrNoHolder
	}
	return h, nil
}

// Own returns the holder that an app is itself.
func Own(r store.Reader, tenant string) (Holder, bool) { return byApp.Get(r, store.Text(tenant)) }

// OfUser returns the holder behind a user, a deleted one too. It proves nothing.
func OfUser(r store.Reader, user store.ID) (Holder, bool) { return byUser.Get(r, user) }

// WithPhone returns the holder of an app whose telephone number has a hash, see Contact.Hash.
func WithPhone(r store.Reader, tenant, hash string) (Holder, bool) {
	return byPhone.Get(r, keyOf(tenant, hash))
}

// Filter narrows the users of an app. What is empty does not count.
type Filter struct {
	Status Status
	Email  string // see Contact.Hash
	Phone  string // see Contact.Local
}

func (f Filter) admits(h Holder) bool {
	return (f.Status == "" || f.Status == h.Status) && (f.Phone == "" || f.Phone == h.Phone.Local)
}

// List visits when the users of an app were made and their numbers, newest first.
func List(r store.Reader, tenant string, f Filter) iter.Seq2[store.Time, uint64] {
	return func(yield func(store.Time, uint64) bool) {
		switch index := byAge; {
		case f.Email != "":
			if h, ok := byEmail.Get(r, keyOf(tenant, f.Email)); ok && f.admits(h) {
				yield(h.CreatedAt, h.Number)
			}
		case f.Phone != "": // at most one in each country
			for _, h := range byLocal.Scan(r, keyOf(tenant, f.Phone), nil) {
				if f.admits(h) && !yield(h.CreatedAt, h.Number) {
					return
				}
			}
		default:
			if f.Status != "" {
				index = byStatus
			}
			for place, key := range index.Keys(r, keyOf(tenant, string(f.Status)), nil) {
				if !yield(store.Time(place.Second), uint64(key.Second)) {
					return
				}
			}
		}
	}
}

// MayOpen answers ErrNotActive unless the holder may open an account.
func (h Holder) MayOpen() error {
	if h.Status != Active {
		return ErrNotActive
	}
	return nil
}

// MayGetCard answers ErrNotActive or ErrUnverified unless the holder may get a card.
func (h Holder) MayGetCard(r store.Reader) error {
	if err := h.MayOpen(); err != nil || kyc.StatusOf(r, h.Tenant, h.User) == kyc.Verified {
		return err
	}
	if k := kyc.Of(r, h.Tenant, h.User); !k.Cleared() {
		return ErrUnverified
	}
	return nil
}

// MaySend is MayGetCard for transfers. The app itself needs no documents: the operator
// knows it.
func (h Holder) MaySend(r store.Reader) error {
	if h.Own && kyc.StatusOf(r, h.Tenant, h.User) != kyc.Rejected {
		return h.MayOpen()
	}
	return h.MayGetCard(r)
}
