package qpaynet

import "coffer/http/api"

// groups sorts codes for people who read the OpenAPI document.
var groups = map[string][]string{
	"validation": {api.CodeValidation, api.CodeUnknownField, api.CodeInvalidCursor, "unsupported_currency", "metadata_too_large", "name_required_max_80",
		"no_fields_to_update", "full_name_required", "iin_must_be_12_digits", "reason_required", codeMethod, codeDestination, "notifyUrl_must_be_http_or_https", api.CodePayloadTooLarge, api.CodeMediaType},
	"auth": {api.CodeAuthRequired, api.CodeForbidden, "kyc_required", "stub_deposit_disabled", "api_key_required", "invalid_api_key", "scope_missing",
		"signature_required", "signature_timestamp_drift", "signature_mismatch", "payer_not_authorized"},
	"money": {"insufficient_balance", "currency_mismatch", "transfer_amount_exceeds_max", "payout_exceeds_max", "rail_unavailable", "daily_deposit_cap_exceeded",
		"cannot_transfer_to_same_wallet", "recipient_not_found", "recipient_has_no_wallet", "from_wallet_not_found", "to_wallet_not_found",
		"cannot_charge_own_wallet", "charge_amount_exceeds_max", "customer_wallet_not_found", "refund_exceeds_original", "request_amount_exceeds_max"},
	"idempotency": {api.CodeKeyReused, "payment_ref_conflict"},
	"lifecycle": {"wallet_not_found", "wallet_inactive", "from_wallet_inactive", "to_wallet_inactive", "wallet_exists", "already_closed",
		"wallet_frozen", "balance_must_be_zero", "pending_payouts_must_complete", "tx_not_found", "tx_already_refunded",
		"too_many_subscriptions", "not_found_or_already_revoked", "delivery_not_found", "not_found_or_already_read", "checkout_not_found", "already_paid", "already_expired",
		"customer_wallet_inactive", "request_not_found", "request_paid", "request_expired", "request_cancelled", "cannot_pay_own_request"},
	"rate": {api.CodeRateLimit},
}

// ErrorCodes explains the area's codes, by group and wire code.
func ErrorCodes(area api.Area) map[string]map[string]string {
	explained := map[string]map[string]string{}
	for group, members := range groups {
		explained[group] = map[string]string{}
		for _, code := range members {
			answer := area.Codes.Answer(&api.Problem{Code: code})
			explained[group][answer.Code] = answer.Message
		}
	}
	return explained
}
