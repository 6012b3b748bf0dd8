package admin

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

var errNoACHProfile = fsm.Reject(fsm.NotFound, "no_ach_profile")

var achCodes = api.Codes{
	payment.ErrACHProfile.Code: {Message: "The ACH profile was not changed:"},
	errNoACHProfile.Code:       {Message: "This ledger has no ACH profile, which NACHA files need. To set one, run coffer payment ach --routing DIGITS --company-id ID."},
}

func (a *area) achRoutes() []api.Route {
	auth, holder := api.Require(operator), holderRejections
	return []api.Route{
		api.Get("/payments/ach", a.achProfile, api.Spec{
			Summary: "How the bank knows the sender of NACHA files", Auth: auth, Rejections: holder.And(errNoACHProfile), Words: achCodes,
		}),
		api.Post("/payments/ach", a.setACHProfile, api.Spec{
			Summary: "Set how the bank knows the sender of NACHA files", Auth: auth,
			Rejections: payment.SetACH.Rejects.And(holder...), Words: achCodes,
		}),
	}
}

// ACHProfile is a payment.ACHProfile as an operator enters it. An optional field that is left empty gets its default.
type ACHProfile struct {
	Routing     string `json:"routing" mod:"trim" validate:"required,max=100"`
	CompanyID   string `json:"companyId" mod:"trim" validate:"required,max=100"`
	Origin      string `json:"origin,omitempty" mod:"trim" validate:"max=100" doc:"By default the company id"`
	Description string `json:"description,omitempty" mod:"trim" validate:"max=100" doc:"By default PAYOUT"`
	Balanced    bool   `json:"balanced,omitzero"`

	Destination     string `json:"destination,omitempty" mod:"trim" validate:"max=100" doc:"By default the routing number"`
	DestinationName string `json:"destinationName,omitempty" mod:"trim" validate:"max=100" doc:"By default blank"`
	OriginName      string `json:"originName,omitempty" mod:"trim" validate:"max=100" doc:"By default the account holder's name"`
	CompanyName     string `json:"companyName,omitempty" mod:"trim" validate:"max=100" doc:"By default the account holder's name"`
	Discretionary   string `json:"discretionaryData,omitempty" validate:"max=100" doc:"By default the batch number; a space leaves the field blank"`
}

const defaultACHDescription = "PAYOUT"

// droppedFlags returns the flags of coffer payment ach that the present profile has, and that p leaves out.
func (p *ACHProfile) droppedFlags(present *payment.ACHProfile) (dropped []string) {
	for _, flag := range []struct {
		name             string
		isSet, isMissing bool
	}{
		{"--origin", present.Origin != present.CompanyID, p.Origin == ""},
		{"--description", present.Description != "" && present.Description != defaultACHDescription, p.Description == ""},
		{"--balanced", present.Balanced, !p.Balanced},
		{"--destination", present.Destination != "", p.Destination == ""},
		{"--destination-name", present.DestinationName != "", p.DestinationName == ""},
		{"--origin-name", present.OriginName != "", p.OriginName == ""},
		{"--company-name", present.CompanyName != "", p.CompanyName == ""},
		{"--discretionary-data", present.Discretionary != "", p.Discretionary == ""},
	} {
		if flag.isSet && flag.isMissing {
			dropped = append(dropped, flag.name)
		}
	}
	return dropped
}

type achRequest struct {
	tenantOf
	ACHProfile
	Replace bool `query:"replace" doc:"Values that the profile has now may return to their defaults"`
}

func (a *area) achProfile(c *api.Call, in tenantOf) (out ACHProfile, err error) {
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		o, hasProfile := payment.OriginatorOf(v, in.Tenant)
		if !hasProfile {
			return errNoACHProfile
		}
		out = ACHProfile(o.Profile)
		return nil
	})
	return out, err
}

func (a *area) setACHProfile(c *api.Call, in achRequest) (ACHProfile, error) {
	err := c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		present, _ := payment.OriginatorOf(v, in.Tenant)
		if dropped := in.droppedFlags(&present.Profile); len(dropped) > 0 && !in.Replace {
			return payment.ErrACHProfile.With(fsm.Text("reason", droppedFlagsReason(dropped, "the command without flags")))
		}
		return nil
	})
	if err != nil {
		return ACHProfile{}, err
	}
	profile := payment.ACHProfile{
		Routing: in.Routing, CompanyID: strings.ToUpper(in.CompanyID), Origin: strings.ToUpper(cmp.Or(in.Origin, in.CompanyID)),
		Description: strings.ToUpper(cmp.Or(in.Description, defaultACHDescription)), Balanced: in.Balanced,
		Destination: in.Destination, DestinationName: strings.ToUpper(in.DestinationName), OriginName: strings.ToUpper(in.OriginName),
		CompanyName: strings.ToUpper(in.CompanyName),
	}
	if in.Discretionary != "" {
		profile.Discretionary = cmp.Or(strings.ToUpper(strings.TrimSpace(in.Discretionary)), payment.BlankACHField)
	}
	o, err := payment.SetACH.Submit(c, a.Proposer, payment.ACHSetting{Tenant: in.Tenant, Profile: profile})
	return ACHProfile(o.Profile), err
}
