package network

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/webhooks/decision"
	"coffer/store"
)

// question is what a partner is asked.
type question struct {
	Authorization proposal       `json:"authorization"`
	Card          carddata.Brief `json:"card"`
	Account       balance        `json:"account"`
}

// proposal is an authorization with what a partner needs to judge it.
type proposal struct {
	authorization
	Type     account.Type   `json:"transactionType"`
	Entry    clearing.Entry `json:"entryMode"`
	Merchant merchant       `json:"merchant"`
}

type balance struct {
	ID      uint64        `json:"id"`
	Balance ledger.Amount `json:"balance"`
}

// ask has the partner decide about money that is held. A crash in here leaves the
// decision to the leader, which applies the partner's default.
func (a *area) ask(c *api.Call, in *authorizeRequest, card *issuing.Card, held clearing.Answer) (clearing.Answer, error) {
	c.Insist()
	said := decision.Ask(c, a.Services, held.Question.Endpoint, question{
		proposal{authorizationOf(&held.Authorization), in.Type, in.Entry, in.Merchant},
		carddata.BriefOf(card), balance{held.Question.Account, held.Question.Balance},
	})
	verdict := clearing.Verdict{Authorization: held.Authorization.Number, Answered: said.Answered, Approved: said.Approved}
	answer, err := clearing.Decide.Submit(c.Aside(), a.Proposer, verdict)
	return answer, undecided(err)
}

// await waits for the decision that another call, or the leader, is about to bring.
func (a *area) await(c *api.Call, reference string) (answer clearing.Answer, err error) {
	changed, cancel := a.Watch()
	defer cancel()
	for decided := false; ; {
		err = a.Reader.Read(c, fsm.Stale, func(v *store.View) error {
			answer, decided = clearing.Decided(v, c.Actor().Tenant, reference)
			return nil
		})
		if err != nil || decided {
			return answer, undecided(err)
		}
		select {
		case <-changed:
		case <-c.Done():
			return answer, undecided(c.Err())
		}
	}
}

// undecided keeps a failure from saying that nothing was done: money is on hold.
func undecided(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: settle an authorization: %v", api.ErrOutcomeUnknown, err)
}
