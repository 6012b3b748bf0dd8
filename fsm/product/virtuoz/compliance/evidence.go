package compliance

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// EvidenceOf returns the evidence of a filing as it stands now.
func EvidenceOf(r store.Reader, f *regulatory.Filing) *regulatory.Evidence {
	e := &regulatory.Evidence{Height: ledger.Size(r), Zone: ledger.CalendarOf(r).Zone}
	isListed := map[store.ID]bool{}
	for _, id := range f.Transactions {
		if isListed[id] {
			continue
		}
		isListed[id] = true
		t, _ := funds.Get(r, id)
		e.Listed = append(e.Listed, regulatory.Transaction{
			ID: id, Type: string(t.Type), Status: string(t.Status), User: t.User,
			Amount: int64(t.Amount), Currency: t.Currency, CreatedAt: t.CreatedAt, Height: t.Height,
		})
	}
	return e
}

func freeze(ctx *fsm.Context, r *regulatory.Report) error {
	if !legacyFreezesNoEvidence(ctx) {
		r.Frozen = EvidenceOf(ctx, &r.Filing)
	}
	return nil
}

// Export is the input of ExportReport.
type Export struct {
	Report store.ID `cbor:"1,keyasint"`
	Format string   `cbor:"2,keyasint"`
}

// ExportReport records that a report is about to be handed out with its evidence. For its subject there is no report.
var ExportReport = fsm.Command[Export, fsm.Nothing]{
	Name: "compliance.export_report/1", Since: 4, Rejects: rbac.ReadCompliance.Rejections().And(ErrNoReport),
	Words: fsm.Words{Act: "export a report as {Format}", Group: "customers"},
}

func exportReport(ctx *fsm.Context, c Export) (fsm.Nothing, error) {
	err := rbac.ReadCompliance.Require(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	r, found := regulatory.GetReport(ctx, c.Report)
	subject := r.Filing.Subject
	if !found || identity.SamePerson(ctx, subject, store.ID(ctx.Actor.ID)) {
		return fsm.Nothing{}, ErrNoReport
	}
	if subject != "" && kyc.Of(ctx, ctx.Actor.Tenant, subject).ID != "" {
		status := kyc.StatusOf(ctx, ctx.Actor.Tenant, subject).Word()
		history.Record(ctx, history.Event{Kind: history.KYCViewed, Object: subject, Owner: subject, Status: status})
	}
	return fsm.Nothing{}, nil
}
