package ledger

import (
	"cmp"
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
	api.CodeAuthRequired:  {Code: "unauthorized", Message: "The request has no API key. Send a key of the ledger as Authorization: Bearer ck_…"},
	api.CodeNotFound:      {Message: "The ledger API has no such route. Accounts are at " + Prefix + "/accounts, transfers at " + Prefix + "/transactions, and /docs lists all routes."},
	invalid:               {Message: "The request is not valid."},
	"invalid_api_key":     {Code: "unauthorized", Message: "The API key is unknown or revoked. Check the key, or ask an operator for a new one."},
	"scope_missing":       {Code: api.CodeForbidden, Message: "The API key lacks the scope that this route needs. Ask an operator for a key with that scope."},
	"read_only":           {Message: readOnly},
	"not_permitted":       {Code: "read_only", Message: readOnly},

	"account_not_found":            {Message: "The ledger has no such account. Check the name, or create the account first."},
	"transaction_not_found":        {Message: "The ledger has no such transaction. Check the id, and that the API key is for the right ledger."},
	"hold_not_found":               {Message: "The ledger has no such hold. Check the id, and that the API key is for the right ledger."},
	"currency_not_found":           {Message: "The ledger has no such currency. Check the code, or define the currency with PUT " + Prefix + "/currencies/{code}."},
	"party_not_found":              {Message: "The ledger has no such party. Check the id, or create the party with PUT " + Prefix + "/parties/{id}."},
	"screening_not_found":          {Message: "The ledger has no such screening. Check the id, and that the API key is for the right ledger."},
	"case_not_found":               {Message: "The ledger has no such screening case. To list the cases, use GET " + Prefix + "/cases."},
	"line_not_found":               {Message: "The ledger has no such statement line. To list the lines, use GET " + Prefix + "/bank/lines."},
	"payout_not_found":             {Message: "The ledger has no such payout. Check the id, and that the API key is for the right ledger."},
	"not_found_or_already_revoked": {Code: "webhook_not_found", Message: "The ledger has no such webhook. To list the webhooks, use GET " + Prefix + "/webhooks."},

	"account_exists":         {Message: "An account with this name already exists, and differs from the one in the request. Choose another name."},
	"account_not_empty":      {Message: "The account cannot be closed while it has a balance or open holds. Bring its balance to zero and end its holds first."},
	"account_frozen":         {Message: "The account is frozen or on hold, so its available balance cannot be reduced. Try again after it has been released."},
	"account_closed":         {Message: "The account is closed. Use another account."},
	"currency_exists":        {Message: "The currency already exists with a different number of decimals, which cannot be changed. Use that number, or another code."},
	"insufficient_funds":     {Message: "The account has insufficient funds. Fund the account, or send a smaller amount."},
	"ceiling_exceeded":       {Message: "The balance would exceed the account's ceiling. Send a smaller amount, or raise the ceiling."},
	"assertion_failed":       {Message: "Nothing was booked, because the account would not have the balance that the request's field assert requires. Read the balance again before you retry."},
	"reference_conflict":     {Message: "This reference was already used for a request with different content. Use a new reference, or repeat the original request unchanged."},
	"already_reversed":       {Message: "The transaction is already reversed, and cannot be reversed again. The field reversedBy names the reversal."},
	"period_closed":          {Message: "The books are closed for this date. Use a date after the one in closedThrough."},
	"approval_pending":       {Message: "Requests that would book into this period or on this account wait for approval. The field approvalIds lists them. Ask staff to approve or reject them, and then try again."},
	"period_not_found":       {Message: "No closed period ends on this day. To list the closed periods, use GET " + Prefix + "/periods."},
	"hold_ended":             {Message: "The hold was already captured, was released or has expired. Place a new hold if you still need one."},
	"exceeds_original":       {Message: "The refund is more than what is left of the original's posting. The field remaining says how much is left. Send at most that, or leave postings out to give back all that remains."},
	"exceeds_hold":           {Message: "The amount is more than what remains of the hold. Send a smaller amount, or increase the hold first."},
	"screening_not_clear":    {Message: "The screening that the request names is unknown, does not have the result clear, or is older than the newest sanctions list. Screen again with POST " + Prefix + "/screenings."},
	"no_list":                {Message: "Screening is off, because no sanctions list has been imported. Ask an operator to import one."},
	"amount_overflow":        {Message: "A balance or total would exceed 2^63-1 minor units, the largest possible amount. Check the amounts."},
	"entry_not_found":        {Message: "The hash chain has no such entry. Check the id or the index."},
	"tile_not_found":         {Message: "The hash chain's Merkle tree has no such tile. Check the path against the size in the latest checkpoint."},
	"tree_not_found":         {Message: "The hash chain has not reached this size. Use a size no larger than that of the latest checkpoint."},
	"ledger_private":         {Message: "The content of this ledger's hash chain entries is private. To get a receipt, give the id of the transaction."},
	"checkpoint_pending":     {Message: "No signed checkpoint covers the entry yet, or too few witnesses (outside cosigners) have signed that checkpoint. Try again shortly."},
	"too_many_subscriptions": {Code: "too_many_webhooks", Message: "The ledger already has the maximum number of webhooks. Delete one first."},
	"history_not_indexed":    {Message: "The transaction history is being indexed, after an upgrade or a change of the time zone. Try again later."},
	"history_diverged":       changes.Codes[changes.ErrDiverged.Code],
	"currency_mismatch":      {Status: unprocessable, Message: "The debit and credit accounts of a posting have different currencies. Use two accounts in the same currency."},
	"format_unsuitable":      {Status: unprocessable, Message: "This statement cannot be written in the requested format. Choose another format."},
	"unknown_currency":       {Status: unprocessable, Message: "The currency is not in ISO 4217, and the ledger has not defined it. Check the code, or define the currency first."},
	"date_in_future":         {Status: unprocessable, Message: "The date is after today in the ledger's time zone, or the day to close is not over yet. Use an earlier date."},

	"no_bank_account":           {Message: "The ledger has no bank account. Ask an operator to add one with coffer payment bind."},
	"bank_account_not_found":    {Message: "The ledger has no bank account of this name. To list its bank accounts, use GET " + Prefix + "/bank/accounts."},
	"bank_account_retired":      {Message: "The bank account is retired, so it takes no new payouts or deposits. Use another bank account."},
	"virtual_account_taken":     {Message: "The account already has this virtual account number, and a number belongs to one account only. Remove it there first, or use another number."},
	"virtual_account_not_found": {Message: "The account has no virtual account number at this bank account. Check bankAccount, or set a number with PUT " + Prefix + "/accounts/{name}/virtual-account."},
	"line_ended":                {Message: "The statement line is already booked or dismissed, so it cannot be booked again."},
	"line_undone":               {Message: "Staff have undone the booking or match of this statement line, so only staff can resolve it, in the console."},
	"line_mismatch":             {Status: unprocessable, Message: "The transaction does not fit the statement line. It must change the account that mirrors the bank account by the line's amount, and must not repeat a transfer that is already posted."},
	"booking_exceeds_line":      {Message: "The postings move more money than the statement line or its payouts account for. Reduce them, or use an API key with the scope write."},
	"line_may_be_payout":        {Message: "The statement line may belong to a payout, which would then be charged or refunded twice. Name the payout in payoutIds, or send noPayout if there is none."},
	"payee_corrected":           {Message: "The payee's bank has reported a correction of these account details. Get the payout that payoutId names, and use the details in its correction."},
	"bank_reference_refused":    {Message: "The account cannot get this deposit reference. The field reason says why."},
	"line_waits_for_screening":  {Message: "The statement line is held for sanctions screening. Try again after its screening case is decided."},
	"transaction_has_line":      {Message: "The transaction already records a bank statement line, a payout or the fee of a payout, so it cannot be reversed or used for another line. To correct it, post a transfer between other accounts."},
	"transfer_already_booked":   {Message: "A transfer of this amount between the ledger's bank accounts is already booked from a bank statement, as the transaction that transactionId names. If yours is another transfer, send it with force, or leave it to the import of its statement lines."},
	"hold_of_payout":            {Message: "The hold belongs to a payout, and ends when the payout does. To release the money, cancel the payout that payoutId names."},
	"invalid_state_transition":  {Message: "The payout can no longer be changed, because it has ended or may already be at the bank. Get the payout to see its status."},
}

