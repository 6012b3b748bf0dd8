package ledger

import (
	"net/http"
	"reflect"
	"strings"

	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/service/books/changes"
)

const (
	invalid       = "invalid_request"
	unprocessable = http.StatusUnprocessableEntity
)

var codes = api.Codes{
	api.CodeValidation:    {Code: invalid},
	api.CodeUnknownField:  {Code: invalid},
	api.CodeInvalidCursor: {Code: invalid},
	api.CodeAuthRequired:  {Code: "unauthorized", Message: "Send a key of the ledger as Authorization: Bearer ck_…"},
	api.CodeNotFound:      {Message: "The ledger API has no such route. Its paths begin with " + Prefix + ", and /docs lists them."},
	invalid:               {Message: "The request is not valid."},
	"invalid_api_key":     {Code: "unauthorized", Message: "The key is unknown or revoked."},
	"scope_missing":       {Code: api.CodeForbidden, Message: "The key lacks the scope that this route needs."},
	"read_only":           {Message: readOnly},
	"not_permitted":       {Code: "read_only", Message: readOnly},

	"account_not_found":            {Message: "The ledger has no such account."},
	"transaction_not_found":        {Message: "The ledger has no such transaction."},
	"hold_not_found":               {Message: "The ledger has no such hold."},
	"currency_not_found":           {Message: "The ledger has no such currency."},
	"party_not_found":              {Message: "The ledger has no such party."},
	"screening_not_found":          {Message: "The ledger has no such screening."},
	"case_not_found":               {Message: "The ledger has no such case."},
	"line_not_found":               {Message: "The ledger has no such line."},
	"payout_not_found":             {Message: "The ledger has no such payout."},
	"not_found_or_already_revoked": {Code: "webhook_not_found", Message: "The ledger has no such webhook."},

	"account_exists":         {Message: "An account with this name already exists, and differs from the one in the request."},
	"account_not_empty":      {Message: "Only an account at zero and without holds can be closed."},
	"account_frozen":         {Message: "The account is frozen, so nothing may lower what is available."},
	"account_closed":         {Message: "The account is closed."},
	"currency_exists":        {Message: "The currency exists with other decimals."},
	"insufficient_funds":     {Message: "The account has too little available."},
	"ceiling_exceeded":       {Message: "The balance would exceed the account's ceiling."},
	"assertion_failed":       {Message: "The account would not have the asserted balance."},
	"reference_conflict":     {Message: "This reference has been used with different content."},
	"already_reversed":       {Message: "The transaction is reversed already."},
	"period_closed":          {Message: "The books are closed for this date."},
	"period_not_found":       {Message: "No closed period ends with this day."},
	"hold_ended":             {Message: "The hold has ended."},
	"exceeds_hold":           {Message: "This is more than remains of the hold."},
	"screening_not_clear":    {Message: "The screening is unknown, is not clear, or was made before the newest list. Ask for it again."},
	"no_list":                {Message: "Screening is off, because no sanctions list has been imported."},
	"amount_overflow":        {Message: "A sum would exceed 2^63-1."},
	"entry_not_found":        {Message: "The hash chain has no such entry."},
	"tile_not_found":         {Message: "There is no such tile."},
	"tree_not_found":         {Message: "The tree has not reached this size."},
	"ledger_private":         {Message: "Only hashes are public here. For a receipt, give the id of the transaction."},
	"checkpoint_pending":     {Message: "No signed checkpoint covers the entry yet, or too few witnesses have cosigned; try again."},
	"too_many_subscriptions": {Code: "too_many_webhooks", Message: "The ledger has as many webhooks as there may be."},
	"history_not_indexed":    {Message: "History is being indexed, after an upgrade or a change of the time zone; try again later."},
	"history_diverged":       changes.Codes[changes.ErrDiverged.Code],
	"currency_mismatch":      {Status: unprocessable, Message: "The two accounts of a posting have different currencies."},
	"format_unsuitable":      {Status: unprocessable, Message: "The format cannot hold this statement."},
	"unknown_currency":       {Status: unprocessable, Message: "The currency is not one of ISO 4217, and the ledger has not defined it."},
	"date_in_future":         {Status: unprocessable, Message: "The date is after today in the ledger's time zone, or a day to close is not over."},

	"no_bank_account":          {Message: "The ledger has no bank account. An operator gives it one with coffer payment bind."},
	"line_ended":               {Message: "The line is booked or dismissed already."},
	"line_mismatch":            {Status: unprocessable, Message: "The transaction does not move the bound account by the line's amount."},
	"booking_exceeds_line":     {Message: "Without the scope write, the postings may move no more than the line or its payouts explain."},
	"line_may_be_payout":       {Message: "The line may be that of a payout, which would then be charged or refunded twice. Name it in payoutIds, or send noPayout."},
	"payee_corrected":          {Message: "The payee's bank has corrected these details. Use those in the correction of the payout that payoutId names."},
	"bank_reference_refused":   {Message: "The account cannot get this reference."},
	"line_waits_for_screening": {Message: "The line waits for screening."},
	"transaction_has_line":     {Message: "The transaction stands for a booking of the bank. Correct it by a transfer between other accounts."},
	"hold_of_payout":           {Message: "The hold is that of a payout, and ends with it."},
	"invalid_state_transition": {Message: "The payout has ended, or the bank may have it."},
}

const readOnly = "Another API keeps this ledger, so it can only be read here."

// envelope writes errors in the format of RFC 9457, and gives every error a detail.
type envelope struct{ api.ProblemDetails }

// Problem appends the error to dst, and adds the detail as its last field.
func (e envelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	dst = e.ProblemDetails.Problem(dst, answer, p)
	dst = append(dst[:len(dst)-1], `,"detail":`...)
	return append(binding.AppendText(dst, detailOf(answer, p)), '}')
}

func detailOf(answer api.Answer, p *api.Problem) string {
	text := func(name string) string {
		for _, f := range p.Fields {
			if value, ok := f.Value.(string); ok && f.Name == name {
				return value
			}
		}
		return ""
	}
	switch account := text("account"); {
	case p.Detail != "":
		return p.Detail
	case p.Code == api.CodeUnknownField && len(p.Known) > 0:
		return text("field") + " is not a field of this object. Its fields are: " + strings.Join(p.Known, ", ")
	case text("field") == "amount" && text("reason") == "must be an integer":
		return "amount must be an integer of minor units, without quotes: 10050 is 100.50 in a currency with two decimals"
	case p.Code == "scope_missing":
		return "The key lacks the scope " + text("required") + ". An operator makes one with: coffer ledger key create LEDGER --scope " + text("required") +
			", and --scope for each other scope that you need"
	case text("reason") != "":
		return strings.TrimSpace(text("field") + " " + text("reason"))
	case account != "":
		return account + ": " + answer.Message
	}
	return answer.Message
}

// ProblemSchema returns the type that describes the fields which errors have in common.
func (envelope) ProblemSchema() reflect.Type { return reflect.TypeFor[problem]() }

type problem struct {
	Type      string `json:"type"`
	Status    int    `json:"status"`
	Code      string `json:"code"`
	Title     string `json:"title"`
	Detail    string `json:"detail"`
	Field     string `json:"field,omitempty" doc:"The member at fault"`
	Index     *int64 `json:"index,omitempty" doc:"Of the item at fault, from 0"`
	Account   string `json:"account,omitempty"`
	Available *int64 `json:"available,omitempty" doc:"On that account before the request"`
	errorDetails
}
