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
	ReplacementRequired     Code = 1107
	AlreadyReplaced         Code = 1108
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
	MethodNotAllowed:        {405, "METHOD_NOT_ALLOWED", "The endpoint does not accept this HTTP method."},
	HTTPSRequired:           {403, "HTTPS_REQUIRED", "This API accepts only HTTPS requests."},
	BadRequest:              {400, "BAD_REQUEST", "The request cannot be carried out."},
	Unauthenticated:         {401, "UNAUTHENTICATED", "A valid access token is required."},
	TokenExpired:            {401, "TOKEN_EXPIRED", "The access token has expired. Refresh it, or log in again."},
	InvalidCredentials:      {401, "INVALID_CREDENTIALS", "The client id or secret is wrong."},
	TokenInvalid:            {401, "TOKEN_INVALID", "The token is unknown, used or expired."},
	Forbidden:               {403, "FORBIDDEN", "The credential lacks the scope that this request needs."},
	DeviceMismatch:          {403, "DEVICE_MISMATCH", "The x-device-id header does not name the app that the credential belongs to."},
	AppSuspended:            {403, "APP_SUSPENDED", "The app is suspended. Contact the operator."},
	ReplacementRequired:     {403, "REPLACEMENT_REQUIRED", "The operator's staff may know this credential, so it can only replace itself. Send it to POST /as/api/v1/replace-credential."},
	AlreadyReplaced:         {401, "ALREADY_REPLACED", "This credential was already replaced. Unless you have the new one, ask the operator at once to end it and to issue another."},
	MissingHeader:           {400, "MISSING_HEADER", "A required header is missing."},
	EncryptionRequired:      {400, "ENCRYPTION_REQUIRED", "The request must be encrypted with a session key. Send the nonce in x-session-nonce, and the encrypted session key in x-auth-signature."},
	DecryptionFailed:        {400, "DECRYPTION_FAILED", "The request body cannot be decrypted. Check the session key and x-session-nonce."},
	NonceReplayed:           {409, "NONCE_REPLAYED", "This x-session-nonce was already used. Send a new random nonce with every request."},
	SessionKeyInvalid:       {400, "SESSION_KEY_INVALID", "The session key in x-auth-signature cannot be decrypted. Encrypt it with the server's current public key."},
	RateLimitExceeded:       {429, "RATE_LIMIT_EXCEEDED", "Too many requests; try again later."},
	ResourceNotFound:        {404, "RESOURCE_NOT_FOUND", "There is no such resource."},
	DuplicateResource:       {409, "DUPLICATE_RESOURCE", "The resource exists already."},
	InvalidState:            {409, "INVALID_STATE", "The resource's current state does not allow this request. Fetch the resource to see its state."},
	IdempotencyKeyInUse:     {409, "IDEMPOTENCY_KEY_IN_USE", "This Idempotency-Key was already used for a different request. Use a new key for a new request."},
	SecondPersonRequired:    {409, "SECOND_PERSON_REQUIRED", "The credential that made this request cannot also decide on it. Use another credential."},
	KYCIncomplete:           {409, "KYC_INCOMPLETE", "The user has not passed identity verification (KYC)."},
	KYCLocked:               {409, "KYC_LOCKED", "The user's identity (KYC) data is locked and can no longer be changed."},
	UserNotActive:           {409, "USER_NOT_ACTIVE", "The user is not active."},
	BadPath:                 {400, "BAD_REQUEST", "The id in the path is not valid."},
	InsufficientFunds:       {422, "INSUFFICIENT_FUNDS", "The balance is too low."},
	LimitExceeded:           {422, "LIMIT_EXCEEDED", "The request would exceed a limit."},
	AccountNotActive:        {409, "ACCOUNT_NOT_ACTIVE", "The account is not active."},
	CurrencyNotSupported:    {422, "CURRENCY_NOT_SUPPORTED", "The currency is not supported here."},
	CardStateConflict:       {409, "CARD_STATE_CONFLICT", "The card's current status does not allow this request."},
	CardQuotaExceeded:       {409, "CARD_QUOTA_EXCEEDED", "The maximum number of cards has been reached."},
	CardTypeConflict:        {409, "CARD_TYPE_CONFLICT", "This request is not available for this card's type (virtual or physical)."},
	CardDataMismatch:        {422, "CARD_DATA_MISMATCH", "The card details in the request do not match the card."},
	ActivationLocked:        {409, "ACTIVATION_LOCKED", "Card activation is locked for an hour after too many wrong attempts."},
	PINNotSet:               {409, "PIN_NOT_SET", "The card has no PIN yet. Set the PIN first."},
	ReportStateConflict:     {409, "REPORT_STATE_CONFLICT", "The status of the card's report (such as lost or stolen) does not allow this request."},
	ConversionStateConflict: {409, "CONVERSION_STATE_CONFLICT", "The status of the card's conversion from virtual to physical does not allow this request."},
	ThreeDSNotAvailable:     {409, "THREE_DS_NOT_AVAILABLE", "3-D Secure is not available for this card."},
	ReferenceConflict:       {409, "REFERENCE_CONFLICT", "This reference was already used for a request with different details."},
	WebhookURLRefused:       {422, "WEBHOOK_URL_REFUSED", "The webhook URL is not allowed."},
	InternalError:           {500, "INTERNAL_ERROR", "An internal error occurred. If it happens again, contact the operator."},
	ServiceUnavailable:      {503, "SERVICE_UNAVAILABLE", "The service is unavailable, and the request was not carried out. Try again later."},
	RailUnavailable:         {503, "RAIL_UNAVAILABLE", "This feature is not fully configured. Ask the operator to check the setting named in errors."},
	OutcomeUnknown:          {503, "OUTCOME_UNKNOWN", "The request may have been carried out; repeat it with the same Idempotency-Key."},
}
