package evm

import (
	"context"
	"slices"
	"time"

	"github.com/btcsuite/btcd/btcec/v2"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api"
	"coffer/store"
)

// lookLimit is how long a request waits for a look at the chain.
const lookLimit = 5 * time.Second

// Rail reaches the chains of customers.
type Rail struct {
	Keys     *Keys
	services api.Services
}

// Open returns the rail of a node, or nil if it has no master key.
func Open(s api.Services) *Rail {
	keys, err := NewKeys(s.Secret(KeyVariable))
	if err != nil {
		return nil // a key of the wrong form has stopped the start
	}
	return &Rail{keys, s}
}

// Keyless returns a rail that signs nothing. It reads chains and sends what others have signed.
func Keyless(s api.Services) *Rail { return &Rail{&Keys{}, s} }

// Lacks tells that a customer has addresses of a master key that this node was not given.
func (r *Rail) Lacks(state store.Reader, customer string) bool {
	return slices.ContainsFunc(hotwallet.Fingerprints(state, customer), func(f string) bool { return !r.Keys.Has(f) })
}

// Look asks a customer's chain for its hot wallet, from any node. What it cannot learn in time is zero.
func (r *Rail) Look(ctx context.Context, c hotwallet.Customer) (s hotwallet.Sight) {
	if c.BuiltIn || c.Settings.Token == "" {
		return s
	}
	ctx, cancel := context.WithTimeout(ctx, lookLimit)
	defer cancel()
	node, err := r.dial(c)
	if err != nil {
		return s
	}
	chain, head, err := node.identify(ctx, c.Chain)
	if err == nil && !c.Chain.TokenKnown {
		s.Contact, err = node.contact(ctx, c, chain, head)
	}
	if err == nil {
		s.Hot, err = node.account(ctx, c.Settings.Token, c.Hot, uint64(head.Number))
	}
	if err != nil {
		return hotwallet.Sight{}
	}
	return s
}

func (r *Rail) dial(c hotwallet.Customer) (client, error) {
	url, err := r.unseal(c.Settings.RPC)
	if err != nil {
		return client{}, err
	}
	return dial(url, r.services.Egress)
}

// privateKey is that of a wallet's address, or nil.
func (r *Rail) privateKey(w hotwallet.Wallet) *btcec.PrivateKey {
	if w.Key.Sealed == "" {
		return r.Keys.find(w.Customer, w.Name, w.Key.Address)
	}
	digits, _ := r.unseal(w.Key.Sealed) // without them there is no key
	if key, err := parsePrivate(digits); err == nil && addressOf(key) == w.Key.Address {
		return key
	}
	return nil
}

func (r *Rail) unseal(sealed string) (string, error) {
	v := r.services.Latest()
	defer v.Close()
	return r.services.Personal.In(v).Open(sealed)
}
