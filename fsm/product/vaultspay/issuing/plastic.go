package issuing

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Plastic is the way of a physical card to its holder.
type Plastic struct {
	Address       string     `cbor:"1,keyasint,omitempty"` // encrypted
	Manufacturing Progress   `cbor:"2,keyasint"`
	Delivery      Progress   `cbor:"3,keyasint"`
	Conversion    Conversion `cbor:"4,keyasint,omitempty"`
	Remarks       string     `cbor:"5,keyasint,omitempty"` // the latest, encrypted
}

// Progress is how far manufacturing or delivery has come. It is zero for a virtual card.
type Progress struct {
	Stage     Stage      `cbor:"1,keyasint,omitempty"`
	Estimate  store.Time `cbor:"2,keyasint,omitempty"`
	UpdatedAt store.Time `cbor:"3,keyasint,omitempty"`
}

// Stage is a step of manufacturing or delivery.
type Stage string

// The stages.
const (
	Waiting      Stage = "PENDING"
	Making       Stage = "IN_PROGRESS"
	Manufactured Stage = "MANUFACTURED"
	Dispatched   Stage = "DISPATCHED"
	InTransit    Stage = "IN_TRANSIT"
	Delivered    Stage = "DELIVERED"
	Returned     Stage = "RETURNED"
	Failed       Stage = "FAILED"
)

// stages say what may follow each stage.
type stages map[Stage][]Stage

var (
	manufacturing = stages{
		Waiting: {Making, Manufactured, Failed},
		Making:  {Manufactured, Failed},
		Failed:  {Making, Manufactured},
	}
	delivery = stages{
		Waiting:    {Dispatched, InTransit, Delivered, Returned, Failed},
		Dispatched: {InTransit, Delivered, Returned, Failed},
		InTransit:  {Delivered, Returned, Failed},
		Returned:   {Dispatched, InTransit, Delivered},
		Failed:     {Dispatched, InTransit, Delivered},
	}
)

func (p *Plastic) begin(now store.Time) {
	p.Manufacturing = Progress{Stage: Waiting, UpdatedAt: now}
	p.Delivery = p.Manufacturing
}

func (c *Card) physical() error { return unless(c.Type == Physical, ErrType) }

// toBeMade tells that the bureau needs the data of a card.
func (c *Card) toBeMade() bool {
	wanted := c.Status == InProgress || c.Converting() && c.Report == 0 && c.in(usable...) == nil
	return wanted && c.Plastic.Manufacturing.Stage != Manufactured
}

var production = store.AddIndex(cards, "production", func(c *Card) (store.Text, bool) { return store.Text(c.Tenant), c.toBeMade() })

// InProduction lists the numbers of a tenant's cards that are to be made, the newest first.
// Of too many it takes those that have waited longest.
func InProduction(r store.Reader, tenant string, most int) (numbers []uint64) {
	for _, key := range production.Keys(r, store.Text(tenant), nil) {
		if numbers = append(numbers, uint64(key.Second)); len(numbers) == most {
			break
		}
	}
	slices.Reverse(numbers)
	return numbers
}

// Step is what the bureau or the carrier says of a card.
type Step struct {
	Subject  Subject    `cbor:"1,keyasint"`
	Stage    Stage      `cbor:"2,keyasint"`
	Estimate store.Time `cbor:"3,keyasint,omitempty"`
}

func (in Step) number() uint64 { return in.Subject.Card }

// Commands on the way of plastic. The same stage again changes nothing.
var (
	ProduceCard        = command[Subject, Card]("produce", ErrType, ErrStatus, ErrNoPIN)
	TrackManufacturing = command[Step, Card]("track_manufacturing", ErrType, ErrStatus)
	TrackDelivery      = command[Step, Card]("track_delivery", ErrType, ErrStatus)
)

func produce(ctx *fsm.Context, c *Card, in Subject) error {
	if err := cmp.Or(c.physical(), unless(c.Status != Ordered || c.HasPIN(), ErrNoPIN)); err != nil {
		return err
	}
	return producing.run(ctx, c, in)
}

func trackManufacturing(ctx *fsm.Context, c *Card, in Step) error {
	return manufacturing.advance(ctx, c, &c.Plastic.Manufacturing, in)
}

func trackDelivery(ctx *fsm.Context, c *Card, in Step) error {
	if err := cmp.Or(c.physical(), unless(c.Plastic.Manufacturing.Stage == Manufactured, ErrStatus)); err != nil {
		return err
	}
	if err := delivery.advance(ctx, c, &c.Plastic.Delivery, in); err != nil || in.Stage != Delivered {
		return err
	}
	return arriving.apply(ctx, c, "")
}

// advance moves one Progress of a card.
func (s stages) advance(ctx *fsm.Context, c *Card, p *Progress, in Step) error {
	if err := cmp.Or(c.physical(), c.in(InProgress, Arrived, Active, Frozen, Blocked)); err != nil || p.Stage == in.Stage {
		return err
	}
	if !slices.Contains(s[p.Stage], in.Stage) {
		return ErrStatus
	}
	*p = Progress{in.Stage, cmp.Or(in.Estimate, p.Estimate), ctx.Now}
	c.Plastic.Remarks = cmp.Or(in.Subject.Remarks, c.Plastic.Remarks)
	c.save(ctx)
	return nil
}
