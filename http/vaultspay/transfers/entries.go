package transfers

import (
	"time"

	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) entryRoutes() []api.Route {
	overtaken := wire.Words{wallet.ErrRefConflict: wire.InvalidState, ledger.ErrTooLarge: wire.InvalidState}
	return []api.Route{
		api.Post("/bank-entries", a.reportEntry, api.Spec{
			Summary: "Report what the bank says", Scope: wire.Treasury, Rejections: transfer.ReportEntry.Rejects,
			Description: "It counts once a second credential approves it, or an imported statement says the same. " +
				"In production, any credential's approval only asks the operator's staff, and gets the code 1205 with the id of that request. " +
				"Give the entry the reference that the bank's statement will have. Otherwise its line stays unmatched as maybe_repeat, and staff must dismiss it. " +
				"A credit is refused if a statement line of the last seven days has credited the same amount to that customer or partner. " +
				"A pending entry becomes stale when its line arrives under another reference. Its approval then gets the code 1202, and it can only be rejected.",
			IsRepeat: api.RepeatIf(repeatsEntry),
		}),
		wire.Saying(overtaken, api.Post("/bank-entries/{id}/decision", a.decideEntry, api.Spec{
			Summary: "Decide the bank entry of another credential", Scope: wire.Treasury, Rejections: transfer.DecideEntry.Rejects,
		})),
		api.Get("/bank-entries", a.listEntries, api.Spec{Summary: "List bank entries and imported lines of statements", Scope: wire.Treasury}),
	}
}

type entryRequest struct {
	Type        string             `json:"type" validate:"required,oneof=CREDIT CREDIT_REVERSED TRANSFER_SETTLED TRANSFER_RETURNED"`
	Account     wire.ID            `json:"accountId,omitempty" doc:"For CREDIT"`
	Transaction wire.TransactionID `json:"transactionId,omitempty" validate:"max=120" doc:"For all other types"`
	Amount      api.Integer        `json:"amount" validate:"required,min=1"`
	Currency    string             `json:"currencyCode" validate:"required,len=3"`
	Reference   string             `json:"bankReference" mod:"trim" validate:"required,max=120" doc:"As the statement has it, so that its line counts once"`
	ValueDate   wire.Time          `json:"valueDate,omitempty"`
	Narration   string             `json:"narration,omitempty" validate:"max=120"`
}

// Check wants what the type names.
func (in *entryRequest) Check() *api.Violation {
	switch credit := transfer.Type(in.Type) == transfer.Credit; {
	case credit && in.Account == 0:
		return &api.Violation{Field: "accountId", Reason: "is required for CREDIT"}
	case credit != (in.Transaction == ""):
		return &api.Violation{Field: "transactionId", Reason: "must be left out for CREDIT, and is required for all other types"}
	}
	return nil
}

type bankEntry struct {
	ID          uint64    `json:"id"`
	Type        string    `json:"type" validate:"oneof=CREDIT CREDIT_REVERSED TRANSFER_SETTLED TRANSFER_RETURNED"`
	Account     uint64    `json:"accountId"`
	Transaction *string   `json:"transactionId" doc:"Of a CREDIT its deposit, once there is one"`
	Amount      int64     `json:"amount"`
	Currency    string    `json:"currencyCode"`
	Reference   string    `json:"bankReference"`
	ValueDate   *string   `json:"valueDate" doc:"A date, unless it has a time of day"`
	Narration   *string   `json:"narration"`
	Status      string    `json:"status" validate:"oneof=PENDING APPROVED REJECTED"`
	RequestedBy *uint64   `json:"requestedBy" doc:"The id of a credential; null for a statement"`
	DecidedBy   *uint64   `json:"decidedBy" doc:"Likewise"`
	Remarks     *string   `json:"remarks"`
	CreatedAt   wire.Time `json:"createdAt"`
}

var entryStates = map[approval.Status]string{approval.Waiting: "PENDING", approval.Approved: "APPROVED", approval.Rejected: "REJECTED"}

