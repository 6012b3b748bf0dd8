package rules

import (
	"cmp"
	"strconv"
	"strings"

	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type limit struct {
	ID        uint64       `json:"id"`
	Type      account.Type `json:"transactionType" validate:"oneof=PURCHASE ATM_WITHDRAWAL TRANSFER"`
	Frequency string       `json:"frequency" validate:"oneof=ONE_TIME DAILY MONTHLY"`
	Measure   string       `json:"limitType" validate:"oneof=LIMIT COUNT"`
	Currency  string       `json:"currencyCode"`
	Slug      string       `json:"slug"`
	Operator  string       `json:"operator" validate:"oneof=LESS_THAN_OR_EQUAL"`
	Config    string       `json:"thirdPartyConfig"`
	Limit     string       `json:"limit"`
	Highest   string       `json:"allowedLimit"`
	Used      int64        `json:"used"`
	Card      *uint64      `json:"cardId"`
	User      uint64       `json:"userId"`
}

func limitOf(of clearing.Limit) limit {
	l, config := &of.Limit, "vp-direct-transfer"
	if of.Card != 0 {
		config = "pmt-" + strings.ToLower(of.Network) + "-issuing"
	}
	return limit{
		ID: of.ID, Type: l.Type, Frequency: l.Frequency, Measure: l.Measure, Currency: of.Currency,
		Slug: l.Slug(strings.ToUpper(strings.ReplaceAll(config, "-", "_"))), Operator: "LESS_THAN_OR_EQUAL", Config: config,
		Limit: strconv.FormatInt(l.Value, 10), Highest: strconv.FormatInt(l.Highest, 10), Used: l.Used, Card: wire.OrNull(of.Card), User: of.Holder,
	}
}

type limitsQuery struct {
	Card   wire.ID      `query:"cardId"`
	User   wire.ID      `query:"userId"`
	Type   account.Type `query:"transactionType" validate:"omitempty,oneof=PURCHASE ATM_WITHDRAWAL TRANSFER"`
	Config string       `query:"thirdPartyConfig" validate:"max=120"`
}

func (q *limitsQuery) admits(l limit) bool {
	return cmp.Or(q.Type, l.Type) == l.Type && cmp.Or(q.Config, l.Config) == l.Config && cmp.Or(uint64(q.User), l.User) == l.User
}

func listLimits(c *api.Call, in limitsQuery) ([]limit, error) {
	return withCard(c, in.Card, func(v *store.View, card *issuing.Card) (list []limit, _ error) {
		h, found := holder.Own(v, c.Actor().Tenant)
		if in.User != 0 {
			h, found = holder.Get(v, c.Actor().Tenant, uint64(in.User))
		}
		var all []clearing.Limit
		switch now := store.TimeOf(c.Time()); {
		case !found:
			return nil, holder.ErrNoHolder
		case in.Card != 0:
			all = clearing.CardLimits(v, card, now)
		default:
			all = clearing.UserLimits(v, h, now)
		}
		for _, l := range all {
			if shown := limitOf(l); in.admits(shown) {
				list = append(list, shown)
			}
		}
		return list, nil
	})
}

type limitRequest struct {
	ID    wire.ID      `json:"id" validate:"required"`
	Type  account.Type `json:"transactionType" validate:"required,oneof=PURCHASE ATM_WITHDRAWAL TRANSFER"`
	Card  wire.ID      `json:"cardId,omitempty" doc:"For a card's limit"`
	Value api.Integer  `json:"value" validate:"required,min=0" doc:"At most allowedLimit"`
}

// Check wants the card of a card's limit, whose id is a slot.
func (in *limitRequest) Check() *api.Violation {
	if in.Card == 0 && in.ID <= account.Slots && in.Type != account.Transfer {
		return &api.Violation{Field: "cardId", Reason: "is required"}
	}
	return nil
}

func (a *area) setLimit(c *api.Call, in limitRequest) (limit, error) {
	l, err := clearing.SetLimit.Submit(c, a.Proposer, clearing.NewLimit{ID: uint64(in.ID), Type: in.Type, Card: uint64(in.Card), Value: in.Value.Value})
	return limitOf(l), err
}
