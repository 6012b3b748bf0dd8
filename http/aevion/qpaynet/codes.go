package qpaynet

import (
	"net/http"

	"coffer/fsm/payment"
	"coffer/http/api"
)

const (
	refused    = http.StatusBadRequest // what a state or limit does not allow
	forbidden  = http.StatusForbidden
	missing    = http.StatusNotFound
	conflict   = http.StatusConflict
	unsuitable = http.StatusUnprocessableEntity
)

// codes is the wire form of every refusal of this area (contract, envelopes).
var codes = api.Codes{
	"from_wallet_not_found":          {Status: missing, Message: "fromWalletId is not one of your wallets."},
	"from_wallet_inactive":           {Status: refused, Message: "The sending wallet is frozen or closed."},
	"to_wallet_not_found":            {Status: missing, Message: "The receiving wallet does not exist. Check toWalletId."},
	"to_wallet_inactive":             {Status: refused, Message: "The receiving wallet is frozen or closed."},
	"recipient_not_found":            {Status: missing, Message: "No user has verified this e-mail address, so it cannot receive money. Check toEmail."},
	"cannot_transfer_to_same_wallet": {Status: refused, Message: "The sending and the receiving wallet must be different."},
	"daily_deposit_cap_exceeded":     {Status: refused, Message: "This deposit would exceed your deposit limit for 24 hours. Deposit less, or try again later."},
	"rail_unavailable":               {Status: unsuitable, Message: "This payment method is not configured on this installation. Use another method, or ask the operator."},
	"stub_deposit_disabled":          {Status: forbidden, Message: "Test deposits without a payment provider are disabled. Use POST /api/qpaynet/deposit/checkout."},
	"amount_overflow":                {Status: refused, Message: "The amount would take the account above the largest possible balance."},
	"wallet_exists":                  {Status: conflict, Message: "You already have a primary wallet in this currency. To open another wallet, send a name for it."},
	"already_closed":                 {Status: refused, Message: "The wallet is closed already."},
	"wallet_frozen":                  {Status: refused, Code: "wallet_frozen_contact_support", Message: "A wallet of yours is frozen; contact support."},
	"balance_must_be_zero":           {Status: refused, Message: "The wallet's balance must be zero before you can close it."},
	"wallet_not_found_or_not_active": {Status: missing, Message: "The wallet does not exist or is not active."},
	"wallet_not_found_or_not_frozen": {Status: missing, Message: "The wallet does not exist or is not frozen."},
	api.CodeForbidden:                {Status: forbidden, Code: "not_admin", Message: "Only a QPayNet administrator can do this."},
	"not_found_or_not_pending":       {Status: missing, Message: "Nothing with this id is pending. It does not exist, or its status has changed."},
	"invalid_state_transition":       {Status: refused, Message: "The object's current status does not allow this action. Fetch the object again to see its status."},
	"approval_not_found":             {Status: missing, Message: "The approval request does not exist, or your role cannot decide on it."},
	"payout_not_found":               {Status: missing, Code: api.CodeNotFound, Message: "There is no such payout."},
	"payee_corrected":                {Status: http.StatusConflict, Message: "The payee's bank has reported that these account details have changed. Ask the payee for the new details."},
	"payout_exceeds_max":             {Status: refused, Message: "The amount is above your limit for a single payout."},
	"pending_payouts_must_complete":  {Status: refused, Message: "The wallet has pending payouts. Try again when they have completed."},
	"wallet_closed":                  {Status: refused, Message: "The wallet has been closed in the meantime."},
	codeMethod:                       {Status: refused, Message: "method must be card, bank_transfer or kaspi."},
	codeDestination:                  {Status: refused, Message: "destination must have 4 to 200 characters."},
	"iin_already_verified":           {Status: conflict, Message: "Another account is already verified with this IIN (individual identification number)."},
	"api_key_required":               {Status: http.StatusUnauthorized, Message: "Send a merchant API key in the X-API-Key header."},
	"invalid_api_key":                {Status: forbidden, Code: "invalid_or_revoked_key", Message: "The API key is not valid or has been revoked."},
	"scope_missing":                  {Status: forbidden, Message: "The API key lacks the scope that this request needs. Use a key with that scope."},
	"too_many_api_keys":              {Status: refused, Message: "You have reached the maximum number of API keys. Revoke one first."},
	"api_key_not_found":              {Status: missing, Code: "key_not_found_or_revoked", Message: "You have no API key with this id, or it is already revoked."},
	"signature_required":             {Status: http.StatusUnauthorized, Message: "This API key requires signed requests. Send the X-Aevion-Timestamp and X-Aevion-Signature headers."},
	"signature_timestamp_drift":      {Status: http.StatusUnauthorized, Message: "X-Aevion-Timestamp is more than 300 seconds from the server's time. Check your clock and sign the request again."},
	"signature_mismatch":             {Status: http.StatusUnauthorized, Message: "X-Aevion-Signature is wrong. Compute the HMAC-SHA-256 of the timestamp, a dot and the raw body, with the API key as the secret."},
	"cannot_charge_own_wallet":       {Status: refused, Message: "You cannot charge your own wallet."},
	"charge_amount_exceeds_max":      {Status: refused, Message: "The amount is above the customer's limit for a single charge."},
	"customer_wallet_not_found":      {Status: missing, Message: "The customer's wallet does not exist. Check customerWalletId."},
	"customer_wallet_inactive":       {Status: refused, Message: "The customer's wallet is frozen or closed."},
	"payer_not_authorized":           {Status: forbidden, Message: "The customer has not authorized this charge. Ask the customer to allow your charges, or to raise your monthly limit."},
	"user_not_found":                 {Status: missing, Message: "There is no such user."},
	"tx_type_not_refundable":         {Status: refused, Message: "Transactions of this type cannot be refunded."},
	"refund_exceeds_original":        {Status: refused, Message: "The refund is larger than the part of the payment that has not been refunded yet."},
	"items_required":                 {Status: refused, Message: "items must list at least one transaction to refund."},
	"too_many_items":                 {Status: refused, Message: "One request can refund at most 50 transactions. Split the list."},
	"request_amount_exceeds_max":     {Status: refused, Message: "The amount is above your limit for a single payment request."},
	"request_not_found":              {Status: missing, Message: "There is no such payment request."},
	"request_paid":                   {Status: refused, Message: "The payment request is already paid."},
	"request_expired":                {Status: refused, Message: "The payment request has expired. Ask the payee for a new one."},
	"request_cancelled":              {Status: refused, Message: "The payment request was cancelled."},
	"cannot_pay_own_request":         {Status: refused, Message: "You cannot pay your own payment request."},
	"tx_already_refunded":            {Status: conflict, Message: "The transaction was refunded already."},
	"tx_not_found":                   {Status: missing, Message: "There is no such transaction."},
	"not_found_or_already_revoked":   {Status: missing, Message: "The webhook subscription does not exist or is already revoked."},
	codeStreams:                      {Status: http.StatusTooManyRequests, Message: "You have reached the maximum number of open event streams. Close one first."},
	"not_found_or_already_read":      {Status: missing, Message: "The notification does not exist or is already marked as read."},
	"too_many_subscriptions":         {Status: refused, Message: "You have reached the maximum number of webhook subscriptions. Delete one first."},
	"delivery_not_found":             {Status: missing, Message: "There is no such webhook delivery."},
	"refund_unanswered":              {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "This event reports a failed refund, but the payment provider's response to that refund is not recorded yet. Send this event again later."},
	"ledger_not_founded":             {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "The ledger is not initialized yet. Try again later."},

	"checkout_not_found":                 {Status: missing, Message: "There is no such checkout."},
	"line_waits_for_screening":           {Status: http.StatusConflict, Message: "Sanctions screening has not cleared the statement line yet. Try again when it has."},
	payment.ErrRecallOpen.Code:           {Message: payment.RecallAdvice},
	"unmatched_not_found":                {Status: missing, Message: "There is no unmatched line with this id. It may already be resolved."},
	"unclaimed_not_found":                {Status: missing, Message: "The wallet has no unclaimed money: it is empty, or its owner can still use it."},
	payment.ErrUnclaimedHeld.Code:        {Status: http.StatusConflict, Message: "This payout is blocked because a backup was restored, and the bank may already have paid the money. Check the bank's statements."},
	"already_paid":                       {Status: refused, Message: "The checkout is paid already."},
	"already_expired":                    {Status: refused, Message: "The checkout has expired."},
	codeRejected:                         {Status: unsuitable, Message: "The payment provider rejected this payment."},
	"stripe_configured_use_real_webhook": {Status: refused, Message: "Payments cannot be confirmed by hand while Stripe is configured. Stripe's webhook confirms them."},
	codeNoSecret:                         {Status: http.StatusServiceUnavailable, Message: "Stripe events cannot be accepted until the operator sets both STRIPE_SECRET_KEY and QPAYNET_STRIPE_WEBHOOK_SECRET."},
	codeUnsigned:                         {Status: refused, Message: "The header Stripe-Signature is missing."},
	codeSignature:                        {Status: refused, Message: "The Stripe-Signature header is wrong or too old. Check QPAYNET_STRIPE_WEBHOOK_SECRET and the server's clock."},

	"metadata_too_large":              {Status: refused, Message: "metadata is larger than 4096 bytes."},
	"name_required_max_80":            {Status: refused, Message: "name must have 1 to 80 characters."},
	"no_fields_to_update":             {Status: refused, Message: "The request has no field to update. Send at least one."},
	"full_name_required":              {Status: refused, Message: "fullName must have 5 to 200 characters."},
	"iin_must_be_12_digits":           {Status: refused, Message: "iin must be 12 digits."},
	"reason_required":                 {Status: refused, Message: "reason must have 1 to 500 characters."},
	"notifyUrl_must_be_http_or_https": {Status: refused, Message: "notifyUrl must be an http or https URL."},
}
