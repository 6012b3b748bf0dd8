package ledger

import (
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/testbed"
	"coffer/store"
)

type testTransferRequest struct {
	From     string        `json:"from" validate:"required,max=200" doc:"The bank account that pays"`
	To       string        `json:"to" validate:"required,max=200" doc:"The bank account that receives the money"`
	Amount   ledger.Amount `json:"amount" validate:"min=1,max=99999999999"`
	Currency string        `json:"currency,omitempty" validate:"max=3" doc:"Needed if the two have several currencies in common"`
	Text     string        `json:"text,omitempty" validate:"max=140"`
	EndToEnd string        `json:"endToEndId,omitempty" validate:"max=35" doc:"Such as the reference of the transaction that you have posted for the transfer"`
	Only     testbed.Side  `json:"only,omitempty" validate:"omitempty,oneof=debit credit" doc:"Lets only one of the two banks book its side"`
}

// Check requires two different bank accounts.
func (r *testTransferRequest) Check() *api.Violation {
	if r.From == r.To {
		return &api.Violation{Field: "to", Reason: "must be another bank account than from"}
	}
	return nil
}

type testTransferView struct {
	Debit  *bankLineView `json:"debit,omitempty" doc:"The line at the bank account that pays. Absent if only the credit was booked"`
	Credit *bankLineView `json:"credit,omitempty" doc:"The line at the bank account that receives the money. Absent if only the debit was booked"`
}

func (a *area) testTransfer(c *api.Call, in testTransferRequest) (out testTransferView, err error) {
	var lines testbed.TransferLines
	act := func(call testbed.Call) (err error) {
		lines, err = a.testbed.Transfer(call, testbed.Transfer(in))
		return err
	}
	err = a.onTestbed(c, act, func(v *store.View, l book.Ledger) error {
		shown := map[testbed.Side]*bankLineView{}
		for side, id := range lines {
			line, err := book.FindLine(v, l.Name, id)
			if err != nil {
				return err
			}
			shown[side] = new(showBankLine(v, &line, a.Personal.In(v)))
		}
		out = testTransferView{Debit: shown[testbed.Debit], Credit: shown[testbed.Credit]}
		return nil
	})
	return out, err
}
