package wire

// Code is an error of the contract, section 2.5.
type Code int

// The codes. There is no 1204: a call that meets its own key in flight waits for the first answer.
const (
	InvalidPayload          Code = 1000
	MalformedJSON           Code = 1001
	UnsupportedMediaType    Code = 1002
	PayloadTooLarge         Code = 1003
	EndpointNotFound        Code = 1004
	MethodNotAllowed        Code = 1005
	HTTPSRequired           Code = 1006
	BadRequest              Code = 1010
	Unauthenticated         Code = 1100
	TokenExpired            Code = 1101
	InvalidCredentials      Code = 1102
	TokenInvalid            Code = 1103
	Forbidden               Code = 1104
	DeviceMismatch          Code = 1105
	AppSuspended            Code = 1106
	MissingHeader           Code = 1120
	EncryptionRequired      Code = 1121
	DecryptionFailed        Code = 1122
	NonceReplayed           Code = 1123
	SessionKeyInvalid       Code = 1124
	RateLimitExceeded       Code = 1130
	ResourceNotFound        Code = 1200
	DuplicateResource       Code = 1201
	InvalidState            Code = 1202
	IdempotencyKeyInUse     Code = 1203
	SecondPersonRequired    Code = 1205
	KYCIncomplete           Code = 1300
	KYCLocked               Code = 1301
	UserNotActive           Code = 1302
	BadPath                 Code = 1401
	InsufficientFunds       Code = 1500
	LimitExceeded           Code = 1501
	AccountNotActive        Code = 1502
	CurrencyNotSupported    Code = 1503
	CardStateConflict       Code = 1600
	CardQuotaExceeded       Code = 1601
	CardTypeConflict        Code = 1602
	CardDataMismatch        Code = 1603
	ActivationLocked        Code = 1604
	PINNotSet               Code = 1605
	ReportStateConflict     Code = 1606
	ConversionStateConflict Code = 1607
	ThreeDSNotAvailable     Code = 1608
	ReferenceConflict       Code = 1700
	WebhookURLRefused       Code = 1800
	InternalError           Code = 5000
	ServiceUnavailable      Code = 5003
	RailUnavailable         Code = 5004
	OutcomeUnknown          Code = 5005
)

var table = map[Code]struct {
	status        int
	kind, message string
}{
	InvalidPayload:          {422, "INVALID_PAYLOAD", "The request payload is not valid."},
	MalformedJSON:           {400, "MALFORMED_JSON", "The body is not a JSON object."},
	UnsupportedMediaType:    {415, "UNSUPPORTED_MEDIA_TYPE", "The body must be application/json."},
	PayloadTooLarge:         {413, "PAYLOAD_TOO_LARGE", "The request is too large."},
	EndpointNotFound:        {404, "ENDPOINT_NOT_FOUND", "There is no such endpoint."},
	MethodNotAllowed:        {405, "METHOD_NOT_ALLOWED", "The endpoint does not take this method."},
	HTTPSRequired:           {403, "HTTPS_REQUIRED", "Only HTTPS is served."},
	BadRequest:              {400, "BAD_REQUEST", "The request cannot be carried out."},
	Unauthenticated:         {401, "UNAUTHENTICATED", "A valid access token is required."},
	TokenExpired:            {401, "TOKEN_EXPIRED", "The access token has expired."},
	InvalidCredentials:      {401, "INVALID_CREDENTIALS", "The client id or secret is wrong."},
	TokenInvalid:            {401, "TOKEN_INVALID", "The token is unknown, used or expired."},
	Forbidden:               {403, "FORBIDDEN", "The credential lacks a scope."},
	DeviceMismatch:          {403, "DEVICE_MISMATCH", "x-device-id is not the app of the credential."},
	AppSuspended:            {403, "APP_SUSPENDED", "The app is suspended."},
	MissingHeader:           {400, "MISSING_HEADER", "A required header is missing."},
	EncryptionRequired:      {400, "ENCRYPTION_REQUIRED", "The call must be encrypted, with x-session-nonce and x-auth-signature."},
	DecryptionFailed:        {400, "DECRYPTION_FAILED", "The body cannot be decrypted."},
	NonceReplayed:           {409, "NONCE_REPLAYED", "The nonce was used before."},
	SessionKeyInvalid:       {400, "SESSION_KEY_INVALID", "The session key cannot be unwrapped."},
	RateLimitExceeded:       {429, "RATE_LIMIT_EXCEEDED", "Too many requests; try again later."},
	ResourceNotFound:        {404, "RESOURCE_NOT_FOUND", "There is no such resource."},
	DuplicateResource:       {409, "DUPLICATE_RESOURCE", "The resource exists already."},
	InvalidState:            {409, "INVALID_STATE", "The present state does not allow this."},
	IdempotencyKeyInUse:     {409, "IDEMPOTENCY_KEY_IN_USE", "The Idempotency-Key was used with another request."},
	SecondPersonRequired:    {409, "SECOND_PERSON_REQUIRED", "Another credential must decide."},
	KYCIncomplete:           {409, "KYC_INCOMPLETE", "The user is not verified."},
	KYCLocked:               {409, "KYC_LOCKED", "The record cannot be changed any more."},
	UserNotActive:           {409, "USER_NOT_ACTIVE", "The user is not active."},
	BadPath:                 {400, "BAD_REQUEST", "The id in the path is not valid."},
	InsufficientFunds:       {422, "INSUFFICIENT_FUNDS", "The balance is too low."},
	LimitExceeded:           {422, "LIMIT_EXCEEDED", "A limit is exceeded."},
	AccountNotActive:        {409, "ACCOUNT_NOT_ACTIVE", "The account is not active."},
	CurrencyNotSupported:    {422, "CURRENCY_NOT_SUPPORTED", "The currency is not supported here."},
	CardStateConflict:       {409, "CARD_STATE_CONFLICT", "The status of the card does not allow this."},
	CardQuotaExceeded:       {409, "CARD_QUOTA_EXCEEDED", "There are too many cards."},
	CardTypeConflict:        {409, "CARD_TYPE_CONFLICT", "This is only for the other card type."},
	CardDataMismatch:        {422, "CARD_DATA_MISMATCH", "The card data does not match."},
	ActivationLocked:        {409, "ACTIVATION_LOCKED", "Activation is locked for an hour."},
	PINNotSet:               {409, "PIN_NOT_SET", "The PIN is not set."},
	ReportStateConflict:     {409, "REPORT_STATE_CONFLICT", "The report of the card does not allow this."},
	ConversionStateConflict: {409, "CONVERSION_STATE_CONFLICT", "The state of the conversion does not allow this."},
	ThreeDSNotAvailable:     {409, "THREE_DS_NOT_AVAILABLE", "3-D Secure is not available for this card."},
	ReferenceConflict:       {409, "REFERENCE_CONFLICT", "The reference was used before with other facts."},
	WebhookURLRefused:       {422, "WEBHOOK_URL_REFUSED", "The URL is refused."},
	InternalError:           {500, "INTERNAL_ERROR", "Something failed inside."},
	ServiceUnavailable:      {503, "SERVICE_UNAVAILABLE", "Nothing was done; try again later."},
	RailUnavailable:         {503, "RAIL_UNAVAILABLE", "A setting is missing."},
	OutcomeUnknown:          {503, "OUTCOME_UNKNOWN", "The request may have been carried out; repeat it with the same Idempotency-Key."},
}
