package wire

import (
	"net/http"

	"coffer/http/api"
)

// Codes are the answers that all areas of the surface share.
var Codes = api.Codes{
	api.CodeKeyReused: {Status: http.StatusConflict, Code: "idempotency_key_body_mismatch",
		Message: "This Idempotency-Key was already used for a different request. Use a new key for a new request."},
	api.CodeAuthRequired: {Status: http.StatusUnauthorized, Code: "auth_required", Message: "The access token is missing or no longer valid. Sign in to get a new one."},
	"invalid_email":      {Status: http.StatusBadRequest, Message: "The e-mail address is not valid."},
	ErrPrivate.Code: {Status: http.StatusForbidden,
		Message: "This ledger is private. Only the parties to a payment and staff with access to financial data can read this."},

	// What whoever spends money may be answered.
	"wallet_not_found":            {Status: http.StatusNotFound, Message: "There is no such wallet."},
	"wallet_inactive":             {Status: http.StatusBadRequest, Message: "The wallet is frozen or closed."},
	"recipient_has_no_wallet":     {Status: http.StatusUnprocessableEntity, Message: "The recipient has no wallet in this currency."},
	"insufficient_balance":        {Status: http.StatusBadRequest, Message: "The wallet's balance does not cover the amount and its fee."},
	"currency_mismatch":           {Status: http.StatusUnprocessableEntity, Message: "The currencies do not match. The amount and every wallet in a payment must have the same currency."},
	"kyc_required":                {Status: http.StatusForbidden, Message: "This payment would exceed the monthly limit for unverified customers. Complete identity verification (KYC) first."},
	"transfer_amount_exceeds_max": {Status: http.StatusBadRequest, Message: "The amount is above your limit for a single transfer."},
	"payment_ref_conflict":        {Status: http.StatusConflict, Message: "This reference was already used for a different payment. Use a new reference for a new payment."},
	"unsupported_currency":        {Status: http.StatusBadRequest, Message: "This currency is not supported for wallets."},
	"approval_stale":              {Status: http.StatusConflict, Message: "The data behind this approval request has changed since the request was made. Reject it and make a new request."},
	"requester_not_permitted":     {Status: http.StatusForbidden, Message: "This request can only be rejected, because the person who made it is suspended or has lost the required role or second factor."},
	"second_person_required":      {Status: http.StatusForbidden, Message: "Another administrator must decide this, because you requested it or it concerns you."},

	// What acts of QGood may be answered, also where a second person approves them.
	"campaign_not_found":        {Status: http.StatusNotFound, Message: "There is no such campaign."},
	"treasury_insufficient":     {Status: http.StatusConflict, Message: "The campaign's remaining balance is too low for this amount."},
	"donation_not_found":        {Status: http.StatusNotFound, Message: "There is no such donation."},
	"donation_already_refunded": {Status: http.StatusConflict, Message: "The donation was already refunded."},
}
