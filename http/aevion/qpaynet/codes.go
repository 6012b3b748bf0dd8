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
	"from_wallet_not_found":          {Status: missing, Message: "You have no such wallet to send from."},
	"from_wallet_inactive":           {Status: refused, Message: "The sending wallet is frozen or closed."},
	"to_wallet_not_found":            {Status: missing, Message: "There is no such wallet to send to."},
	"to_wallet_inactive":             {Status: refused, Message: "The receiving wallet is frozen or closed."},
	"recipient_not_found":            {Status: missing, Message: "Nobody has verified this e-mail."},
	"cannot_transfer_to_same_wallet": {Status: refused, Message: "Both wallets are the same."},
	"daily_deposit_cap_exceeded":     {Status: refused, Message: "The deposits of the last 24 hours are at your limit."},
	"rail_unavailable":               {Status: unsuitable, Message: "This way of payment is not set up here."},
	"stub_deposit_disabled":          {Status: forbidden, Message: "Deposits without a payment provider are switched off."},
	"amount_overflow":                {Status: refused, Message: "The account cannot hold such a sum."},
	"wallet_exists":                  {Status: conflict, Message: "You have a primary wallet in this currency; give a name for another one."},
	"already_closed":                 {Status: refused, Message: "The wallet is closed already."},
	"wallet_frozen":                  {Status: refused, Code: "wallet_frozen_contact_support", Message: "A wallet of yours is frozen; contact support."},
	"balance_must_be_zero":           {Status: refused, Message: "The wallet is not empty."},
	"wallet_not_found_or_not_active": {Status: missing, Message: "There is no such active wallet."},
	"wallet_not_found_or_not_frozen": {Status: missing, Message: "There is no such frozen wallet."},
	api.CodeForbidden:                {Status: forbidden, Code: "not_admin", Message: "This needs an administrator of QPayNet."},
	"not_found_or_not_pending":       {Status: missing, Message: "There is nothing pending under this id."},
	"invalid_state_transition":       {Status: refused, Message: "This is not possible in the present state."},
	"approval_not_found":             {Status: missing, Message: "There is no such approval that you may decide."},
	"payout_not_found":               {Status: missing, Code: api.CodeNotFound, Message: "There is no such payout."},
	"payee_corrected":                {Status: http.StatusConflict, Message: "The payee's bank has corrected these details. Ask the payee for the new ones."},
	"payout_exceeds_max":             {Status: refused, Message: "The amount is above your limit."},
	"pending_payouts_must_complete":  {Status: refused, Message: "Money of the wallet is still on its way out."},
	"wallet_closed":                  {Status: refused, Message: "The wallet has been closed since."},
	codeMethod:                       {Status: refused, Message: "method must be card, bank_transfer or kaspi."},
	codeDestination:                  {Status: refused, Message: "destination must have 4 to 200 characters."},
	"iin_already_verified":           {Status: conflict, Message: "This person is verified on another account."},
	"api_key_required":               {Status: http.StatusUnauthorized, Message: "Send the key of a merchant as X-API-Key."},
	"invalid_api_key":                {Status: forbidden, Code: "invalid_or_revoked_key", Message: "The key is not valid, or has been revoked."},
	"scope_missing":                  {Status: forbidden, Message: "The key was not made for this."},
	"too_many_api_keys":              {Status: refused, Message: "You have as many keys as anybody may; revoke one first."},
	"api_key_not_found":              {Status: missing, Code: "key_not_found_or_revoked", Message: "You have no such key in force."},
	"signature_required":             {Status: http.StatusUnauthorized, Message: "Requests with this key are signed: X-Aevion-Timestamp and X-Aevion-Signature."},
	"signature_timestamp_drift":      {Status: http.StatusUnauthorized, Message: "The signature is not of now."},
	"signature_mismatch":             {Status: http.StatusUnauthorized, Message: "The signature does not fit the key, the time and the body."},
	"cannot_charge_own_wallet":       {Status: refused, Message: "The wallet is your own."},
	"charge_amount_exceeds_max":      {Status: refused, Message: "The amount is above the customer's limit."},
	"customer_wallet_not_found":      {Status: missing, Message: "There is no such wallet to charge."},
	"customer_wallet_inactive":       {Status: refused, Message: "The customer's wallet is frozen or closed."},
	"payer_not_authorized":           {Status: forbidden, Message: "The customer does not let you charge this."},
	"user_not_found":                 {Status: missing, Message: "There is no such user."},
	"tx_type_not_refundable":         {Status: refused, Message: "Transactions of this type are not refunded."},
	"refund_exceeds_original":        {Status: refused, Message: "This is more than is left to refund."},
	"items_required":                 {Status: refused, Message: "Name the transactions to refund."},
	"too_many_items":                 {Status: refused, Message: "One call refunds at most 50 transactions."},
	"request_amount_exceeds_max":     {Status: refused, Message: "The amount is above your limit."},
	"request_not_found":              {Status: missing, Message: "There is no such payment request."},
	"request_paid":                   {Status: refused, Message: "The request is paid already."},
	"request_expired":                {Status: refused, Message: "The request has expired."},
	"request_cancelled":              {Status: refused, Message: "The request was cancelled."},
	"cannot_pay_own_request":         {Status: refused, Message: "The request is your own."},
	"tx_already_refunded":            {Status: conflict, Message: "The transaction was refunded already."},
	"tx_not_found":                   {Status: missing, Message: "There is no such transaction."},
	"not_found_or_already_revoked":   {Status: missing, Message: "There is no such subscription, or it has ended."},
	codeStreams:                      {Status: http.StatusTooManyRequests, Message: "You have as many event streams as there may be."},
	"not_found_or_already_read":      {Status: missing, Message: "There is no such unread notification."},
	"too_many_subscriptions":         {Status: refused, Message: "You have as many subscriptions as there may be."},
	"delivery_not_found":             {Status: missing, Message: "There is no such delivery."},
	"refund_unanswered":              {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "The refund is not on record yet: tell again."},
	"ledger_not_founded":             {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "The ledger is not founded yet."},

	"checkout_not_found":                 {Status: missing, Message: "There is no such checkout."},
	"line_waits_for_screening":           {Status: http.StatusConflict, Message: "The line waits for screening. Only the decision on its case lets it go on."},
	payment.ErrRecallOpen.Code:           {Message: payment.RecallAdvice},
	"unmatched_not_found":                {Status: missing, Message: "No such money waits for a person."},
	"unclaimed_not_found":                {Status: missing, Message: "That wallet is empty, or its owner can still use it."},
	payment.ErrUnclaimedHeld.Code:        {Status: http.StatusConflict, Message: "A backup was restored, and the bank may have paid this money already."},
	"already_paid":                       {Status: refused, Message: "The checkout is paid already."},
	"already_expired":                    {Status: refused, Message: "The checkout has expired."},
	codeRejected:                         {Status: unsuitable, Message: "The provider does not take this payment."},
	"stripe_configured_use_real_webhook": {Status: refused, Message: "Stripe is configured: its events confirm payments."},
	codeNoSecret:                         {Status: http.StatusServiceUnavailable, Message: "STRIPE_SECRET_KEY or QPAYNET_STRIPE_WEBHOOK_SECRET is not set."},
	codeUnsigned:                         {Status: refused, Message: "The header Stripe-Signature is missing."},
	codeSignature:                        {Status: refused, Message: "The signature does not hold, or is too old."},

	"metadata_too_large":              {Status: refused, Message: "metadata is larger than 4096 bytes."},
	"name_required_max_80":            {Status: refused, Message: "name must have 1 to 80 characters."},
	"no_fields_to_update":             {Status: refused, Message: "Nothing to change was given."},
	"full_name_required":              {Status: refused, Message: "fullName must have 5 to 200 characters."},
	"iin_must_be_12_digits":           {Status: refused, Message: "iin must be 12 digits."},
	"reason_required":                 {Status: refused, Message: "reason must have 1 to 500 characters."},
	"notifyUrl_must_be_http_or_https": {Status: refused, Message: "notifyUrl must be an http or https URL."},
}
