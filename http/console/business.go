package console

import (
	"maps"
	"math/big"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/books"
)

// platforms are the five APIs that keep built-in ledgers.
var platforms = []Choice{
	{identity.AEVION, "AEVION"}, {identity.Qash, "Qash"}, {identity.VaultsPay, "VaultsPay"}, {identity.VirtuOZ, "VirtuOZ"}, {identity.MyPayVerse, "MyPayVerse"},
}

// coverage says which platforms some sums have and which they lack.
func coverage(covered []string) HTML {
	var in, out []string
	for _, p := range platforms {
		if slices.Contains(covered, p.Value) {
			in = append(in, p.Label)
		} else {
			out = append(out, p.Label)
		}
	}
	out = append(out, "ledgers of the ledger API")
	if in == nil {
		return Text("Not covered: %v.", strings.Join(out, ", "))
	}
	return Text("These sums cover %v. Not covered: %v.", strings.Join(in, ", "), strings.Join(out, ", "))
}

// overviewCurrencies bounds the currencies that the overview lists.
const overviewCurrencies = 12

// businessBlocks begin the overview. They add up the platforms whose books the reader sees, but none in part.
func (v *Visit) businessBlocks() []Block {
	var covered, ledgers, shares []string
	held, customers := map[books.Currency]*big.Int{}, int64(0)
	for _, platform := range platforms {
		if !v.SeesBooks(platform.Value) {
			continue
		}
		tenants, complete := tenantsOn(v.View, platform.Value)
		if !complete {
			continue
		}
		covered, ledgers = append(covered, platform.Value), append(ledgers, tenants...)
		before := customers
		for _, tenant := range tenants {
			customers += v.CustomerCount(tenant)
			for _, b := range booksOf(v.View, platform.Value, tenant) {
				addUp(sumFor(held, books.Scope{}.CurrencyOf(v.View, tenant, b.Currency)), b.Supply, -earnedBy(v.View, tenant, b.Currency), -b.Own)
			}
		}
		if customers > before {
			shares = append(shares, platform.Label+"\u00a0"+Number(customers-before))
		}
	}
	figures, note := v.chainFigures(), coverage(covered)
	if covered != nil {
		figures = append(Figures{F("Held for customers", heldLines(held)), F("Customers", customerLines(customers, shares))}, figures...)
	}
	if v.Reads(accountants...) {
		note += Text(" %v", Link(Path("books"), "See the books"))
	}
	return slices.Concat([]Block{figures}, v.turnoverBlocks(ledgers), []Block{Paragraph(Quiet(note))})
}

// customerLines breaks a total down by API, because the list of customers shows one API at a time.
func customerLines(total int64, shares []string) HTML {
	if len(shares) < 2 {
		return Plain(Number(total))
	}
	return Text("%v <div><small>%v</small></div>", Number(total), Quiet(strings.Join(shares, ", ")))
}

func heldLines(held map[books.Currency]*big.Int) (lines HTML) {
	for i, currency := range slices.SortedFunc(maps.Keys(held), compareCurrencies) {
		if i == overviewCurrencies {
			return lines + Text("<div>%v</div>", Quiet("and "+Number(len(held)-i)+" more"))
		}
		lines += Text("<div>%v</div>", amountWith(held[currency], currency.Code, currency.Decimals))
	}
	return lines
}

// turnoverBlocks is the table of volume and fees, or nothing before the first booking of the month.
func (v *Visit) turnoverBlocks(ledgers []string) []Block {
	if !ledger.Ready(v.View) {
		return []Block{Paragraph(Quiet("Volume and fees appear once history is indexed."))}
	}
	today := ledger.CalendarOf(v.View).DayAt(v.Now())
	first, _ := monthOf(today)
	all, complete := v.turnovers(books.Scope{From: first}, ledgers)
	if !complete {
		return []Block{Paragraph(Quiet("There are too many ledgers to add up their volume and fees here."))}
	}
	table := Table{Columns: []Column{Main("Currency"), Numeric("Volume today"), Numeric("Fees today"), Numeric("Volume this month"), Numeric("Fees this month")}}
	for i, s := range all {
		if i == overviewCurrencies {
			return []Block{wide{table}, Paragraph(Quiet(Count(len(all)-i, "more currency has", "more currencies have") + " moved this month."))}
		}
		day, month := s.within(today, ledger.LastDay), s.within(first, ledger.LastDay)
		table.Add(s.Code, s.amount(&day.volume), s.amount(&day.fees), s.amount(&month.volume), s.amount(&month.fees))
	}
	if table.Rows == nil {
		return nil
	}
	return []Block{wide{table}}
}
