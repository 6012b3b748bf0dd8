package evm

import (
	"context"
	"errors"
	"math/big"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

const (
	maxWaits = 256                  // that one pass records
	maxSlots = 4 * hotwallet.Window // of a customer, from which on no sweep is signed
)

// signing prepares one Sign command. It asks everything at the block that the books have reached.
type signing struct {
	*pass
	senders    map[string]*sender
	drafts     ahead[transaction]
	signatures []hotwallet.Signature
}

// sign commits variants and new transactions. Those signed before a failure count too.
func (p *pass) sign(ctx context.Context) error {
	s := &signing{pass: p, senders: map[string]*sender{}}
	err := errors.Join(s.stopGaps(ctx), s.replaceStuck(ctx))
	if err == nil && !p.Paused() {
		err = errors.Join(s.signQueue(ctx), s.drain(ctx))
	}
	if len(s.signatures) == 0 {
		return err
	}
	return errors.Join(err, submit(ctx, p, hotwallet.Sign, hotwallet.Signing{Customer: p.ID, Signatures: s.signatures}))
}

func (s *signing) signQueue(ctx context.Context) error {
	room := hotwallet.Window - len(s.slotsOf(s.Hot))
	if room <= 0 || !s.Chain.TokenKnown {
		return nil
	}
	queue, err := s.queue(ctx)
	s.drafts = s.draftsAhead(ctx, queue, room)
	for _, t := range queue {
		if t.Kind != hotwallet.Withdraw && len(s.slots) >= maxSlots {
			break
		}
		code, err := s.signTransfer(ctx, t)
		if err != nil {
			return err
		}
		if code != "" && code != t.Code {
			s.waits = append(s.waits, hotwallet.Wait{Transaction: t.ID, Code: code})
		}
		if len(s.waits) == maxWaits {
			s.more = true
			break
		}
	}
	return err
}

// signTransfer signs a payout or a sweep, or says what keeps it from a nonce. A full window needs no word.
func (s *signing) signTransfer(ctx context.Context, t hotwallet.Transaction) (hotwallet.Code, error) {
	from, err := s.sender(ctx, t.From)
	if err != nil || from.room <= 0 {
		return "", err
	}
	switch market, err := s.market(); {
	case err != nil:
		return "", err
	case from.tokens.Compare(t.Amount) < 0:
		return hotwallet.InsufficientFunds, nil
	case market.tooHigh:
		return hotwallet.GasPriceTooHigh, nil
	case from.dry && t.Code == hotwallet.InsufficientGas:
		return t.Code, nil
	}
	transfer, err := s.draftTransfer(ctx, t)
	switch {
	case errors.Is(err, errReverts):
		return hotwallet.WouldRevert, nil
	case err != nil:
		return "", err
	case from.spend(transfer.cost()):
		from.tokens = from.tokens.Minus(t.Amount)
		return "", s.open(from, transfer, hotwallet.Signature{Transaction: t.ID})
	case t.Kind == hotwallet.Transfer && t.Fuel.Times < hotwallet.MaxFuels:
		return s.fuel(ctx, t, transfer.cost(), from.coins)
	}
	from.dry = true
	return hotwallet.InsufficientGas, nil
}

// draft makes a transaction with gas limit and fees, still without nonce and coins.
func (s *signing) draft(ctx context.Context, from, to string, data []byte) (transaction, error) {
	return s.estimate(ctx, from, transaction{to: eth.HexToAddress(to), value: new(big.Int), data: data})
}

// draftCoins is like draft for a transaction that moves coins. It moves one wei, until the caller sets the amount. From the fork
// Amsterdam on, moving any amount takes more gas than moving none, and far more if the recipient has never had coins.
func (s *signing) draftCoins(ctx context.Context, from, to string) (transaction, error) {
	return s.estimate(ctx, from, transaction{to: eth.HexToAddress(to), value: big.NewInt(1)})
}

// estimate gives a transaction its chain, its fees and its gas limit.
func (s *signing) estimate(ctx context.Context, from string, t transaction) (transaction, error) {
	market, err := s.market()
	t.chain = s.Chain.ID
	t.fees = market.fees
	t.dataFee = market.dataFee
	if err == nil {
		t.gas, err = s.node.try(ctx, from, t, s.Read.Number)
	}
	return t, err
}
