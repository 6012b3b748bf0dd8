package evm

import (
	"context"
	"math/big"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/settings"
	"coffer/store"
)

// Bounds of what one pass looks at for signing.
const (
	maxQueue  = 4 * hotwallet.MaxOpen
	maxSweeps = hotwallet.Window // new ones, and as many that have had to wait
)

const gwei = 1_000_000_000

// books are one customer in committed state. They are a copy: no view is open during a call.
type books struct {
	hotwallet.Customer
	slots     []hotwallet.Slot
	carried   map[store.ID]hotwallet.Transaction // by the slots that move tokens
	wallets   map[string]hotwallet.Wallet        // of all who send
	drained   []string                           // retired hot wallets that have only coins left
	lacksKeys bool

	hasUnsigned bool // a payout or a sweep waits for its signature

	poll, stuckAfter time.Duration
	maxPrice         *big.Int
}

func (p *pass) load(ctx context.Context) error {
	return p.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		c, ok := hotwallet.CustomerOf(v, p.customer)
		if !ok {
			return hotwallet.ErrNoCustomer
		}
		p.books = books{
			Customer: c, slots: hotwallet.OpenSlots(v, c.ID), lacksKeys: p.rail.Lacks(v, c.ID),
			carried: map[store.ID]hotwallet.Transaction{}, wallets: map[string]hotwallet.Wallet{},
			drained:    slices.DeleteFunc(slices.Clone(c.Retired), func(address string) bool { return !c.Drained(v, address) }),
			poll:       max(time.Duration(settings.ChainPoll.Of(v))*time.Microsecond, beat),
			stuckAfter: time.Duration(settings.ChainStuckAfter.Of(v)) * time.Microsecond,
			maxPrice:   big.NewInt(settings.ChainMaxGas.Of(v) * gwei),
		}
		for range hotwallet.Unsigned(v, c.ID) {
			p.hasUnsigned = true
			break
		}
		for _, address := range c.HotWallets() {
			p.loadWallet(v, address)
		}
		for _, slot := range p.slots {
			if p.loadWallet(v, slot.Sender); slot.Coins == "" {
				p.carried[slot.Transaction], _ = hotwallet.Get(v, slot.Transaction)
			}
		}
		return nil
	})
}

func (b *books) loadWallet(r store.Reader, address string) {
	if _, loaded := b.wallets[address]; !loaded {
		b.wallets[address], _ = hotwallet.WalletAt(r, b.ID, address)
	}
}

// queue lists what waits for a signature: payouts, oldest first, and then some sweeps.
func (p *pass) queue(ctx context.Context) ([]hotwallet.Transaction, error) {
	var payouts, sweeps, waiting []hotwallet.Transaction
	err := p.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		seen := 0
		for _, t := range hotwallet.Unsigned(v, p.ID) {
			switch seen++; {
			case seen > maxQueue:
				return nil
			case t.Kind == hotwallet.Withdraw:
				payouts = append(payouts, t)
			case t.Fuel.Underway:
				continue
			case t.Code == "" && len(sweeps) < maxSweeps:
				sweeps = append(sweeps, t)
			case t.Code != "" && (len(waiting) < maxSweeps || slices.Contains(p.Retired, t.From)):
				waiting = append(waiting, t)
			default:
				continue
			}
			p.loadWallet(v, t.From)
		}
		return nil
	})
	return slices.Concat(payouts, sweeps, waiting), err
}

func (b *books) slotsOf(sender string) (own []hotwallet.Slot) {
	for _, slot := range b.slots {
		if slot.Sender == sender {
			own = append(own, slot)
		}
	}
	return own
}
