package cards

import (
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

func (a *area) controlRoutes() []api.Route {
	return []api.Route{
		api.Post("/enroll-card-three-ds", a.enrol(true), write("Enrol a card in 3-D Secure", issuing.EnrolCard.Rejects)),
		api.Post("/remove-card-three-ds", a.enrol(false), write("Take a card out of 3-D Secure", issuing.EnrolCard.Rejects)),
		api.Post("/update-card-status", a.setStatus, write("Block a card, or make it active again", issuing.ResumeCard.Rejects)),
		api.Post("/toggle-freeze-card", a.toggle, write("Freeze or thaw a card; send an Idempotency-Key", issuing.ToggleFreeze.Rejects).With(api.AcceptUnknown)),
		api.Post("/close-card", a.close, write("Close a card for good", issuing.CloseCard.Rejects).With(api.AcceptUnknown)),
		api.Post("/update-card-account", a.changeAccount, write("Have a card pay from another account", issuing.ChangeAccount.Rejects)),
	}
}

// Standing is how several answers begin.
type Standing struct {
	ID     uint64         `json:"cardId"`
	Token  uint64         `json:"cardToken"`
	Status issuing.Status `json:"cardStatus"`
	Reason string         `json:"statusReason"`
}

func standingOf(t texts, c *issuing.Card) Standing {
	return Standing{c.Number, c.Token, c.Status, t.Text(c.Reason)}
}

type enrolmentView struct {
	Standing
	ThreeDS threeDS `json:"card3DSecure"`
}

func (a *area) enrol(yes bool) func(*api.Call, Named) (enrolmentView, error) {
	return func(c *api.Call, in Named) (enrolmentView, error) {
		s, err := a.about(c, in)
		if err != nil {
			return enrolmentView{}, err
		}
		card, err := issuing.EnrolCard.Submit(c, a.Proposer, issuing.Choice{Subject: s.saying(""), Yes: yes})
		return enrolmentView{standingOf(s.key, &card), threeDSOf(&card)}, err
	}
}

type cardStatusRequest struct {
	Named
	Status issuing.Status `json:"cardStatus" validate:"required,oneof=ACTIVE BLOCK"`
	Reason string         `json:"statusReason" mod:"trim" validate:"required,min=1,max=120"`
}

// AcceptsUnknown lets nothing stand in the way of blocking the card.
func (in *cardStatusRequest) AcceptsUnknown([]string) bool { return in.Status == issuing.Blocked }

type toggleRequest struct {
	Named
	Reason string `json:"statusReason" mod:"trim" validate:"max=120"`
}

type closeRequest struct {
	Named
	Reason string `json:"statusReason" mod:"trim" validate:"required,min=1,max=120"`
}

type cardStatusView struct {
	ID     uint64         `json:"id"`
	Token  uint64         `json:"token"`
	Status issuing.Status `json:"status"`
	Reason string         `json:"statusReason"`
}

func (a *area) setStatus(c *api.Call, in cardStatusRequest) (cardStatusView, error) {
	if in.Status == issuing.Blocked {
		return a.changeStatus(c, issuing.BlockCard, in.Named, in.Reason)
	}
	return a.changeStatus(c, issuing.ResumeCard, in.Named, in.Reason)
}

func (a *area) toggle(c *api.Call, in toggleRequest) (cardStatusView, error) {
	return a.changeStatus(c, issuing.ToggleFreeze, in.Named, in.Reason)
}

func (a *area) close(c *api.Call, in closeRequest) (cardStatusView, error) {
	return a.changeStatus(c, issuing.CloseCard, in.Named, in.Reason)
}

func (a *area) changeStatus(c *api.Call, command fsm.Command[issuing.Subject, issuing.Card], n Named, reason string) (cardStatusView, error) {
	s, err := a.about(c, n)
	if err != nil {
		return cardStatusView{}, err
	}
	card, err := command.Submit(c, a.Proposer, s.saying(reason))
	return cardStatusView(standingOf(s.key, &card)), err
}

type cardAccountRequest struct {
	Named
	Account wire.ID `json:"accountId" validate:"required"`
}

type accountChanged struct {
	Account uint64 `json:"accountId"`
	Remarks string `json:"remarks"`
}

func (a *area) changeAccount(c *api.Call, in cardAccountRequest) (accountChanged, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return accountChanged{}, err
	}
	card, err := issuing.ChangeAccount.Submit(c, a.Proposer, issuing.NewAccount{Subject: s.saying(""), Account: uint64(in.Account)})
	return accountChanged{card.Account, "The account of the card is changed."}, err
}
