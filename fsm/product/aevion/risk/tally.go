package risk

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// Counts are charges by what a model has said of them. Flagged includes Declined.
type Counts struct {
	Scored   int64 `cbor:"1,keyasint,omitempty"`
	Flagged  int64 `cbor:"2,keyasint,omitempty"`
	Declined int64 `cbor:"3,keyasint,omitempty"`
}

// Add counts so many charges of one score. A negative number takes them back.
func (c *Counts) Add(score, charges int64) {
	c.Scored += charges
	if score >= FlaggedFrom {
		c.Flagged += charges
	}
	if score >= DeclinedFrom {
		c.Declined += charges
	}
}

func (c *Counts) merge(more Counts) {
	c.Scored += more.Scored
	c.Flagged += more.Flagged
	c.Declined += more.Declined
}

// Tally counts the charges that one model has scored on one day, and those of them that were reported since.
type Tally struct {
	Model    string     `cbor:"1,keyasint"`
	Day      store.Time `cbor:"2,keyasint"`
	All      Counts     `cbor:"3,keyasint"`
	Reported Counts     `cbor:"4,keyasint"`
}

func (t *Tally) key() store.Pair[store.Text, store.Newest] {
	return store.PairOf(store.Text(t.Model), store.Newest(t.Day))
}

var tallies = store.NewTable("risk.tallies", (*Tally).key).Since(Since)

func tallyAt(r store.Reader, model string, at store.Time) Tally {
	t := Tally{Model: model, Day: at.Day()}
	stored, _ := tallies.Get(r, t.key())
	t.All = stored.All
	t.Reported = stored.Reported
	return t
}

func countCharge(ctx *fsm.Context, v *Verdict) {
	if v != nil {
		t := tallyAt(ctx, v.Model, ctx.Now)
		t.All.Add(v.Score, 1)
		tallies.Put(ctx, t)
	}
}

// CountReport counts the report of a charge with 1, and takes it back with -1. A nil verdict counts nowhere.
func CountReport(ctx *fsm.Context, v *Verdict, chargedAt store.Time, reports int64) {
	if v != nil {
		t := tallyAt(ctx, v.Model, chargedAt)
		t.Reported.Add(v.Score, reports)
		tallies.Put(ctx, t)
	}
}

// TallyOf adds up what a model has scored on so many days in UTC, which end with that of now.
func TallyOf(r store.Reader, model string, now store.Time, days int64) Tally {
	total := Tally{Model: model, Day: now.Day().Add((1 - days) * store.Day)}
	for _, t := range tallies.Scan(r, store.Text(model), nil) {
		if t.Day < total.Day {
			break
		}
		total.All.merge(t.All)
		total.Reported.merge(t.Reported)
	}
	return total
}

// DeclinesTooMany is the kind of the standing alarm about a model that declines far more than it did in training.
const DeclinesTooMany = "risk_model_declines"

const (
	alarmDays     = 2
	alarmFactor   = 3
	alarmDeclines = 30 // Fewer say too little.
)

// Alarms names each currency whose deciding model has declined too many charges today and yesterday.
func Alarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	if !isView {
		return nil
	}
	for _, models := range AllModels(v) {
		if models.Deciding == nil {
			continue
		}
		model := &models.Deciding.Model
		counts := TallyOf(v, model.ID, v.Applied().Time, alarmDays).All
		isTooMany := counts.Declined >= alarmDeclines && counts.Declined*Million > alarmFactor*model.Declines*counts.Scored
		if isTooMany {
			reason := fmt.Sprintf("risk model %s has declined %d of %d charges since yesterday, over %d times its decline rate in training; run coffer risk status",
				model.ID, counts.Declined, counts.Scored, alarmFactor)
			alarms = append(alarms, fsm.Alarm{Kind: DeclinesTooMany, Node: models.Currency, Reason: reason})
		}
	}
	return alarms
}