const readOnly = "This ledger belongs to a payment API, so it is read-only here. Make changes through that API."

// envelope writes errors in the format of RFC 9457, and gives every error a detail.
type envelope struct{ api.ProblemDetails }

// Problem appends the error to dst, and adds the detail as its last field.
func (e envelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	dst = e.ProblemDetails.Problem(dst, answer, p)
	dst = append(dst[:len(dst)-1], `,"detail":`...)
	return append(binding.AppendText(dst, detailOf(answer, p)), '}')
}

// hintOf continues a sentence about an unknown field with what was probably meant, and ends it. It is empty without a hint.
func hintOf(p *api.Problem) string {
	switch {
	case p.Hint == "":
		return ""
	case strings.HasSuffix(p.Hint, "?"):
		return "; " + p.Hint
	}
	return "; " + p.Hint + "."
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
		return text("field") + " is not a field of this object" + cmp.Or(hintOf(p), ".") + " Its fields are: " + strings.Join(p.Known, ", ")
	case text("field") == "amount" && text("reason") == "must be an integer":
		return "amount must be an integer of minor units, without quotes: 10050 is 100.50 in a currency with two decimals"
	case p.Code == "scope_missing":
		return "The API key lacks the scope " + text("required") + ". An operator can create a key that has it with: coffer ledger key create LEDGER --scope " + text("required") +
			", and --scope for each other scope that you need"
	case text("reason") != "":
		return strings.TrimSpace(text("field") + " " + text("reason"))
	case account != "":
		return namingAccount(answer.Message, account)
	case text("closedThrough") != "":
		return "The books are closed through " + text("closedThrough") + ". Use a later date."
	case text("today") != "" && text("field") == "through":
		return "The day to close is not over yet in the ledger's time zone. Use a day before the one in the field today."
	case text("today") != "":
		return "The date is in the future in the ledger's time zone. Use the day in the field today, or an earlier one."
	}
	return answer.Message
}

// namingAccount puts the name of an account into a message about it.
func namingAccount(message, account string) string {
	if rest, ok := strings.CutPrefix(message, "The account "); ok {
		return "Account " + account + " " + rest
	}
	if rest, ok := strings.CutPrefix(message, "The ledger has no such account"); ok {
		return "The ledger has no account " + account + rest
	}
	return "Account " + account + ": " + message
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