func entryOf(e transfer.Entry, open func(string) string) bankEntry {
	r := &e.Report
	return bankEntry{
		e.Number, string(r.Type), r.Account, wire.OrNull(r.Transaction), int64(r.Amount), r.Currency, r.Reference, dateOf(r.ValueDate), wire.OrNull(open(r.Narration)),
		entryStates[e.Status], wire.OrNull(e.RequestedBy), wire.OrNull(e.DecidedBy), wire.OrNull(open(e.Remarks)), wire.Time(e.CreatedAt),
	}
}

func dateOf(at store.Time) *string {
	switch at {
	case 0:
		return nil
	case at.Day():
		return new(at.Std().UTC().Format(time.DateOnly))
	}
	return new(wire.Time(at).String())
}

func (a *area) reportEntry(c *api.Call, in entryRequest) (bankEntry, error) {
	report := transfer.Report{
		Type: transfer.Type(in.Type), Account: uint64(in.Account), Transaction: string(in.Transaction), Amount: ledger.Amount(in.Amount.Value),
		Currency: in.Currency, Reference: in.Reference, ValueDate: in.ValueDate.Store(),
	}
	key, err := a.keyOf(c, func(v *store.View) uint64 {
		of, _ := report.Resolve(v, c.Actor().Tenant)
		return of.Number
	})
	if err != nil {
		return bankEntry{}, err
	}
	report.Narration = key.Seal(in.Narration)
	e, err := transfer.ReportEntry.Submit(c, a.Proposer, report)
	return entryOf(e, key.Text), err
}

type entryDecision struct {
	wire.ByID
	Status  string `json:"status" validate:"required,oneof=APPROVED REJECTED"`
	Remarks string `json:"remarks,omitempty" validate:"max=120"`
}

func (a *area) decideEntry(c *api.Call, in entryDecision) (bankEntry, error) {
	key, err := a.keyOf(c, func(v *store.View) uint64 {
		e, _ := transfer.EntryOf(v, c.Actor().Tenant, uint64(in.ID))
		return e.Report.Account
	})
	if err != nil {
		return bankEntry{}, err
	}
	e, err := transfer.DecideEntry.Submit(c, a.Proposer, transfer.Decision{Entry: uint64(in.ID), Approve: in.Status == "APPROVED", Remarks: key.Seal(in.Remarks)})
	return entryOf(e, key.Text), err
}

type entriesRequest struct {
	Status string `query:"status" validate:"omitempty,oneof=PENDING APPROVED REJECTED"`
	Type   string `query:"type" validate:"omitempty,oneof=CREDIT CREDIT_REVERSED TRANSFER_SETTLED TRANSFER_RETURNED"`
	wire.Paging
}

func (in *entriesRequest) admits(e transfer.Entry) bool {
	return (in.Status == "" || in.Status == entryStates[e.Status]) && (in.Type == "" || in.Type == string(e.Report.Type))
}

func (a *area) listEntries(c *api.Call, in entriesRequest) (out wire.List[bankEntry], err error) {
	err = c.Read(func(v *store.View) error {
		tenant, people := c.Actor().Tenant, a.Personal.In(v)
		rows := wire.Rows[transfer.Entry]{
			List: transfer.Entries(tenant), At: func(e transfer.Entry) store.Time { return e.CreatedAt },
			Get: func(number uint64) transfer.Entry {
				e, _ := transfer.EntryOf(v, tenant, number)
				return e
			},
		}
		if in.Status != "" || in.Type != "" {
			rows.Keep = in.admits
		}
		out, err = wire.Page(c, v, in.Paging, rows, func(e transfer.Entry) bankEntry { return entryOf(e, people.Text) })
		return err
	})
	return out, err
}

// repeatsEntry reports whether the bankReference has led to an earlier entry.
func repeatsEntry(v *store.View, tenant string, out bankEntry) bool {
	_, found := transfer.EntryOf(v, tenant, out.ID)
	return found
}
