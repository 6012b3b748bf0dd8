package ledger

// errorDetails describes, for the OpenAPI document, the fields that only some error responses have.
type errorDetails struct {
	Reason            string   `json:"reason,omitzero" doc:"What is wrong with the field"`
	Cause             string   `json:"cause,omitzero" doc:"credit_recalled if funds are short because money is withheld for a recall, and exchange if upTo would lower a posting beside one in another currency"`
	Allowed           []string `json:"allowed,omitzero" doc:"The values or parameters that would be accepted"`
	Required          any      `json:"required,omitzero" either:"string integer" doc:"The scope that the key lacks, or the amount that is needed"`
	Granted           string   `json:"granted,omitzero" doc:"The scopes of the key, with spaces between them"`
	CurrentStatus     string   `json:"currentStatus,omitzero" doc:"The status that forbids the change"`
	Max               int64    `json:"max,omitzero" doc:"The limit that is reached"`
	Version           int64    `json:"version,omitzero" doc:"With upgrade_not_finalized"`
	RetryAfterSeconds int64    `json:"retryAfterSeconds,omitzero"`

	Balance       int64  `json:"balance,omitzero" doc:"With assertion_failed"`
	Remaining     int64  `json:"remaining,omitzero" doc:"With exceeds_hold and exceeds_original"`
	Decimals      int64  `json:"decimals,omitzero" doc:"With currency_exists"`
	ClosedThrough string `json:"closedThrough,omitzero" doc:"With period_closed"`
	ApprovalIDs   string `json:"approvalIds,omitzero" doc:"With approval_pending: the first 20 requests, with commas between them"`
	Today         string `json:"today,omitzero" doc:"With date_in_future"`
	HoldStatus    string `json:"holdStatus,omitzero" doc:"With hold_ended"`
	LineStatus    string `json:"lineStatus,omitzero" doc:"With line_ended"`
	LastEventID   string `json:"lastEventId,omitempty" doc:"The last event that the ledger has before the one that it lacks"`
	ReversedBy    string `json:"reversedBy,omitzero" doc:"With already_reversed"`
	TransactionID string `json:"transactionId,omitzero" doc:"The transaction with which the request conflicts"`
	HoldID        string `json:"holdId,omitzero" doc:"The hold with which the request conflicts"`
	PayoutID      string `json:"payoutId,omitzero" doc:"The payout with which the request conflicts"`
	BankAccount   string `json:"bankAccount,omitzero" doc:"The bank account that is retired, or at which the account has no virtual account number"`
}
