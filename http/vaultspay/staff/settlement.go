package staff

import (
	"time"

	"coffer/fsm/product/vaultspay/account"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/store"
)

// today is the latest date that the app has a settlement for.
func (a app) today(v *console.Visit) store.Time {
	return max(account.DateOf(v.View, v.Now()), account.Running(v.View, a.tenant, v.Now()))
}

func showSettlement(v *console.Visit, a app) (console.Content, error) {
	date := a.today(v)
	if text := v.Param("day"); text != "" {
		asked, err := time.Parse(time.DateOnly, text)
		if err != nil || store.TimeOf(asked) > date {
			return console.Content{}, api.Invalid("day", "must be a date up to today")
		}
		date = store.TimeOf(asked)
	}
	day, state := account.DayOf(v.View, a.tenant, date), " is still open, with "
	if date < account.Running(v.View, a.tenant, v.Now()) {
		state = " is final, with "
	}
	return console.Content{
		Headline: date.Std().Format("2 January 2006") + state + console.Count(day.Lines, "movement", "movements"),
		Lead:     console.Text("Totals for all accounts of %v, including money on hold. Days follow the time zone in VAULTSPAY_TIMEZONE.", a.link(a.Name)),
		Blocks: []console.Block{
			v.Filter(console.Field{Name: "day", Label: "Day", Type: "date", Value: date.Std().Format(time.DateOnly)}),
			positionTable(&day), console.Titled("Totals", totalTable(&day)),
			console.Section{Title: "Movements", Note: "The newest first", Blocks: []console.Block{lineTable(v, &day)}},
		},
	}, nil
}

func positionTable(day *account.Day) console.Table {
	table := console.Table{Empty: "No money has come in yet.", Columns: []console.Column{console.Main("Currency"), console.Numeric("Opening"), console.Amounts("Closing")}}
	for _, p := range day.Positions {
		table.Add(p.Currency, console.Amount(p.Opening, p.Currency), console.Amount(p.Closing, p.Currency))
	}
	return table
}

const nothingMoved = "No money has moved on this day."

func totalTable(day *account.Day) console.Table {
	table := console.Table{Empty: nothingMoved, Columns: []console.Column{console.Main("Kind"), console.Numeric("Count"), console.Amounts("Change")}}
	for _, p := range day.Positions {
		for _, total := range p.Totals {
			table.Add(movementWords(total.Movement), console.Number(total.Count), console.Change(total.Amount, p.Currency))
		}
	}
	return table
}

func lineTable(v *console.Visit, day *account.Day) console.Table {
	table := console.Table{Empty: nothingMoved, Columns: []console.Column{
		console.Main("Holder"), console.Free("Kind"), console.Free("Reference"), console.State("When"), console.Amounts("Change"),
	}}
	table.Older = countdown(v, day.Lines, func(place uint64) {
		l, _ := account.LineOf(v.View, day.Tenant, day.Before+place+1)
		a, _ := account.Get(v.View, day.Tenant, l.Account)
		table.Add(v.Person(a.Tenant, a.Owner), movementWords(l.Movement), l.Reference, v.Time(l.At), console.Change(l.Amount, a.Currency))
	})
	return table
}

func movementWords(m account.Movement) string {
	if m == account.Withdrawn {
		return "Cash withdrawal"
	}
	return console.Words(m)
}
