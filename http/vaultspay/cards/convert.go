package cards

import (
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) conversionRoutes() []api.Route {
	return []api.Route{
		api.Post("/virtual-to-physical", a.apply, write("Ask for plastic for a virtual card", issuing.ApplyConversion.Rejects)),
		api.Post("/virtual-to-physical-process", a.decide, write("Approve or reject a conversion", issuing.DecideConversion.Rejects)),
	}
}

type conversionRequest struct {
	Named
	Address   *shippingAddress `json:"address"`
	AddressID wire.ID          `json:"addressId" validate:"required_without=Address" doc:"Of the user's KYC record; it counts before address"`
}

func (a *area) apply(c *api.Call, in conversionRequest) (cardView, error) {
	var around surroundings
	s, err := a.about(c, in.Named, a.surround(&around), func(v *store.View, s *subject) (err error) {
		if in.AddressID != 0 {
			in.Address, err = recordedAddress(v, a.Personal.In(v), &s.card, uint64(in.AddressID))
		}
		return err
	})
	if err != nil {
		return cardView{}, err
	}
	card, err := issuing.ApplyConversion.Submit(c, a.Proposer, issuing.Application{Subject: s.saying(""), Address: personal.SealValue(s.key, in.Address)})
	return around.show(s.key, &card), err
}

type conversionDecision struct {
	Remarked
	Status issuing.Conversion `json:"status" validate:"required,oneof=APPROVED REJECTED"`
}

func (a *area) decide(c *api.Call, in conversionDecision) (cardView, error) {
	var around surroundings
	s, err := a.about(c, in.Named, a.surround(&around))
	if err != nil {
		return cardView{}, err
	}
	card, err := issuing.DecideConversion.Submit(c, a.Proposer, issuing.Choice{Subject: s.saying(in.Remarks), Yes: in.Status == issuing.Approved})
	return around.show(s.key, &card), err
}
