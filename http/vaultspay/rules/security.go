package rules

import (
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type setting struct {
	ID          uint64       `json:"id"`
	Type        account.Type `json:"transactionType" validate:"oneof=ATM_WITHDRAWAL PURCHASE ALL"`
	Title       string       `json:"title"`
	Description string       `json:"description"`
	Enabled     bool         `json:"enabled"`
}

var texts = map[uint64]struct{ title, description string }{
	clearing.BlockCash:        {"Block ATM Withdrawal Transactions", "Declines every payment of its type."},
	clearing.BlockRemote:      {"Block Purchase Transactions", "Declines payments online and with a number that is typed in."},
	clearing.BlockContactless: {"Block Contactless Transactions", "Declines contactless payments."},
	clearing.BlockAbroad:      {"Location Based Security", "Declines merchants outside the home country."},
}

func settingsOf(all clearing.Security) (list []setting) {
	for _, s := range all.Settings {
		list = append(list, setting{s.ID, s.Type, texts[s.ID].title, texts[s.ID].description, s.Enabled})
	}
	return list
}

type settingsQuery struct {
	Card wire.ID `query:"cardId" validate:"required"`
}

func listSettings(c *api.Call, in settingsQuery) ([]setting, error) {
	return withCard(c, in.Card, func(v *store.View, card *issuing.Card) ([]setting, error) {
		return settingsOf(clearing.SecurityOf(v, card)), nil
	})
}

type settingRequest struct {
	Card  wire.ID      `json:"cardId" validate:"required"`
	ID    wire.ID      `json:"id" validate:"required,max=4"`
	Type  account.Type `json:"transactionType" validate:"required,oneof=ATM_WITHDRAWAL PURCHASE ALL"`
	Value api.Integer  `json:"value" validate:"required,min=0,max=1" doc:"1 is on"`
}

func (a *area) setSetting(c *api.Call, in settingRequest) (setting, error) {
	wanted := clearing.Setting{ID: uint64(in.ID), Type: in.Type, Enabled: in.Value.Value == 1}
	all, err := clearing.SetSecurity.Submit(c, a.Proposer, clearing.NewSetting{Card: uint64(in.Card), Setting: wanted})
	if err != nil {
		return setting{}, err
	}
	return settingsOf(all)[in.ID-1], nil
}

type resetRequest struct {
	Card wire.ID `json:"cardId" validate:"required"`
}

func (a *area) resetSettings(c *api.Call, in resetRequest) ([]setting, error) {
	all, err := clearing.SetSecurity.Submit(c, a.Proposer, clearing.NewSetting{Card: uint64(in.Card)})
	return settingsOf(all), err
}
