package cards

import (
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

func (a *area) plasticRoutes() []api.Route {
	return []api.Route{
		api.Post("/process-card-request", a.produce, write("Have a physical card made, once its PIN is set", issuing.ProduceCard.Rejects)),
		api.Post("/update-card-manufacturing", a.manufacture, api.Spec{
			Summary: "Say how far a card is made", Scope: wire.Fulfilment, Rejections: issuing.TrackManufacturing.Rejects, Unknown: api.IgnoreUnknown,
		}),
		api.Post("/update-delivery-status", a.deliver, api.Spec{
			Summary: "Say where a card is on its way", Scope: wire.Fulfilment, Rejections: issuing.TrackDelivery.Rejects, Unknown: api.IgnoreUnknown,
		}),
	}
}

type productionRequest struct {
	Remarked
	Status string `json:"status" validate:"required,oneof=ISSUANCE_IN_PROGRESS"`
}

func (a *area) produce(c *api.Call, in productionRequest) (cardView, error) {
	var around surroundings
	s, err := a.about(c, in.Named, a.surround(&around))
	if err != nil {
		return cardView{}, err
	}
	card, err := issuing.ProduceCard.Submit(c, a.Proposer, s.saying(in.Remarks))
	return around.show(s.key, &card), err
}

type manufacturingRequest struct {
	Remarked
	Stage    issuing.Stage `json:"manufacturingStatus" validate:"required,oneof=IN_PROGRESS MANUFACTURED FAILED"`
	Estimate wire.Time     `json:"estimateManufacturingTime"`
}

type shippingRequest struct {
	Remarked
	Stage    issuing.Stage `json:"deliveryStatus" validate:"required,oneof=DISPATCHED IN_TRANSIT DELIVERED RETURNED FAILED"`
	Estimate wire.Time     `json:"estimateDeliveryTime"`
}

type stageView struct {
	Standing
	Manufacturing issuing.Stage `json:"cardManufacturingStatus"`
	Delivery      issuing.Stage `json:"deliveryStatus"`
	MadeBy        wire.Time     `json:"estimatedManufacturingTime" nullable:"true"`
	DeliveredBy   wire.Time     `json:"estimatedDeliveryTime" nullable:"true"`
	Remarks       *string       `json:"remarks"`
}

func (a *area) manufacture(c *api.Call, in manufacturingRequest) (stageView, error) {
	return a.track(c, issuing.TrackManufacturing, shippingRequest(in))
}

func (a *area) deliver(c *api.Call, in shippingRequest) (stageView, error) {
	return a.track(c, issuing.TrackDelivery, in)
}

func (a *area) track(c *api.Call, command fsm.Command[issuing.Step, issuing.Card], in shippingRequest) (stageView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return stageView{}, err
	}
	card, err := command.Submit(c, a.Proposer, issuing.Step{Subject: s.saying(in.Remarks), Stage: in.Stage, Estimate: in.Estimate.Store()})
	m, d := card.Plastic.Manufacturing, card.Plastic.Delivery
	return stageView{
		standingOf(s.key, &card), m.Stage, d.Stage, wire.Time(m.Estimate), wire.Time(d.Estimate), wire.OrNull(s.key.Text(card.Plastic.Remarks)),
	}, err
}
