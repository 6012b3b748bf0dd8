package hotwallet

import (
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/access"
	"coffer/store"
)

// Key is an address and where its private key comes from. It is derived before the log.
type Key struct {
	Address     string `cbor:"1,keyasint"`
	Fingerprint string `cbor:"2,keyasint,omitempty"` // of the master key
	Sealed      string `cbor:"3,keyasint,omitempty"` // an imported private key, encrypted; development only
}

// Wallet is an address of a customer: a user's for deposits, or a hot wallet.
type Wallet struct {
	ID        store.ID       `cbor:"1,keyasint"`
	Customer  string         `cbor:"2,keyasint"`
	Key       Key            `cbor:"3,keyasint"`
	Name      string         `cbor:"4,keyasint"`           // from which the key is derived
	User      string         `cbor:"5,keyasint,omitempty"` // empty for a hot wallet
	Nonce     uint64         `cbor:"6,keyasint,omitempty"` // the next one
	Counted   bool           `cbor:"7,keyasint,omitempty"` // a Report has stated the nonce of this hot wallet
	Sweepable custody.Native `cbor:"8,keyasint,omitempty"` // confirmed tokens; none while a sweep is open
	RestsTill store.Time     `cbor:"9,keyasint,omitempty"` // no sweep starts by itself so soon after one has failed
	CreatedAt store.Time     `cbor:"10,keyasint"`
	UpdatedAt store.Time     `cbor:"11,keyasint"`
	MadeAfter uint64         `cbor:"12,keyasint,omitempty"` // the block that was read then
}

type named = store.Pair[store.Text, store.Text]

func nameIn(customer, name string) named { return store.PairOf(store.Text(customer), store.Text(name)) }

// path joins parts of a key, of which only the last may be free text.
func path(parts ...string) store.Text { return store.Text(strings.Join(parts, "/")) }

var (
	wallets       = store.NewTable("hotwallet.wallets", func(w *Wallet) named { return nameIn(w.Customer, w.Key.Address) })
	walletsByName = store.AddUnique(wallets, "name", func(w *Wallet) (named, bool) { return nameIn(w.Customer, w.Name), true })
	fingerprints  = store.NewTable("hotwallet.fingerprints", func(f *fingerprint) named { return nameIn(f.Customer, f.Text) })
)

type fingerprint struct {
	Customer string `cbor:"1,keyasint"`
	Text     string `cbor:"2,keyasint"`
}

// HotName names the key of the hot wallet after so many rotations.
func HotName(rotations int) string { return "hot/" + strconv.Itoa(rotations) }

// UserName names the key of a user's wallet.
func UserName(user string) string { return "user/" + user }

// WalletAt returns the wallet with an address, which may be a hot one.
func WalletAt(r store.Reader, customer, address string) (Wallet, bool) {
	return wallets.Get(r, nameIn(customer, address))
}

// WalletOf returns the wallet of a user.
func WalletOf(r store.Reader, customer, user string) (Wallet, bool) {
	if !isWord(user) {
		return Wallet{}, false
	}
	return walletsByName.Get(r, nameIn(customer, UserName(user)))
}

// Fingerprints lists the master keys from which a customer has addresses.
func Fingerprints(r store.Reader, customer string) (list []string) {
	for _, f := range fingerprints.Scan(r, store.Text(customer), nil) {
		list = append(list, f.Text)
	}
	return list
}

// Provision gives a user a wallet with the key of UserName, or returns the one that the user has.
// It may answer ErrInvalid.
func Provision(ctx *fsm.Context, customer, user string, key Key) (Wallet, error) {
	if w, ok := WalletOf(ctx, customer, user); ok {
		return w, nil
	}
	return change(ctx, customer, func(b *books) (Wallet, error) {
		if !isWord(user) || !b.addWallet(key, UserName(user), user) {
			return Wallet{}, invalid("userId")
		}
		b.recall()
		w, _ := b.wallet(key.Address)
		return w, nil
	})
}

func (b *books) wallet(address string) (Wallet, bool) { return WalletAt(b.ctx, b.ID, address) }

// addWallet is false for an address that is none, or has an owner.
func (b *books) addWallet(key Key, name, user string) bool {
	if !isAddress(key.Address) || wallets.Has(b.ctx, nameIn(b.ID, key.Address)) {
		return false
	}
	wallets.Put(b.ctx, Wallet{
		ID: access.NewID(b.ctx), Customer: b.ID, Key: key, Name: name, User: user,
		CreatedAt: b.ctx.Now, UpdatedAt: b.ctx.Now, MadeAfter: b.Read.Number,
	})
	if isWord(key.Fingerprint) {
		fingerprints.Put(b.ctx, fingerprint{b.ID, key.Fingerprint})
	}
	return true
}
