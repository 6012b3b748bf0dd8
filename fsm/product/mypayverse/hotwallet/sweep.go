package hotwallet

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

const (
	maxSweeps    = 500 // of a customer's users at once
	maxRotations = 32  // each retired hot wallet is watched for good
	sweepRest    = store.Hour
)

var fullest = store.AddIndex(wallets, "sweepable", func(w *Wallet) (named, bool) {
	return nameIn(w.Customer, descending(w.Sweepable)), w.Sweepable != ""
})

// descending is a text that sorts larger amounts first.
func descending(n custody.Native) string {
	return strings.Map(func(digit rune) rune { return '9' - digit + '0' }, fmt.Sprintf("%03d%s", len(n), n))
}

// Swept is what a Sweep has started.
type Swept struct {
	Wallets int64          `cbor:"1,keyasint,omitempty"`
	Amount  custody.Native `cbor:"2,keyasint,omitempty"`
}

// Sweep moves confirmed deposits to the hot wallet, the fullest wallets first and 500 at a time.
// It may answer ErrInvalid and ErrNoGas.
func Sweep(ctx *fsm.Context, customer string, minimum Tokens) (Swept, error) {
	return change(ctx, customer, func(b *books) (s Swept, err error) {
		if minimum != "" && !minimum.Valid() {
			return s, invalid("minimum")
		}
		list := b.sweepable(minimum)
		if s.Wallets = int64(len(list)); b.PayoutCost != "" && b.payoutsLeft() < 2*s.Wallets { // coins there, tokens back
			return s, ErrNoGas
		}
		for _, w := range list {
			s.Amount = s.Amount.Plus(w.Sweepable)
			b.startSweep(w, w.Sweepable)
		}
		return s, nil
	})
}

// Rotate makes the key of NextHotName the hot wallet. The old one pays what it has signed and is
// then swept. It may answer ErrStale and ErrTooMany.
func Rotate(ctx *fsm.Context, customer, name string, key Key) (Customer, error) {
	return change(ctx, customer, func(b *books) (Customer, error) {
		if len(b.Retired) >= maxRotations {
			return Customer{}, ErrTooMany
		}
		if name != b.NextHotName() || !b.addWallet(key, name, "") {
			return Customer{}, ErrStale
		}
		if b.Retired, b.Hot = append(slices.Clip(b.Retired), b.Hot), key.Address; !b.BuiltIn {
			b.Coins = ""
		}
		for _, t := range b.allUnsigned() {
			b.redirect(t)
		}
		b.sweepDue()
		return b.Customer, nil
	})
}

// redirect gives a sweep a successor instead of another recipient: its bytes may be on their way to Sign.
func (b *books) redirect(t Transaction) {
	if t.Kind == Withdraw {
		t.From = b.Hot
		b.save(&t)
		return
	}
	b.enter(&t, custody.Failed, CancelledByRequest)
	w, _ := b.wallet(t.From)
	b.startSweep(w, t.Amount)
}

// Drained tells that a retired hot wallet has nothing left to send but its coins.
func (c Customer) Drained(r store.Reader, address string) bool {
	return slices.Contains(c.Retired, address) && c.idle(r, address) && c.tokensAt(r, address) == ""
}

func (c Customer) isHot(address string) bool {
	return address == c.Hot || slices.Contains(c.Retired, address)
}

func (c Customer) idle(r store.Reader, address string) bool {
	_, sending := first(openSlots.Scan(r, nameIn(c.ID, address), nil))
	return !sending && c.count(r, sweepSum, address) == 0
}

func (b *books) sweepable(minimum Tokens) []Wallet {
	least, room := minimum.units(b.Chain.Decimals), maxSweeps-int(b.count(b.ctx, sweepSum))
	return rowsWhile(fullest.Scan(b.ctx, store.Text(b.ID), nil), func(w Wallet, count int) bool {
		return count < room && w.Sweepable.Compare(least) >= 0
	})
}

// sweepDue starts the sweeps that nobody has to ask for.
func (b *books) sweepDue() {
	if b.Paused() {
		return
	}
	for _, address := range b.Retired {
		w, _ := b.wallet(address)
		if left := b.tokensAt(b.ctx, address); left != "" && b.idle(b.ctx, address) && w.RestsTill <= b.ctx.Now {
			b.startSweep(w, left)
		}
	}
	if b.Settings.SweepMinimum == "" {
		return
	}
	for _, w := range b.sweepable(b.Settings.SweepMinimum) {
		if w.RestsTill <= b.ctx.Now {
			b.startSweep(w, w.Sweepable)
		}
	}
}

func (b *books) startSweep(w Wallet, amount custody.Native) {
	t := Transaction{Kind: Transfer, User: w.User, From: w.Key.Address, To: b.Hot, Amount: amount}
	b.enter(&t, custody.Approved, "")
	b.runBuiltIn(&t)
}

// touchWallet brings the wallet up to date whose sums a transaction has changed.
func (b *books) touchWallet(t Transaction) {
	w, ok := WalletOf(b.ctx, b.ID, t.User)
	if t.Kind == Transfer {
		if w, ok = b.wallet(t.From); t.State == custody.Failed && t.Code != CancelledByRequest {
			w.RestsTill = b.ctx.Now.Add(sweepRest)
		}
	}
	if !ok {
		return
	}
	w.Sweepable, w.UpdatedAt = "", b.ctx.Now
	if w.User != "" && b.count(b.ctx, sweepSum, w.Key.Address) == 0 {
		w.Sweepable = b.sum(b.ctx, finalSum, w.User).Minus(b.sum(b.ctx, outSum, w.Key.Address))
	}
	wallets.Put(b.ctx, w)
}
