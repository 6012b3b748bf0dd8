package payee

import (
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
)

// BankState is what every API shows of the answers about a payee and their payout. The zero value shows nothing, and is for other transactions.
type BankState struct {
	Attention api.Optional[string]    `json:"attention,omitzero" doc:"Of a payout: why it waits for a person. It is in_doubt, name_check, restored, left_out or null"`
	Status    api.Optional[string]    `json:"bankStatus,omitzero" doc:"The code in the bank's latest status report, such as ACSP"`
	Reason    api.Optional[string]    `json:"bankReason,omitzero" doc:"The code of its reason, such as AC04, or that of an ACH return, such as R03"`
	NameCheck api.Optional[NameCheck] `json:"nameCheck,omitzero" doc:"Null until the bank has compared the payee's name with the account"`

	Trace      api.Optional[string]     `json:"traceNumber,omitzero" doc:"Its 15 digits in a NACHA file, by which the payee's bank can find it"`
	Correction api.Optional[Correction] `json:"correction,omitzero" doc:"The latest notification of change from the payee's bank. Use its details for further payouts"`
}

// Correction is what the payee's bank has corrected. A member is null if it stays the same.
type Correction struct {
	Code        string  `json:"code" doc:"Such as C01"`
	Number      *string `json:"accountNumber"`
	BankCode    *string `json:"bankCode"`
	AccountType *string `json:"accountType" doc:"It is checking or savings"`
}

// SnakeCorrection is Correction in the spelling of VirtuOZ.
type SnakeCorrection struct {
	Code        string  `json:"code" doc:"Such as C01"`
	Number      *string `json:"account_number"`
	BankCode    *string `json:"bank_code"`
	AccountType *string `json:"account_type" doc:"It is checking or savings"`
}

// SnakeBankState is BankState in the spelling of VirtuOZ.
type SnakeBankState struct {
	Attention api.Optional[string]    `json:"attention,omitzero" doc:"Of a payout: why it waits for a person. It is in_doubt, name_check, restored, left_out or null"`
	Status    api.Optional[string]    `json:"bank_status,omitzero" doc:"The code in the bank's latest status report, such as ACSP"`
	Reason    api.Optional[string]    `json:"bank_reason,omitzero" doc:"The code of its reason, such as AC04, or that of an ACH return, such as R03"`
	NameCheck api.Optional[NameCheck] `json:"name_check,omitzero" doc:"Null until the bank has compared the payee's name with the account"`

	Trace      api.Optional[string]          `json:"trace_number,omitzero" doc:"Its 15 digits in a NACHA file, by which the payee's bank can find it"`
	Correction api.Optional[SnakeCorrection] `json:"correction,omitzero" doc:"The latest notification of change from the payee's bank. Use its details for further payouts"`
}

// Snake returns the state in the spelling of VirtuOZ.
func (s BankState) Snake() SnakeBankState {
	return SnakeBankState{
		Attention: s.Attention, Status: s.Status, Reason: s.Reason, NameCheck: s.NameCheck, Trace: s.Trace, Correction: orNull(SnakeCorrection(s.Correction.Value)),
	}
}

// NameCheck is how the payee's name compares with that of the account.
type NameCheck struct {
	Result payment.NameResult `json:"result" validate:"oneof=match close_match no_match not_possible unknown" doc:"It is unknown if the file has mismatches, and the bank has not said which"`
	Name   *string            `json:"name" doc:"That of the account, for a close match"`
}

// ShowBankState decrypts the name and the correction with open.
func ShowBankState(s payment.BankState, open func(sealed string) string) BankState {
	check := NameCheck{Result: s.Report.NameCheck, Name: orNil(open(s.Report.Name))}
	details := personal.Parse[payment.CorrectedDetails](open(s.Correction.Details))
	correction := Correction{Code: s.Correction.Code, Number: orNil(details.Number), BankCode: orNil(details.BankCode), AccountType: orNil(details.AccountType)}
	return BankState{
		Attention: orNull(string(s.Attention)), Status: orNull(s.Report.Status), Reason: orNull(s.Report.Reason), NameCheck: orNull(check),
		Trace: orNull(s.Trace), Correction: orNull(correction),
	}
}

func orNil(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func orNull[T comparable](value T) api.Optional[T] {
	var none T
	return api.Optional[T]{Value: value, Set: true, Null: value == none}
}
