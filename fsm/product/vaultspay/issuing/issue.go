package issuing

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

// Order is the input of IssueCard.
type Order struct {
	Tier    uint64 `cbor:"1,keyasint"`
	Holder  uint64 `cbor:"2,keyasint"`
	Account uint64 `cbor:"3,keyasint"`
	Type    Type   `cbor:"4,keyasint"`
	Name    string `cbor:"5,keyasint,omitempty"` // encrypted; empty for one that the edge has not allowed
	Address string `cbor:"6,keyasint,omitempty"` // encrypted
	// PANs were free when the edge drew them. The first that still is becomes the card's.
	PANs []PAN `cbor:"7,keyasint"`
}

// Refusals of an order.
var (
	ErrNoTier       = fsm.Reject(fsm.NotFound, "card_tier_not_found")
	ErrNotOffered   = fsm.Reject(fsm.Invalid, "card_type_not_offered")
	ErrName         = fsm.Reject(fsm.Invalid, "embossing_name_not_allowed")
	ErrWrongAccount = fsm.Reject(fsm.Invalid, "account_does_not_fit_card")
	ErrNoPAN        = fsm.Reject(fsm.Unavailable, "no_card_number")
)

var (
	eligibility = fsm.Rejections{holder.ErrNotActive, holder.ErrUnverified}
	funding     = fsm.Rejections{account.ErrNotFound, ErrWrongAccount, account.ErrInactive}
)

// IssueCard makes a card. A virtual one is active at once.
var IssueCard = fsm.Command[Order, Card]{
	Name:    "issuing.issue/1",
	Rejects: eligibility.And(funding...).And(ErrNoTier, holder.ErrNoHolder, ErrNotOffered, ErrName, ErrQuota, ErrNoPAN, identity.ErrScopeMissing),
	Words:   fsm.Words{Title: "New card"},
}

func issue(ctx *fsm.Context, in Order) (Card, error) {
	if err := client.RefuseFirst(ctx); err != nil {
		return Card{}, err
	}
	t, _ := FindTier(ctx, in.Tier)
	h, err := holder.Find(ctx, in.Holder)
	if err := cmp.Or(unless(t.Offered, ErrNoTier), err, unless(t.Types == "BOTH" || t.Types == string(in.Type), ErrNotOffered)); err != nil {
		return Card{}, err
	}
	c := Card{
		Tenant: h.Tenant, User: h.User, Holder: h.Number, Account: in.Account, Type: in.Type, Name: in.Name,
		Tier: TierOf(t), Expiry: MonthOf(ctx.Now) + Month(t.Months), Enrolled: t.ThreeDS, Plastic: Plastic{Address: in.Address},
	}
	unfit, inactive := c.checkAccount(ctx)
	if err := cmp.Or(unfit, unless(in.Name != "", ErrName), eligible(ctx, &c), inactive, withinQuotas(ctx, &c)); err != nil {
		return Card{}, err
	}
	if c.PAN, err = freePAN(ctx, in.PANs); err != nil {
		return Card{}, err
	}
	c.add(ctx, Ordered, "Card created")
	return c.result(), nil
}

func eligible(r store.Reader, c *Card) error {
	h, _ := holder.Get(r, c.Tenant, c.Holder)
	return h.MayGetCard(r)
}

// checkAccount tells a fault of the request from one of the state, which answers later.
func (c *Card) checkAccount(r store.Reader) (unfit, inactive error) {
	a, found := account.Get(r, c.Tenant, c.Account)
	unfit = cmp.Or(unless(found, account.ErrNotFound), unless(a.Holder == c.Holder && a.Currency == c.Tier.Currency, ErrWrongAccount))
	return unfit, unless(a.Status == account.Active, account.ErrInactive)
}

func freePAN(r store.Reader, drawn []PAN) (PAN, error) {
	for _, pan := range drawn {
		if !Taken(r, pan.Hash) {
			return pan, nil
		}
	}
	return PAN{}, ErrNoPAN
}

// add numbers and saves a new card, a physical one in the given status.
func (c *Card) add(ctx *fsm.Context, status Status, reason string) {
	c.Number, c.Token = Cards.NextUnused(ctx), freeToken(ctx)
	c.Lineage = cmp.Or(c.Lineage, c.Number)
	c.Times = Times{Created: ctx.Now, Due: c.Expiry.End().Add(-renewalLead)}
	if c.Type == Physical {
		c.Plastic.begin(ctx.Now)
	} else {
		status = Active
	}
	Cards.In(c.Tenant).Add(ctx, c.Number)
	Cards.In(string(c.User)).Add(ctx, c.Number)
	count(ctx, c, 1)
	c.enter(ctx, status, reason)
}

func freeToken(ctx *fsm.Context) uint64 {
	const lowest = 100_000_000
	for {
		token := lowest + ctx.Draw(9*lowest)
		if _, taken := byToken.Get(ctx, store.Uint64(token)); !taken {
			return token
		}
	}
}

// NewAccount is the input of ChangeAccount.
type NewAccount struct {
	Subject Subject `cbor:"1,keyasint"`
	Account uint64  `cbor:"2,keyasint"`
}

func (in NewAccount) number() uint64 { return in.Subject.Card }

// ChangeAccount has later payments of a card number come from another account of its holder.
var ChangeAccount = command[NewAccount, Card]("change_account", funding.And(ErrStatus, fsm.ErrApproverRequired)...)

func changeAccount(ctx *fsm.Context, c *Card, in NewAccount) error {
	c.Account = in.Account
	unfit, inactive := c.checkAccount(ctx)
	if err := cmp.Or(unfit, c.in(living...), inactive); err != nil {
		return err
	}
	for _, issue := range c.issues(ctx) { // Clearings and refunds still come for closed issues.
		issue.Account = in.Account
		issue.save(ctx)
		issue.audit(ctx, "card_account", fsm.Number("account", int64(in.Account)))
	}
	return c.approveAccess(ctx)
}
