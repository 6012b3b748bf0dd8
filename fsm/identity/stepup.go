package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// ErrNoFactor answers a code of somebody who has no second factor, and no offer of one.
var ErrNoFactor = fsm.Reject(fsm.Conflict, "no_second_factor")

// OfferBriefly is OfferFactor with an end, until which ShowCode takes the first code.
func OfferBriefly(ctx *fsm.Context, c NewFactor) (Challenge, error) {
	if _, err := offerFactor(ctx, c); err != nil {
		return Challenge{}, err
	}
	return challenge(ctx, store.ID(ctx.Actor.ID), FactorOffer), nil
}

// ShowCode notes that the acting session has shown the second factor now. A first code comes
// with recovery codes: it puts the factor in force and ends all other sessions.
func ShowCode(ctx *fsm.Context, c Confirmation) (Session, error) {
	take, user := takeCode, store.ID(ctx.Actor.ID)
	if len(c.Recovery) > 0 {
		take = takeFirstCode
	}
	if err := take(ctx, user, c); err != nil {
		return Session{}, err
	}
	f, _ := FactorOf(ctx, user)
	s, _ := sessions.Get(ctx, store.ID(ctx.Actor.Session))
	s.Factor, s.FactorAt = f.Since, ctx.Clock
	sessions.Put(ctx, s)
	return s, nil
}

func takeCode(ctx *fsm.Context, user store.ID, c Confirmation) error {
	if f, _ := FactorOf(ctx, user); f.Since == 0 || f.Secret != c.Secret {
		return ErrNoFactor
	}
	if err := c.Attempt.due(ctx); err != nil {
		return err
	}
	_, err := spend(ctx, user, c.Attempt, c.Code)
	return err
}

func takeFirstCode(ctx *fsm.Context, user store.ID, c Confirmation) error {
	if len(Challenges(ctx, user, FactorOffer, ctx.Clock)) == 0 {
		return ErrNoFactor
	}
	if _, err := confirmFactor(ctx, c); err != nil {
		return err
	}
	RevokeAll(ctx, user, store.ID(ctx.Actor.Session))
	return nil
}

// DropFactor is RemoveFactor for those who have one.
func DropFactor(ctx *fsm.Context, c Delete) (fsm.Nothing, error) {
	if f, _ := FactorOf(ctx, store.ID(ctx.Actor.ID)); f.Since != 0 {
		return removeFactor(ctx, c)
	}
	if err := c.Attempt.due(ctx); err != nil { // else the answer would tell a right password
		return fsm.Nothing{}, err
	}
	return fsm.Nothing{}, ErrNoFactor
}
