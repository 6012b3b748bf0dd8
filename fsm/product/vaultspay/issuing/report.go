package issuing

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/serial"
	"coffer/store"
)

// Incident is what has happened to a card.
type Incident string

// The incidents.
const (
	Lost        Incident = "LOST"
	Stolen      Incident = "STOLEN"
	Fraud       Incident = "FRAUD"
	NotReceived Incident = "NOT_RECEIVED"
	Damaged     Incident = "DAMAGED"
	Outdated    Incident = "EXPIRED"
	Other       Incident = "OTHER"
)

// exposes tells that strangers may have the number.
func (i Incident) exposes() bool { return i == Lost || i == Stolen || i == Fraud || i == NotReceived }

// ReportStatus is how far a report has come.
type ReportStatus string

// A report is open while it is Filed or Reviewed.
const (
	Filed    ReportStatus = "REPORTED"
	Reviewed ReportStatus = "REVIEWED"
	Replaced ReportStatus = "REPLACED"
	Renewed  ReportStatus = "RENEWED"
	Declined ReportStatus = "DECLINED"
)

// Report tells of an incident. Its texts are encrypted.
type Report struct {
	Number     uint64       `cbor:"1,keyasint"`
	Tenant     string       `cbor:"2,keyasint"`
	Card       uint64       `cbor:"3,keyasint"`
	Incident   Incident     `cbor:"4,keyasint"`
	Reason     string       `cbor:"5,keyasint"`
	Remarks    string       `cbor:"6,keyasint,omitempty"`
	Status     ReportStatus `cbor:"7,keyasint"`
	Review     string       `cbor:"8,keyasint,omitempty"`
	Decision   string       `cbor:"9,keyasint,omitempty"`
	Successor  uint64       `cbor:"10,keyasint,omitempty"`
	FiledAt    store.Time   `cbor:"11,keyasint"`
	ReviewedAt store.Time   `cbor:"12,keyasint,omitempty"`
	ResolvedAt store.Time   `cbor:"13,keyasint,omitempty"`
}

// Reports numbers reports. Its lists are by tenant and by user.
const Reports serial.Kind = "card_report"

var reports = store.NewTable("issuing.reports", func(r *Report) serial.Key { return serial.KeyOf(r.Tenant, r.Number) })

// GetReport returns a report of a tenant.
func GetReport(r store.Reader, tenant string, number uint64) (Report, bool) {
	return reports.Get(r, serial.KeyOf(tenant, number))
}

// Reports lists those of the card.
func (c *Card) Reports() serial.List { return Reports.In(strconv.FormatUint(c.Number, 10)) }

// ErrReport refuses because of a report that is open, missing, or not far enough.
var ErrReport = fsm.Reject(fsm.Conflict, "report_state_conflict")

// Filing is the input of FileReport.
type Filing struct {
	Subject  Subject  `cbor:"1,keyasint"`
	Incident Incident `cbor:"2,keyasint"`
	Reason   string   `cbor:"3,keyasint"` // encrypted
}

func (in Filing) number() uint64 { return in.Subject.Card }

// Reported is a report with its card.
type Reported struct {
	Report Report `cbor:"1,keyasint"`
	Card   Card   `cbor:"2,keyasint"`
}

// Commands of a report. Filing freezes the card, and every issue of a number that the incident exposes.
// Declining leaves the number frozen.
var (
	FileReport    = command[Filing, Reported]("file_report", ErrStatus, ErrReport)
	ReviewReport  = command[Subject, Reported]("review_report", ErrReport)
	DeclineReport = command[Subject, Card]("decline_report", ErrReport)
)

func fileReport(ctx *fsm.Context, c *Card, in Filing) (Reported, error) {
	if err := cmp.Or(c.freezeFor(ctx, in), unless(c.Report == 0, ErrReport)); err != nil {
		return Reported{}, err
	}
	r := Report{
		Number: Reports.Next(ctx), Tenant: c.Tenant, Card: c.Number, Incident: in.Incident,
		Reason: in.Reason, Remarks: in.Subject.Remarks, Status: Filed, FiledAt: ctx.Now,
	}
	reports.Put(ctx, r)
	for _, list := range []serial.List{Reports.In(c.Tenant), Reports.In(string(c.User)), c.Reports()} {
		list.Add(ctx, r.Number)
	}
	c.Report, c.Reported = r.Number, r.Incident
	c.save(ctx)
	err := c.spreadStop(ctx)
	return Reported{r, c.result()}, err
}

// freezeFor freezes a card that is being reported. A closed issue still bears its number, so it
// takes a report that exposes the number for as long as another issue is open.
func (c *Card) freezeFor(ctx *fsm.Context, in Filing) error {
	superseded := c.inUse(ctx) != c
	if superseded && in.Incident.exposes() {
		return nil
	}
	return reporting.apply(ctx, c, in.Reason)
}

// openReport returns that of the card, if it has come exactly so far.
func (c *Card) openReport(ctx *fsm.Context, status ReportStatus) (Report, error) {
	r, _ := GetReport(ctx, c.Tenant, c.Report)
	return r, unless(r.Status == status, ErrReport)
}

func reviewReport(ctx *fsm.Context, c *Card, in Subject) (Reported, error) {
	r, err := c.openReport(ctx, Filed)
	if err != nil {
		return Reported{}, err
	}
	r.Status, r.Review, r.ReviewedAt = Reviewed, in.Remarks, ctx.Now
	reports.Put(ctx, r)
	return Reported{r, c.result()}, nil
}

func declineReport(ctx *fsm.Context, c *Card, in Subject) error {
	r, err := c.openReport(ctx, Reviewed)
	if err != nil {
		return err
	}
	c.resolve(ctx, r, Declined, in.Remarks)
	return c.spreadStop(ctx)
}

// resolve ends the open report. Only a replaced card remembers its incident.
func (c *Card) resolve(ctx *fsm.Context, r Report, status ReportStatus, remarks string) {
	r.Status, r.Decision, r.ResolvedAt = status, remarks, ctx.Now
	if status != Declined {
		r.Successor = c.Successor
	}
	reports.Put(ctx, r)
	if c.Report = 0; status != Replaced {
		c.Reported = ""
	}
	c.save(ctx)
}
