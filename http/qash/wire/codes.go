package wire

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/wallet"
	"coffer/http/api"
)

// Refusals that no domain has.
var (
	ErrNoTransaction = fsm.Reject(fsm.NotFound, "transaction_not_found")
	ErrBadQuote      = fsm.Reject(fsm.Invalid, "invalid_quote")
)

// CodePaging refuses a page of one account that does not say which.
const CodePaging = "paging_required"

// codes are the texts of the contract, section 1. Clients match them, so they never change.
var codes = api.Codes{
	api.CodeValidation:       {Status: http.StatusBadRequest, Code: "<field> <reason>"},
	api.CodeUnknownField:     {Status: http.StatusBadRequest, Code: "<field> <reason>"},
	api.CodeInvalidCursor:    {Status: http.StatusBadRequest, Code: "<field> <reason>"},
	api.CodeNoDryRun:         {Status: http.StatusBadRequest, Code: "Dry run not possible"},
	api.CodeAuthRequired:     {Status: http.StatusUnauthorized, Code: "Unauthorized"},
	api.CodeNotFound:         {Status: http.StatusNotFound, Code: "Not found"},
	api.CodeMethodNotAllowed: {Status: http.StatusMethodNotAllowed, Code: "Method not allowed"},
	api.CodeKeyReused:        {Status: http.StatusConflict, Code: "Idempotency-Key already used with different parameters"},
	api.CodePayloadTooLarge:  {Status: http.StatusRequestEntityTooLarge, Code: "Request too large"},
	api.CodeURITooLong:       {Status: http.StatusRequestURITooLong, Code: "URL too long"},
	api.CodeMediaType:        {Status: http.StatusUnsupportedMediaType, Code: "Unsupported media type"},
	api.CodeMisdirected:      {Status: http.StatusMisdirectedRequest, Code: "Misdirected request"},
	api.CodeRateLimit:        {Status: http.StatusTooManyRequests, Code: "Rate limit exceeded"},
	api.CodeInternal:         {Status: http.StatusInternalServerError, Code: "Internal server error"},
	api.CodeUnavailable:      {Status: http.StatusServiceUnavailable, Code: "Service unavailable"},
	api.CodeWritesFrozen:     {Status: http.StatusServiceUnavailable, Code: "Service unavailable"},
	api.CodeNoSpace:          {Status: http.StatusServiceUnavailable, Code: "Service unavailable"},
	api.CodeNotFinalized:     {Status: http.StatusConflict, Code: api.NotFinalized},
	api.CodeOutcomeUnknown:   {Status: http.StatusServiceUnavailable, Code: "Outcome unknown, repeat with the same Idempotency-Key"},
	fsm.ErrNoVote.Code:       {Status: http.StatusForbidden, Code: "Operators must ask a node that has a vote"},

	codeNoKey:                     {Status: http.StatusUnauthorized, Code: "Missing partner credentials"},
	identity.ErrInvalidKey.Code:   {Status: http.StatusUnauthorized, Code: "Invalid partner credentials"},
	identity.ErrMustReplace.Code:  {Status: http.StatusForbidden, Code: "Replace this key pair first, with POST /api/v1/partner/key/replace"},
	identity.ErrKeyReplaced.Code:  {Status: http.StatusUnauthorized, Code: "Key pair already replaced; unless you have the new one, ask the operator at once to revoke it and to issue another"},
	errNoToken.Code:               {Status: http.StatusUnauthorized, Code: "Missing user token"},
	errBadToken.Code:              {Status: http.StatusUnauthorized, Code: "Invalid or expired user token"},
	identity.ErrForeignUser.Code:  {Status: http.StatusForbidden, Code: "User does not belong to this partner"},
	identity.ErrNotActive.Code:    {Status: http.StatusForbidden, Code: "User account is <status>"},
	identity.ErrNoUser.Code:       {Status: http.StatusNotFound, Code: "User not found"},
	identity.ErrEmailTaken.Code:   {Status: http.StatusConflict, Code: "User already exists"},
	identity.ErrStatusChange.Code: {Status: http.StatusConflict, Code: "User account is <status>"},
	identity.ErrNoPartner.Code:    {Status: http.StatusNotFound, Code: "Partner not found"},
	identity.ErrNoKey.Code:        {Status: http.StatusNotFound, Code: "Key not found"},
	identity.ErrTooManyKeys.Code:  {Status: http.StatusBadRequest, Code: "Key limit reached"},
	identity.ErrSecondPerson.Code: {Status: http.StatusForbidden, Code: "Needs a second person"},
	fsm.ErrApproverRequired.Code:  {Status: http.StatusForbidden, Code: "Needs a second person, pending as <approvalId>"},
	approval.ErrNotFound.Code:     {Status: http.StatusNotFound, Code: "Entry not found"},
	approval.ErrLapsed.Code:       {Status: http.StatusForbidden, Code: "Who has entered it is suspended or has lost the role"},
	approval.ErrStale.Code:        {Status: http.StatusConflict, Code: "The facts have changed since it was entered"},
	approval.ErrDecided.Code:      {Status: http.StatusConflict, Code: "Already <currentStatus>"},

	kyc.ErrNoCase.Code:     {Status: http.StatusNotFound, Code: "KYC not found"},
	kyc.ErrInProgress.Code: {Status: http.StatusConflict, Code: "KYC already in progress"},
	kyc.ErrClosed.Code:     {Status: http.StatusConflict, Code: "KYC already decided"},
	kyc.ErrState.Code:      {Status: http.StatusConflict, Code: "KYC is not approved"},
	kyc.ErrSamePerson.Code: {Status: http.StatusConflict, Code: "Document already approved for <ownerId>"},
	file.ErrNoFile.Code:    {Status: http.StatusNotFound, Code: "Document not found"},

	codeAmount:                      {Status: http.StatusBadRequest, Code: "amount must be a positive integer"},
	CodePaging:                      {Status: http.StatusBadRequest, Code: "limit and offset are required"},
	wallet.ErrTooMany.Code:          {Status: http.StatusBadRequest, Code: "Account limit reached"},
	wallet.ErrNotFound.Code:         {Status: http.StatusNotFound, Code: "Account not found"},
	wallet.ErrSenderNotFound.Code:   {Status: http.StatusNotFound, Code: "Account not found"},
	wallet.ErrSenderInactive.Code:   suspended,
	wallet.ErrReceiverNotFound.Code: {Status: http.StatusNotFound, Code: "Account not found"},
	wallet.ErrReceiverInactive.Code: {Status: http.StatusNotFound, Code: "Account not found"},
	wallet.ErrSameWallet.Code:       {Status: http.StatusBadRequest, Code: "Accounts must be different"},
	wallet.ErrRefConflict.Code:      {Status: http.StatusConflict, Code: "<field> already used with different parameters"},
	wallet.ErrNoRail.Code:           {Status: http.StatusServiceUnavailable, Code: "Payouts unavailable, <missing> is not set"},
	ledger.ErrCurrency.Code:         {Status: http.StatusBadRequest, Code: "Accounts must have the same currency"},
	ledger.ErrTooLarge.Code:         {Status: http.StatusBadRequest, Code: "Amount too large"},
	ledger.ErrInsufficient.Code:     {Status: http.StatusUnprocessableEntity, Code: "Insufficient funds"},
	ErrNoTransaction.Code:           {Status: http.StatusNotFound, Code: "Transaction not found"},
	settlement.ErrNoDeposit.Code:    {Status: http.StatusNotFound, Code: "Transaction not found"},
	settlement.ErrReversed.Code:     {Status: http.StatusConflict, Code: "Deposit already reversed"},
	settlement.ErrUncovered.Code:    {Status: http.StatusUnprocessableEntity, Code: "Insufficient partner funds"},
	payment.ErrNoPayout.Code:        {Status: http.StatusNotFound, Code: "Transaction not found"},
	wallet.ErrInactive.Code:         {Status: http.StatusConflict, Code: "Payout waits while its user is suspended or banned"},
	payment.ErrOtherAmount.Code:     {Status: http.StatusConflict, Code: "Payout has another amount or asset"},
	payment.ErrStatedBefore.Code:    {Status: http.StatusConflict, Code: "A statement has just booked this amount for the partner; import the statement that has a second payment"},

	ErrBadQuote.Code:              {Status: http.StatusBadRequest, Code: "Invalid quote signature"},
	exchange.ErrSameCurrency.Code: {Status: http.StatusBadRequest, Code: "Assets must be different"},
	exchange.ErrTooSmall.Code:     {Status: http.StatusBadRequest, Code: "Amount too small"},
	exchange.ErrExpired.Code:      {Status: http.StatusBadRequest, Code: "Quote has expired"},
	exchange.ErrExecuted.Code:     {Status: http.StatusConflict, Code: "Quote already executed"},
	exchange.ErrLimit.Code:        {Status: http.StatusUnprocessableEntity, Code: "Exchange limit reached"},
	exchange.ErrNoRate.Code:       {Status: http.StatusServiceUnavailable, Code: "Exchange rate unavailable"},
}

var suspended = api.Answer{Status: http.StatusForbidden, Code: "User account is suspended"}

// Stopped is how a partner hears that no money may move. The words for a suspended user say nothing of screening.
var Stopped = api.Codes{
	wallet.ErrInactive.Code: suspended,
	fsm.ErrApproverRequired.Code: {
		Status: http.StatusForbidden,
		Code:   "Replace this key pair with POST /api/v1/partner/key/replace, or repeat the request once the operator has approved <approvalId>",
	},
}

// NameConflict names the member whose value was used before, if an error says that one was.
func NameConflict(field string, err error) error {
	if wallet.ErrRefConflict.Is(err) {
		return wallet.ErrRefConflict.With(fsm.Text("field", field))
	}
	return err
}
