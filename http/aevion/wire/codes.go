package wire

import (
	"net/http"

	"coffer/http/api"
)

// Codes are the answers that all areas of the surface share.
var Codes = api.Codes{
	api.CodeKeyReused: {Status: http.StatusConflict, Code: "idempotency_key_body_mismatch",
		Message: "The Idempotency-Key was used with another request."},
	api.CodeAuthRequired: {Status: http.StatusUnauthorized, Code: "auth_required", Message: "Sign in: a valid token is required."},
	"invalid_email":      {Status: http.StatusBadRequest, Message: "The e-mail address is not valid."},
	ErrPrivate.Code: {Status: http.StatusForbidden,
		Message: "This ledger is private: only the parties to a payment and staff who see money may read this."},

	// What whoever spends money may be answered.
	"wallet_not_found":            {Status: http.StatusNotFound, Message: "There is no such wallet."},
	"wallet_inactive":             {Status: http.StatusBadRequest, Message: "The wallet is frozen or closed."},
	"recipient_has_no_wallet":     {Status: http.StatusUnprocessableEntity, Message: "The recipient has no wallet in this currency."},
	"insufficient_balance":        {Status: http.StatusBadRequest, Message: "The wallet does not hold the amount and its fee."},
	"currency_mismatch":           {Status: http.StatusUnprocessableEntity, Message: "The currencies do not match."},
	"kyc_required":                {Status: http.StatusForbidden, Message: "This month's outgoing sum needs a completed KYC."},
	"transfer_amount_exceeds_max": {Status: http.StatusBadRequest, Message: "The amount is above your limit."},
	"payment_ref_conflict":        {Status: http.StatusConflict, Message: "The reference was used for another payment."},
	"unsupported_currency":        {Status: http.StatusBadRequest, Message: "Wallets of this currency are not offered."},
	"approval_stale":              {Status: http.StatusConflict, Message: "The facts have changed since this was asked for. Reject it, and ask anew."},
	"requester_not_permitted":     {Status: http.StatusForbidden, Message: "The person who has asked for this is suspended, or has lost the role or the second factor for it. It can only be rejected."},
	"second_person_required":      {Status: http.StatusForbidden, Message: "Somebody else has to decide this."},

	// What acts of QGood may be answered, also where a second person approves them.
	"campaign_not_found":        {Status: http.StatusNotFound, Message: "There is no such campaign."},
	"treasury_insufficient":     {Status: http.StatusConflict, Message: "The campaign does not hold so much any more."},
	"donation_not_found":        {Status: http.StatusNotFound, Message: "There is no such donation."},
	"donation_already_refunded": {Status: http.StatusConflict, Message: "The donation went back already."},
}
