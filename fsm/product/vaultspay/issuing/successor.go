package issuing

import (
	"cmp"
	"slices"

	"coffer/fsm"
)

// Replacement is the input of ReplaceCard.
type Replacement struct {
	Subject Subject `cbor:"1,keyasint"`
	PANs    []PAN   `cbor:"2,keyasint"` // as in Order
}

func (in Replacement) number() uint64 { return in.Subject.Card }

// Commands that answer a reviewed report with a new card, which is their result.
var (
	// ReplaceCard gives a new PAN, and closes every issue of the old one.
	ReplaceCard = command[Replacement, Card]("replace", eligibility.And(ErrReport, ErrQuota, ErrNoPAN)...)
	// RenewCard keeps PAN and PIN, and a block or freeze of the number. The old card works until the new one is activated.
	RenewCard = command[Subject, Card]("renew", eligibility.And(ErrReport, ErrQuota)...)
)

const (
	reasonReplaced = "Card replaced"
	reasonRenewed  = "Card renewed"
	lastIssue      = 99 // a CVV is made of two digits of it
)

func replace(ctx *fsm.Context, c *Card, in Replacement) (Card, error) {
	r, err := c.openReport(ctx, Reviewed)
	if err != nil {
		return Card{}, err
	}
	next := c.inUse(ctx).successor(ctx)
	next.PAN, err = freePAN(ctx, in.PANs)
	if err := cmp.Or(c.takesSuccessor(ctx), err); err != nil {
		return Card{}, err
	}
	c.handOver(ctx, &next, "Replacement card issued")
	c.resolve(ctx, r, Replaced, in.Subject.Remarks)
	return next.result(), closeAll(ctx, Issues(ctx, c.Tenant, c.PAN.Hash), reasonReplaced)
}

func renew(ctx *fsm.Context, c *Card, in Subject) (Card, error) {
	r, err := c.openReport(ctx, Reviewed)
	if err := cmp.Or(err, c.takesRenewal(ctx)); err != nil {
		return Card{}, err
	}
	next := c.reissue(ctx)
	if err := next.spreadStop(ctx); err != nil {
		return Card{}, err
	}
	c.resolve(ctx, r, Renewed, in.Remarks)
	switch {
	case next.Activated():
		err = next.closeEarlier(ctx)
	case c.Status == Expired:
		err = closing.apply(ctx, c, reasonRenewed)
	case c.Status == Frozen && c.Stop == "":
		err = resuming.apply(ctx, c, reasonRenewed)
	}
	return next.result(), err
}

// takesSuccessor refuses a card whose number is closed for good. The successor of a
// living card takes its place in the quotas.
func (c *Card) takesSuccessor(ctx *fsm.Context) error {
	open := slices.ContainsFunc(Issues(ctx, c.Tenant, c.PAN.Hash), func(issue Card) bool { return issue.Status != Closed })
	if err := cmp.Or(unless(open, ErrReport), eligible(ctx, c)); err != nil || c.Status != Expired {
		return err
	}
	return withinQuotas(ctx, c)
}

// takesRenewal refuses a number that strangers may have, and all but its newest open issue.
func (c *Card) takesRenewal(ctx *fsm.Context) error {
	issues := Issues(ctx, c.Tenant, c.PAN.Hash)
	refused := c.Status == Closed || len(issues) > lastIssue || slices.ContainsFunc(issues, func(issue Card) bool {
		return issue.Reported.exposes() || issue.Issue > c.Issue && issue.Status != Closed
	})
	return cmp.Or(unless(!refused, ErrReport), c.takesSuccessor(ctx))
}

// successor is what passes to a new card. It expires later than this one, also in the month of issue.
func (c *Card) successor(ctx *fsm.Context) Card {
	return Card{
		Tenant: c.Tenant, User: c.User, Holder: c.Holder, Account: c.Account, Lineage: c.Lineage, Tier: c.Tier, Type: c.Type,
		Name: c.Name, Enrolled: c.Enrolled, Plastic: Plastic{Address: c.Plastic.Address},
		Expiry: max(MonthOf(ctx.Now)+Month(c.Terms(ctx).Months), c.Expiry+1),
	}
}

// reissue makes the next issue of the card's number. A locked PIN stays locked.
func (c *Card) reissue(ctx *fsm.Context) Card {
	issues := Issues(ctx, c.Tenant, c.PAN.Hash)
	newest := issues[len(issues)-1]
	next := c.successor(ctx)
	next.PAN, next.PIN, next.Issue, next.Expiry = c.PAN, c.PIN, newest.Issue+1, max(next.Expiry, newest.Expiry+1)
	c.handOver(ctx, &next, "Renewal card issued")
	allTries.Put(ctx, tries{Card: next.Number, WrongPINs: triesOf(ctx, c).WrongPINs})
	return next
}

func (c *Card) handOver(ctx *fsm.Context, next *Card, reason string) {
	next.add(ctx, InProgress, reason)
	c.Successor = next.Number
	c.save(ctx)
}

// closeEarlier closes the issues that the card has renewed.
func (c *Card) closeEarlier(ctx *fsm.Context) error {
	return closeAll(ctx, Issues(ctx, c.Tenant, c.PAN.Hash)[:c.Issue], reasonRenewed)
}

func closeAll(ctx *fsm.Context, list []Card, reason string) (err error) {
	for i := range list {
		if list[i].Status != Closed {
			err = cmp.Or(err, closing.apply(ctx, &list[i], reason))
		}
	}
	return err
}
