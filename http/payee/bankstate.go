package payee

import (
	"coffer/fsm/payment"
	"coffer/http/api"
)

// BankState is what every API shows of the answers about a payee and their payout. The zero value shows nothing, and is for other transactions.
type BankState struct {
	Attention api.Optional[string]    `json:"attention,omitzero" doc:"Of a payout: why it waits for a person. It is in_doubt, name_check, restored or null"`
	Status    api.Optional[string]    `json:"bankStatus,omitzero" doc:"The code in the bank's latest status report, such as ACSP"`
	Reason    api.Optional[string]    `json:"bankReason,omitzero" doc:"The code of its reason, such as AC04"`
	NameCheck api.Optional[NameCheck] `json:"nameCheck,omitzero" doc:"Null until the bank has compared the payee's name with the account"`
}

// SnakeBankState is BankState in the spelling of VirtuOZ.
type SnakeBankState struct {
	Attention api.Optional[string]    `json:"attention,omitzero" doc:"Of a payout: why it waits for a person. It is in_doubt, name_check, restored or null"`
	Status    api.Optional[string]    `json:"bank_status,omitzero" doc:"The code in the bank's latest status report, such as ACSP"`
	Reason    api.Optional[string]    `json:"bank_reason,omitzero" doc:"The code of its reason, such as AC04"`
	NameCheck api.Optional[NameCheck] `json:"name_check,omitzero" doc:"Null until the bank has compared the payee's name with the account"`
}

// NameCheck is how the payee's name compares with that of the account.
type NameCheck struct {
	Result payment.NameResult `json:"result" validate:"oneof=match close_match no_match not_possible unknown" doc:"It is unknown if the file has mismatches, and the bank has not said which"`
	Name   *string            `json:"name" doc:"That of the account, for a close match"`
}

// ShowBankState decrypts the name with open.
func ShowBankState(s payment.BankState, open func(sealed string) string) BankState {
	check := NameCheck{Result: s.Report.NameCheck}
	if name := open(s.Report.Name); name != "" {
		check.Name = &name
	}
	return BankState{Attention: orNull(string(s.Attention)), Status: orNull(s.Report.Status), Reason: orNull(s.Report.Reason), NameCheck: orNull(check)}
}

func orNull[T comparable](value T) api.Optional[T] {
	var none T
	return api.Optional[T]{Value: value, Set: true, Null: value == none}
}
