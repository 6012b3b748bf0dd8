package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
	"time"
)

// NewParty describes the person or company behind some accounts. Its type is person, company or any.
type NewParty struct {
	Type        string   `json:"type"`
	Name        string   `json:"name"`
	Birth       string   `json:"birth,omitempty"`       // a date, a year or a range of years
	Identifiers []string `json:"identifiers,omitempty"` // numbers of documents, BICs and crypto addresses
	Accounts    []string `json:"accounts,omitempty"`
}

// NewScreening asks for the check of a payee or a payer. Its first four fields are the same as in NewParty.
type NewScreening struct {
	Type        string   `json:"type"`
	Name        string   `json:"name"`
	Birth       string   `json:"birth,omitempty"`
	Identifiers []string `json:"identifiers,omitempty"`
	Account     string   `json:"account,omitempty"`   // their account number or crypto address
	Text        string   `json:"text,omitempty"`      // the text of the payment
	Reference   string   `json:"reference,omitempty"` // permanently unique among the ledger's screenings
}

// Standing is the screening status of a party or a screening. Its status is clear, review, blocked or rejected.
type Standing struct {
	ID     string `json:"id"`
	Status string `json:"status"`
	Set    uint64 `json:"set"` // identifies the versions of all lists at the last check; 0 while a check is due
}

// Party is a stored party with its screening status.
type Party struct {
	Standing
	NewParty
	CaseID string `json:"caseId"` // the id of its latest case
}

// Screening is a stored screening with its status.
type Screening struct {
	Standing
	NewScreening
	CaseID string `json:"caseId"` // the id of its latest case
}

// Case holds hits for staff to decide on. Its status is open, cleared, blocked, rejected, released or reported.
type Case struct {
	ID       string    `json:"id"`
	Kind     string    `json:"kind"`    // party, screening, payout, credit or alert
	Subject  string    `json:"subject"` // the id of a screening, a payout or a credit's line
	Party    string    `json:"party"`   // the id of the party, if Kind is party
	Status   string    `json:"status"`
	Set      uint64    `json:"set"`
	OpenedAt time.Time `json:"openedAt"`
	Hits     []Hit     `json:"hits"`
}

// Hit is an entry of a list that may match the screened name.
type Hit struct {
	List  string   `json:"list"`
	Entry string   `json:"entry"`
	Name  string   `json:"name"`
	Score int      `json:"score"` // up to 100
	Why   []string `json:"why"`
}

// PutParty creates or replaces a party, and has it screened. All calls for parties, screenings and cases need the scope screening.
func (c *Client) PutParty(ctx context.Context, id string, p NewParty, options ...Option) (Standing, error) {
	return call[Standing](ctx, c, http.MethodPut, pathOf("/parties", id, ""), p, options)
}

// Party returns a party by the id that PutParty has given it.
func (c *Client) Party(ctx context.Context, id string) (Party, error) {
	return call[Party](ctx, c, http.MethodGet, pathOf("/parties", id, ""), nil, nil)
}

// Screen checks a payee or a payer. Repeating a reference returns the first screening, which is
// checked again if the lists have changed.
func (c *Client) Screen(ctx context.Context, s NewScreening, options ...Option) (Standing, error) {
	return call[Standing](ctx, c, http.MethodPost, "/screenings", s, options)
}

// Screening returns a screening by its id.
func (c *Client) Screening(ctx context.Context, id string) (Screening, error) {
	return call[Screening](ctx, c, http.MethodGet, pathOf("/screenings", id, ""), nil, nil)
}

// Case returns a case by its id.
func (c *Client) Case(ctx context.Context, id string) (Case, error) {
	return call[Case](ctx, c, http.MethodGet, pathOf("/cases", id, ""), nil, nil)
}

// Cases lists the cases of the ledger, newest first.
func (c *Client) Cases(ctx context.Context, query url.Values) iter.Seq2[Case, error] {
	return List[Case](ctx, c, "/cases", query)
}
