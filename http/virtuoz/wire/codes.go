package wire

import (
	"net/http"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/api"
)

// The answers of the contract, section 2. Areas give them to their rejections; one that has
// such a code itself needs no line.
var (
	ValidationFailed    = answer(http.StatusBadRequest, api.CodeValidation, "The request is not valid.")
	AmountInvalid       = answer(http.StatusBadRequest, "amount_invalid", "The amount is not valid.")
	CurrencyUnsupported = answer(http.StatusBadRequest, "currency_unsupported", "The currency is not supported here.")
	FileRejected        = answer(http.StatusBadRequest, "file_rejected", "The file must be a PDF, PNG or JPEG, not empty, and at most 10 MiB.")

	TokenExpired       = answer(http.StatusUnauthorized, ErrTokenExpired.Code, "The access token has expired; refresh it.")
	SessionEnded       = answer(http.StatusUnauthorized, "session_ended", "The session has ended; sign in again.")
	InvalidCredentials = answer(http.StatusUnauthorized, "invalid_credentials", "E-mail or password is wrong.")
	CodeInvalid        = answer(http.StatusUnauthorized, "code_invalid", "The code is wrong, already used or expired. Try again with a new code.")
	RefreshTokenReused = answer(http.StatusUnauthorized, "refresh_token_reused", "The refresh token was already used, so the session was ended. Sign in again.")
	SignatureInvalid   = answer(http.StatusUnauthorized, "signature_invalid", "The signed payload was rejected: its signature is wrong, or it is malformed, expired or not meant for this request.")

	Forbidden        = answer(http.StatusForbidden, api.CodeForbidden, "You do not have permission to do this.")
	MFARequired      = answer(http.StatusForbidden, "mfa_required", "This action needs a second factor. Enable one for your account first.")
	StepUpRequired   = answer(http.StatusForbidden, "mfa_step_up_required", "This action needs a recent second-factor code. Send a new code to auth/mfa/verify, then repeat the request.")
	PasswordWrong    = answer(http.StatusForbidden, "password_wrong", "The password is wrong.")
	AccountSuspended = answer(http.StatusForbidden, "account_suspended", "The account is suspended.")
	KYCRequired      = answer(http.StatusForbidden, "kyc_required", "This action needs an approved identity check (KYC).")
	FourEyesRequired = answer(http.StatusForbidden, "four_eyes_required", "Another staff member must decide this, because you are already involved in it.")
	RequestLapsed    = answer(http.StatusForbidden, approval.ErrLapsed.Code, "This request cannot be approved, because the person who made it is suspended or has lost the required role.")

	NotFound = answer(http.StatusNotFound, api.CodeNotFound, "There is no such object.")

	InvalidState      = answer(http.StatusConflict, "invalid_state", "The object's current status does not allow this action. Fetch the object again to see its status.")
	InsufficientFunds = answer(http.StatusConflict, "insufficient_funds", "The wallet's available balance is too low.")
	LimitExceeded     = answer(http.StatusConflict, "limit_exceeded", "This request would exceed a limit.")
	AlreadyExists     = answer(http.StatusConflict, "already_exists", "The object that you want to create already exists.")
	PayeeCorrected    = answer(http.StatusConflict, "payee_corrected", "The beneficiary's bank has reported that these account details have changed. Ask the beneficiary for the new details.")
	VersionConflict   = answer(http.StatusConflict, "version_conflict", "The version in the request does not fit the object's current version; somebody may have changed the object. Fetch it again, then repeat your change.")

	TooManyAttempts = answer(http.StatusTooManyRequests, "too_many_attempts", "Too many wrong attempts; try again later.")
	NotConfigured   = answer(http.StatusServiceUnavailable, "not_configured", "This feature is not configured. Ask the operator to set it up.")
)

// codeNoCredential keeps a request without a token apart from one whose session has ended.
const codeNoCredential = "credential_missing"

// answers is filled while the package's variables are initialised.
var answers []api.Answer

func answer(status int, code, message string) api.Answer {
	a := api.Answer{Status: status, Code: code, Message: message}
	answers = append(answers, a)
	return a
}

// codes are the words of every area.
func codes() api.Codes {
	all := api.Codes{
		codeNoCredential:              {Status: http.StatusUnauthorized, Code: api.CodeAuthRequired, Message: "The request has no valid credential. Sign in and send the access token."},
		identity.ErrAuthRequired.Code: SessionEnded,
		identity.ErrWeakSession.Code:  MFARequired,
		identity.ErrSecondPerson.Code: FourEyesRequired,
		identity.ErrNoUser.Code:       NotFound,
		wallet.ErrInactive.Code:       AccountSuspended,
		ledger.ErrInsufficient.Code:   InsufficientFunds,
		ledger.ErrTooLarge.Code:       LimitExceeded,
		ledger.ErrUnfounded.Code:      {Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "The service is not ready yet, and nothing was changed. Try again later."},
		wallet.ErrNoRail.Code:         NotConfigured,
	}
	for _, a := range answers {
		all[a.Code] = a
	}
	return all
}
