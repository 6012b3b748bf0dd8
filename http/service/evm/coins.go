package evm

import (
	"context"
	"math/big"

	"coffer/fsm/product/mypayverse/hotwallet"
)

// dust is how many times their fee coins have to be worth for being moved.
const dust = 10

// withMargin is half as much again, so that a transaction can get higher fees later.
func withMargin(cost *big.Int) *big.Int { return new(big.Int).Rsh(times(cost, 3), 1) }

// fuel sends the wallet of a sweep the coins that it lacks for one transfer.
func (s *signing) fuel(ctx context.Context, sweep hotwallet.Transaction, cost, has *big.Int) (hotwallet.Code, error) {
	hot, err := s.sender(ctx, s.Hot)
	if err != nil || hot.room <= 0 {
		return "", err
	}
	if hot.coins.Sign() <= 0 { // A node would refuse to estimate the gas.
		return hotwallet.InsufficientGas, nil
	}
	t, err := s.draftCoins(ctx, s.Hot, sweep.From)
	if err != nil {
		return "", err
	}
	if t.value.Sub(withMargin(cost), has); !hot.spend(t.cost()) {
		return hotwallet.InsufficientGas, nil
	}
	return "", s.open(hot, t, hotwallet.Signature{Transaction: sweep.ID})
}

// drain moves the coins of retired hot wallets that have done their work to the present one.
func (s *signing) drain(ctx context.Context) error {
	for _, address := range s.drained {
		if !s.reported || s.senders[address] != nil { // nothing is new, or it has got work meanwhile
			continue
		}
		if market, err := s.market(); err != nil || market.tooHigh {
			return err
		}
		if err := s.drainOne(ctx, address); err != nil {
			return err
		}
	}
	return nil
}

func (s *signing) drainOne(ctx context.Context, address string) error {
	from, err := s.sender(ctx, address)
	if err != nil || from.room <= 0 || from.coins.Cmp(s.PayoutCost.Big()) <= 0 {
		return err
	}
	t, err := s.draftCoins(ctx, address, s.Hot)
	if err != nil || from.coins.Cmp(times(t.cost(), dust)) <= 0 {
		return err
	}
	t.value.SetInt64(0) // so that the cost is only the fee
	t.value.Sub(from.coins, withMargin(t.cost()))
	return s.open(from, t, hotwallet.Signature{})
}
