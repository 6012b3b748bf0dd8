package risk

import (
	"coffer/fsm"
	"coffer/store"
)

// Since is the version from which charges have inputs.
const Since = 4

type ownerRow struct {
	Owner    store.ID `cbor:"1,keyasint"`
	Currency string   `cbor:"2,keyasint"`
	Habits   Habits   `cbor:"3,keyasint"`
}

func (o *ownerRow) key() store.Pair[store.ID, store.Text] {
	return store.PairOf(o.Owner, store.Text(o.Currency))
}

type merchantRow struct {
	Merchant store.ID `cbor:"1,keyasint"`
	Record   Record   `cbor:"2,keyasint"`
}

var (
	owners    = store.NewTable("risk.owners", (*ownerRow).key).Since(Since).Scattered(store.ByKey)
	merchants = store.NewTable("risk.merchants", func(m *merchantRow) store.ID { return m.Merchant }).Since(Since)
)

// Seconds returns a time as the inputs count it.
func Seconds(t store.Time) int64 { return int64(t) / store.Second }

// Assessment is a charge between its scoring and its outcome.
type Assessment struct {
	Inputs Inputs
	// Verdict is that of the model that decides, and Shadow that of the one that only records. Each may be nil.
	Verdict, Shadow *Verdict

	owner    ownerRow
	merchant merchantRow
}

// Assess scores a charge with the models of its currency, and writes nothing. The merchant is empty if the owner charges.
func Assess(ctx *fsm.Context, owner, merchant store.ID, currency string, amount int64) Assessment {
	a := Assessment{owner: ownerRow{Owner: owner, Currency: currency}, merchant: merchantRow{Merchant: merchant}}
	known, _ := owners.Get(ctx, a.owner.key())
	a.owner.Habits = known.Habits
	if merchant != "" {
		seller, _ := merchants.Get(ctx, merchant)
		a.merchant.Record = seller.Record
	}
	a.Inputs = Describe(&a.owner.Habits, &a.merchant.Record, Seconds(ctx.Now), amount)
	models := ModelsOf(ctx, currency)
	a.Verdict = models.Deciding.judge(&a.Inputs)
	a.Shadow = models.Shadow.judge(&a.Inputs)
	return a
}

// Keep learns from the charge, and counts it for its models.
func (a *Assessment) Keep(ctx *fsm.Context, paid bool) {
	now := Seconds(ctx.Now)
	a.owner.Habits.Learn(now, a.Inputs[Amount], paid)
	owners.Put(ctx, a.owner)
	if a.merchant.Merchant != "" {
		a.merchant.Record.Learn(now)
		merchants.Put(ctx, a.merchant)
	}
	countCharge(ctx, a.Verdict)
	countCharge(ctx, a.Shadow)
}

// SetRun replaces a merchant's run, after a report was made or dismissed. A merchant who has left gets no row again.
func SetRun(ctx *fsm.Context, merchant store.ID, run Run) {
	row, known := merchants.Get(ctx, merchant)
	if known {
		row.Record.Run = run
		merchants.Put(ctx, row)
	}
}

// Knows reports whether habits or a merchant's record of a user are stored.
func Knows(r store.Reader, user store.ID) bool {
	for range owners.Scan(r, user, nil) {
		return true
	}
	return merchants.Has(r, user)
}

func forget(ctx *fsm.Context, user store.ID) error {
	var rows []ownerRow
	for _, row := range owners.Scan(ctx, user, nil) {
		rows = append(rows, row)
	}
	for _, row := range rows {
		owners.Delete(ctx, row.key())
	}
	if merchants.Has(ctx, user) {
		merchants.Delete(ctx, user)
	}
	return nil
}
