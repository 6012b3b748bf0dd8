package wire

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
)

// Refusals that no domain has.
var (
	ErrShortPassword = fsm.Reject(fsm.Invalid, "password_short")
	ErrEmail         = fsm.Reject(fsm.Invalid, "email_malformed")
	ErrMobile        = fsm.Reject(fsm.Invalid, "mobile_malformed")
	ErrTwoCustomers  = fsm.Reject(fsm.Invalid, "customers_differ")
	ErrNotAccepted   = fsm.Reject(fsm.Invalid, "hot_wallet_not_accepted") // with "field"
	ErrNoWallet      = fsm.Reject(fsm.NotFound, "customer_wallet_not_found")
	ErrReverts       = fsm.Reject(fsm.Invalid, "transfer_reverts")
)

// NoData is how the routes of a customer's own object say that there is none.
var NoData = api.Codes{access.ErrNoCustomer.Code: missing("DATA_NOT_FOUND")}

// AskerSuspended is how an approver hears that the suspension is not their own.
var AskerSuspended = api.Codes{identity.ErrSuspended.Code: {Status: http.StatusForbidden, Code: "Who has asked for the payout is suspended"}}

func bad(text string) api.Answer     { return api.Answer{Status: http.StatusBadRequest, Code: text} }
func missing(text string) api.Answer { return api.Answer{Status: http.StatusNotFound, Code: text} }

var (
	invalid      = bad(`"<field>" is <required_or_invalid>`)
	unauthorized = api.Answer{Status: http.StatusUnauthorized, Code: "Unauthorized"}
	forbidden    = api.Answer{Status: http.StatusForbidden, Code: "Forbidden"}
	tooMany      = api.Answer{Status: http.StatusTooManyRequests, Code: "Too many requests"}
	unavailable  = api.Answer{Status: http.StatusServiceUnavailable, Code: "Service unavailable"}
)

// codes are the texts of the contract. Clients match them, so they never change.
var codes = api.Codes{
	api.CodeValidation:       invalid,
	api.CodeUnknownField:     bad(`"<field>" is not allowed`),
	api.CodeNoDryRun:         bad("Dry run not possible"),
	api.CodeAuthRequired:     unauthorized,
	api.CodeForbidden:        forbidden,
	api.CodeNotFound:         missing("Not found"),
	api.CodeMethodNotAllowed: {Code: "Method not allowed"},
	api.CodeKeyReused:        {Code: "Idempotency key reused with a different payload"},
	api.CodePayloadTooLarge:  {Code: "Request too large"},
	api.CodeURITooLong:       {Code: "URL too long"},
	api.CodeMediaType:        {Code: "Unsupported media type"},
	api.CodeMisdirected:      {Code: "Misdirected request"},
	api.CodeRateLimit:        tooMany,
	api.CodeInternal:         {Code: "Internal server error"},
	api.CodeUnavailable:      unavailable,
	api.CodeWritesFrozen:     unavailable,
	api.CodeNoSpace:          unavailable,
	api.CodeNotFinalized:     {Code: api.NotFinalized},
	api.CodeOutcomeUnknown:   {Code: "Outcome unknown, repeat with the same Idempotency-Key"},

	"fields_required":                bad("All fields are required"),
	ErrShortPassword.Code:            bad("Password must be at least 6 characters"),
	ErrEmail.Code:                    bad("Invalid email address"),
	ErrMobile.Code:                   bad("Invalid mobile number"),
	identity.ErrEmailTaken.Code:      {Status: http.StatusConflict, Code: "User already exists with this email"},
	identity.ErrNoUser.Code:          missing("User not found"),
	identity.ErrVerifiedAlready.Code: bad("User is already verified"),
	identity.ErrOTPLocked.Code:       {Status: http.StatusTooManyRequests, Code: "Too many failed attempts. Please request a new OTP."},
	identity.ErrOTPExpired.Code:      bad("OTP has expired"),
	identity.ErrWrongCode.Code:       bad("Invalid OTP"),
	identity.ErrWrongToken.Code:      bad("Invalid OTP"),
	identity.ErrBadCredentials.Code:  {Status: http.StatusUnauthorized, Code: "Invalid credentials"},
	identity.ErrUnverified.Code:      {Status: http.StatusForbidden, Code: "Email not verified"},
	identity.ErrSuspended.Code:       forbidden,
	identity.ErrInvalidKey.Code:      unauthorized,
	identity.ErrScopeMissing.Code:    unauthorized,
	identity.ErrMustReplace.Code:     {Status: http.StatusForbidden, Code: "Replace this key first, with POST /api/v1/customers/key/replace"},
	identity.ErrKeyReplaced.Code:     {Status: http.StatusUnauthorized, Code: "Key already replaced; unless you have the new one, ask an owner at once to end it and to make another"},
	identity.ErrSecondPerson.Code:    forbidden,
	identity.ErrCodeRequired.Code:    {Status: http.StatusUnauthorized, Code: api.CodeWeakSession, Message: "Send a new code from your authenticator app. Each code works only once."},
	identity.ErrFactorActive.Code:    {Status: http.StatusConflict, Code: "There is a second factor already"},

	access.ErrNoCustomer.Code: missing("Customer not found"),
	access.ErrNoGrant.Code:    missing("DATA_NOT_FOUND"),
	access.ErrLastOwner.Code:  bad("The last owner stays"),
	access.ErrRelated.Code:    {Status: http.StatusForbidden, Code: "An independent person must decide: one of you has let the other in"},
	access.ErrRole.Code:       invalid,
	access.ErrFull.Code:       bad("Too many people and keys"),
	ErrTwoCustomers.Code:      bad("customerId does not match x-customer-id"),
	ErrNotAccepted.Code:       bad(`"<field>" is not accepted; fund the hot wallet that the platform makes`),
	treasury.ErrFixed.Code:    bad(`"<field>" cannot be changed`),

	ErrNoWallet.Code:                missing("Wallet not found for this customer"),
	ErrReverts.Code:                 bad("Transfer would revert"),
	hotwallet.ErrNoTransaction.Code: missing("Transaction not found"),
	hotwallet.ErrInvalid.Code:       invalid,
	hotwallet.ErrUnread.Code:        bad("Chain not read to its end yet"),
	hotwallet.ErrNoToken.Code:       bad("Token address not configured"),
	hotwallet.ErrUnreachable.Code:   {Status: http.StatusServiceUnavailable, Code: "Chain not reachable"},
	hotwallet.ErrDestination.Code:   bad("Destination not allowed"),
	hotwallet.ErrInsufficient.Code:  bad("Insufficient hot wallet balance"),
	hotwallet.ErrJustSent.Code:      {Status: http.StatusConflict, Code: "Same withdraw was just sent; use an Idempotency-Key to pay again"},
	hotwallet.ErrNotWaiting.Code:    bad("Transaction not pending approval"),
	hotwallet.ErrCompleted.Code:     bad("Transaction already completed"),
	hotwallet.ErrNotStuck.Code:      bad("Fee cannot be raised now"),
	hotwallet.ErrNoGas.Code:         bad("Not enough gas"),
	hotwallet.ErrTooMany.Code:       tooMany,
	hotwallet.ErrStale.Code:         unavailable,
}
