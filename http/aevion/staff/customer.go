package staff

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/http/aevion/wire"
	"coffer/http/console"
	"coffer/store"
)

// Support is what AEVION adds to the pages about its customers.
var Support = console.Support{Customer: describeCustomer, Wallet: walletActs, Delivery: deliveryActs}

func describeCustomer(v *console.Visit, u *identity.User, page *console.Content) {
	page.Acts = customerActs(v, u)
	score := reputation.Of(v.View, u.Tenant, u.ID).Public().Score
	rank := reputation.RankOf(wire.Ladder(v.View), score)
	page.Aside = append(page.Aside, limitFacts(v, u)...)
	page.Aside = append(page.Aside, console.F("Reputation", console.Count(score, "point", "points")+", "+rank.ID))
	if masks, _ := store.Collect(mask.Of(v.View, u.ID, true, nil), console.LatestRows); len(masks) > 0 {
		page.Blocks = append(page.Blocks, maskSection(v, u, masks))
	}
}

func limitFacts(v *console.Visit, u *identity.User) console.Facts {
	upTo := func(units, factor int64) string { return console.Sum(limits.Cap(units, factor), limits.CapCurrency) }
	factor, monthly := int64(1), " of "+upTo(settings.KYCThreshold.Of(v.View), 1)
	if kyc.StatusOf(v.View, u.Tenant, u.ID) == kyc.Verified {
		factor, monthly = settings.VerifiedFactor.Of(v.View), ", no limit"
	}
	month, _ := limits.MonthOf(v.Now())
	return console.Facts{
		console.F("Sent out this month", console.Sum(limits.VolumeOf(v.View, u.ID, month).Outgoing, limits.CapCurrency)+monthly),
		console.F("One transfer", "Up to "+upTo(settings.MaxTransfer.Of(v.View), factor)),
		console.F("Deposits in 24 hours", "Up to "+upTo(settings.DailyDepositCap.Of(v.View), factor)),
	}
}

// maskSection leaves out what is the owner's alone: number, label and merchants.
func maskSection(v *console.Visit, u *identity.User, masks []mask.Card) console.Section {
	table := console.Table{Columns: []console.Column{
		console.Main("Kind"), console.Free("Issued"), console.State("State"), console.Numeric("Charges"), console.Numeric("Declined"), console.Amounts("Left"),
	}}
	for _, m := range masks {
		usage := mask.UsageOf(v.View, m.ID)
		left := usage.Left(&m, v.Now())
		table.Add(console.Words(m.Terms.Kind), v.Time(m.CreatedAt), console.Words(m.StatusAt(left, v.Now())),
			console.Number(usage.Charges.Authorized), console.Number(usage.Charges.Declined), console.Amount(left, m.Terms.Currency))
	}
	stats := mask.StatsOf(v.View, u.ID)
	return console.Section{
		Title: "Virtual cards", Blocks: []console.Block{table},
		Note: console.Text("%v of %v active, the newest first", console.Number(stats.Active), console.Number(stats.Cards("", true))),
	}
}
