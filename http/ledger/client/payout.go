package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
	"time"
)

// Payee is the recipient of a payout. Banks need town and country for most payouts that leave the European Economic Area.
type Payee struct {
	Name    string `json:"name"`
	IBAN    string `json:"iban"` // empty if AccountNumber is set
	BIC     string `json:"bic,omitempty"`
	Town    string `json:"town,omitempty"`
	Country string `json:"country,omitempty"` // two capital letters
	// AccountNumber is a national number in place of IBAN. It needs BankCode or BIC.
	AccountNumber string `json:"accountNumber,omitempty"`
	BankCode      string `json:"bankCode,omitempty"`
	// Birth is a date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it.
	Birth string `json:"birth,omitempty"`
	// AccountType is checking (the default) or savings, and HolderType person (the default) or business. ACH needs them.
	AccountType string `json:"accountType,omitempty"`
	HolderType  string `json:"holderType,omitempty"`
	// Street includes the number of the building. Like Postcode and State, it needs Town and Country.
	Street   string `json:"street,omitempty"`
	Postcode string `json:"postcode,omitempty"`
	State    string `json:"state,omitempty"`
}

// Payer is the party on whose behalf a payout is made. The payee's bank gets the name. Birth and HolderType are as in Payee.
type Payer struct {
	Name       string `json:"name"`
	Birth      string `json:"birth,omitempty"`
	HolderType string `json:"holderType,omitempty"`
}

// NewPayout asks the bank to pay out money from the account Debit.
type NewPayout struct {
	Reference string `json:"reference"` // required, and permanently unique among the ledger's payouts
	Debit     string `json:"debit"`
	Amount    int64  `json:"amount"`
	Payee     Payee  `json:"payee"`
	Text      string `json:"text,omitempty"` // for the payee's statement
	Speed     Speed  `json:"speed,omitempty"`
	Payer     Payer  `json:"payer,omitzero"` // zero if you pay for yourself
	Fee       Fee    `json:"fee,omitzero"`
	Metadata  Pairs  `json:"metadata,omitzero"` // see PairsOf
	// BankAccount names the bank account that is to pay. If it is empty, the default for the currency pays.
	BankAccount string `json:"bankAccount,omitempty"`
}

// Fee is what the account of a payout pays to the account Credit, on top of the payout's amount. It is held with the payout,
// booked when the payout settles, and goes back if the payout is cancelled, fails or is returned. It needs the scope write.
type Fee struct {
	Credit string `json:"credit"`
	Amount int64  `json:"amount"`
}

// Speed is how fast a payout is paid.
type Speed string

// The speeds. Standard is empty, so that a payout shows the NewPayout that it was ordered with.
const (
	Standard Speed = ""
	Instant  Speed = "instant"  // for euros within SEPA
	SameDay  Speed = "same_day" // for dollars by ACH
)

// UnmarshalText implements encoding.TextUnmarshaler.
func (s *Speed) UnmarshalText(text []byte) error {
	*s = Speed(text)
	if *s == "standard" {
		*s = Standard
	}
	return nil
}

// Payout is a payout that was ordered. Its status is requested, approved, submitted, settled, cancelled, failed or returned.
type Payout struct {
	NewPayout
	ID                  string    `json:"id"`
	Currency            string    `json:"currency"`
	Status              string    `json:"status"`
	Reason              string    `json:"reason"` // why it failed or was returned; begins with the bank's code, if there is one
	HoldID              string    `json:"holdId"`
	TransactionID       string    `json:"transactionId"`       // the transaction that settled it
	ReturnTransactionID string    `json:"returnTransactionId"` // the transaction that credited it back
	CreatedAt           time.Time `json:"createdAt"`

	Attention  string    `json:"attention"`  // why it waits for a person: in_doubt, name_check, restored, left_out, or empty
	BankStatus string    `json:"bankStatus"` // the code in the bank's latest status report
	BankReason string    `json:"bankReason"`
	NameCheck  NameCheck `json:"nameCheck,omitzero"`

	TraceNumber string     `json:"traceNumber"` // in its NACHA file
	Correction  Correction `json:"correction,omitzero"`

	LeftOutReason          string `json:"leftOutReason,omitempty"` // why exports leave it out, while Attention is left_out
	FeeTransactionID       string `json:"feeTransactionId,omitempty"`
	FeeReturnTransactionID string `json:"feeReturnTransactionId,omitempty"`

	// BankAccount is the bank account from which the payout leaves. It is empty for main in an event of release 0.5 or earlier.
	// It hides the field of NewPayout, which stays empty, so that NewPayout still repeats the order.
	BankAccount string `json:"bankAccount,omitempty"`
}

// Correction is a notification of change from the payee's bank. An empty member stays as it is. Further
// payouts to the old details are refused with payee_corrected.
type Correction struct {
	Code          string `json:"code,omitempty"` // such as C01
	AccountNumber string `json:"accountNumber,omitempty"`
	BankCode      string `json:"bankCode,omitempty"`
	AccountType   string `json:"accountType,omitempty"`
}

// NameCheck is how the bank has compared the payee's name with that of the account. It is zero until then.
type NameCheck struct {
	Result string `json:"result"` // match, close_match, no_match, not_possible or unknown
	Name   string `json:"name"`   // that of the account, for a close match
}

// OrderPayout orders a payout, and holds its money until the bank has paid it. Repeating a reference
// returns the first payout. It needs the scope payout.
func (c *Client) OrderPayout(ctx context.Context, p NewPayout, options ...Option) (Payout, error) {
	return call[Payout](ctx, c, http.MethodPost, "/payouts", p, options)
}

// CancelPayout cancels a payout that is not yet in a batch, and releases its money. It needs the scope payout.
func (c *Client) CancelPayout(ctx context.Context, id string, options ...Option) (Payout, error) {
	return call[Payout](ctx, c, http.MethodPost, pathOf("/payouts", id, "/cancel"), nil, options)
}

// Payout returns a payout by its id.
func (c *Client) Payout(ctx context.Context, id string) (Payout, error) {
	return call[Payout](ctx, c, http.MethodGet, pathOf("/payouts", id, ""), nil, nil)
}

// Payouts lists payouts, oldest first. The query may name a status, an attention, a debit account, a reference or a
// bankAccount.
func (c *Client) Payouts(ctx context.Context, query url.Values) iter.Seq2[Payout, error] {
	return List[Payout](ctx, c, "/payouts", query)
}
