package hotwallet

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/store"
)

// MaxOpen is how many payouts of a customer may be open at once.
const MaxOpen = 10_000

// Order is the input of Pay.
type Order struct {
	Customer string `cbor:"1,keyasint"`
	User     string `cbor:"2,keyasint"` // the caller has checked that there is one
	To       string `cbor:"3,keyasint"`
	Amount   Tokens `cbor:"4,keyasint"`
	Key      string `cbor:"5,keyasint,omitempty"` // hash of the idempotency key, kept for ever
	Sight    Sight  `cbor:"6,keyasint"`
}

// Sight is a look at the chain just before a command, taken where Covers says no. It may be zero.
type Sight struct {
	Contact Contact `cbor:"1,keyasint"` // needed while the token is not known
	Hot     Account `cbor:"2,keyasint"` // address, tokens and nonce at one block
}

var (
	byKey = store.AddUnique(transactions, "key", func(t *Transaction) (named, bool) {
		return nameIn(t.Customer, t.Request.Key), t.Request.Key != ""
	})
	alike = store.AddIndex(transactions, "alike", func(t *Transaction) (dated, bool) {
		return t.in(t.likeness(t.Status() == Waiting || t.Status() == Pending)), t.Kind == Withdraw && t.State != custody.Failed
	})
)

func (t Transaction) likeness(open bool) store.Text {
	return path(string(depth(t.Customer, !open)), t.To, string(t.Amount), t.User)
}

// PayRejects is what Pay may answer.
var PayRejects = fsm.Rejections{ErrInvalid, ErrNoToken, ErrUnreachable, ErrDestination, ErrJustSent, ErrTooMany, ErrInsufficient}

// Pay records a payout: approved within the limits, else waiting for a person.
// A repeat with the same key returns the same payout as it stands.
func Pay(ctx *fsm.Context, o Order) (Transaction, error) {
	return change(ctx, o.Customer, func(b *books) (Transaction, error) {
		t, err := b.draft(o)
		if err != nil {
			return t, err
		}
		if first, repeated := byKey.Get(ctx, nameIn(b.ID, o.Key)); repeated {
			if first.likeness(true) != t.likeness(true) {
				return t, fsm.ErrKeyReused
			}
			return first, nil
		}
		switch {
		case !b.mayPay(t.To):
			return t, ErrDestination
		case o.Key == "" && !b.BuiltIn && b.justSent(t):
			return t, ErrJustSent
		case b.count(ctx, openSum, string(Waiting))+b.count(ctx, openSum, string(Pending)) >= MaxOpen:
			return t, ErrTooMany
		}
		t.Remark = cmp.Or(b.doubt(t), b.unclaimedRemark(), b.administratorRemark())
		if t.Remark != "" || !b.withinLimits(t) {
			b.enter(&t, custody.Requested, "")
			return t, nil
		}
		t.Request.Automatic = true
		return b.approve(t, o.Sight)
	})
}

// administratorRemark makes the payout wait for a second person if one administrator may be behind its author.
func (b *books) administratorRemark() string {
	if identity.ActsWithSeenKey(b.ctx) {
		return "The payout was requested with a key that an administrator has seen; replace it with POST /api/v1/customers/key/replace"
	}
	if !access.ActsForAdministrator(b.ctx, b.ctx.Actor, store.ID(b.ID)) {
		return ""
	}
	return "The payout was requested by an administrator, or by an account or key that one administrator has let in alone"
}

// Covers tells that the books know of enough free tokens for a payout.
func (c Customer) Covers(r store.Reader, amount Tokens) bool {
	return c.Chain.TokenKnown && c.covers(r, amount.units(c.Chain.Decimals), c.balance(r))
}

func (c Customer) covers(r store.Reader, amount, balance custody.Native) bool {
	return amount.Plus(c.sum(r, unpaidSum)).Plus(c.stoppedInHot(r)).Compare(balance) <= 0
}

func (b *books) draft(o Order) (t Transaction, err error) {
	if !b.BuiltIn && b.Settings.Token == "" {
		return t, ErrNoToken
	}
	if !b.Chain.TokenKnown && (b.pin(o.Sight.Contact) != nil || !b.Chain.TokenKnown) {
		return t, ErrUnreachable
	}
	amount, _ := custody.ParseNative(string(o.Amount), int(b.Chain.Decimals))
	switch {
	case !isAddress(o.To):
		return t, invalid("walletAddress")
	case !isWord(o.User):
		return t, invalid("userId")
	case amount == "":
		return t, invalid("amount")
	case o.Key != "" && !isWord(o.Key):
		return t, invalid("Idempotency-Key")
	}
	return Transaction{
		Customer: b.ID, Kind: Withdraw, User: o.User, From: b.Hot, To: o.To, Amount: amount,
		Request: Request{Key: o.Key, By: store.ID(b.ctx.Actor.ID), Person: access.Person(b.ctx, b.ctx.Actor)},
	}, nil
}

func (b *books) justSent(t Transaction) bool {
	_, open := first(alike.Scan(b.ctx, t.likeness(true), nil))
	last, sent := first(alike.Scan(b.ctx, t.likeness(false), nil))
	return open || sent && b.ctx.Now < last.CreatedAt.Add(store.Minute)
}

func (b *books) withinLimits(t Transaction) bool {
	within := func(limit Tokens, used custody.Native) bool {
		return limit == "" || used.Plus(t.Amount).Compare(limit.units(b.Chain.Decimals)) <= 0
	}
	today := b.ctx.Now.Day().String()
	return within(b.Settings.AutoLimit, "") && within(b.Settings.DailyLimit, b.sum(b.ctx, daySum, today)) &&
		within(b.Settings.DailyUserLimit, b.sum(b.ctx, daySum, today, t.User))
}

// approve holds the tokens of a payout.
func (b *books) approve(t Transaction, s Sight) (Transaction, error) {
	if !b.covers(b.ctx, t.Amount, b.balance(b.ctx)) && !b.covers(b.ctx, t.Amount, b.balanceBy(s.Hot)) {
		return t, ErrInsufficient
	}
	t.From = b.Hot
	b.enter(&t, custody.Approved, "")
	b.runBuiltIn(&t)
	return t, nil
}

// balanceBy is the hot wallet by a look at the chain, with what has left it and still counts as unpaid.
// A look from before a payout that is booked says nothing.
func (b *books) balanceBy(a Account) custody.Native {
	if next, _ := SlotOf(b.ctx, b.ID, b.Hot, a.Nonce); a.Address != b.Hot || !a.Tokens.Valid() || next.Block != 0 {
		return ""
	}
	for _, s := range b.openOf(b.Hot) {
		if t, ok := s.carried(b.ctx); ok && s.Nonce < a.Nonce {
			a.Tokens = a.Tokens.Plus(t.Amount)
		}
	}
	return a.Tokens
}
