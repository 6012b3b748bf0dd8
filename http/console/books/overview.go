package books

import (
	"maps"
	"math/big"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/http/service/books/safeguarding"
)

// overviewCurrencies bounds the currencies that the overview lists.
const overviewCurrencies = 12

// everyAPI lists those that keep ledgers.
var everyAPI = append(slices.Clip(console.Platforms), console.Choice{Value: book.Platform, Label: "the ledger API"})

// overview keeps the slow figures of the first page.
type overview struct {
	tallies console.Slow[string, *tally] // by API
	banks   console.Slow[ledger.Day, []safeguarding.LatestItem]
}

// share is the tally of one API that the reader sees.
type share struct {
	*tally
	label string
}

// blocks begin the overview. They add up the APIs whose books the reader sees, but none in part.
func (o *overview) blocks(v *console.Visit) []console.Block {
	if !v.Reads(console.BookReadersOf(v.Console().Parts)...) {
		return nil
	}
	shares, note := o.sharesOf(v)
	if v.Reads(accountants...) {
		note += console.Text(" %v", console.Link(console.Path("books"), "See the books"))
	}
	held := console.Titled("Held for customers", heldList(shares), console.Markup(console.Text(`<p class="quiet small">%v</p>`, note)))
	figures := append(console.Figures{console.F("Customers", customerLines(shares))}, v.ChainFigures()...)
	return slices.Concat([]console.Block{held, volumeSection(v, shares)}, o.bankBlocks(v), []console.Block{figures})
}

// sharesOf returns the tallies that the reader sees, and a note on those that are missing or old.
func (o *overview) sharesOf(v *console.Visit) (shares []share, note console.HTML) {
	var covered []string
	for _, api := range everyAPI {
		if !v.SeesBooks(api.Value) {
			continue
		}
		known := o.tallyOf(v, api.Value)
		switch {
		case known.Pending:
			note += console.Text(" The totals of %v are still being calculated; reload the page shortly to include them.", api.Label)
			continue
		case known.Err != nil:
			note += " " + console.Look("The totals of "+api.Label+" could not be calculated, so they are left out.")
			continue
		case known.Dated != 0:
			note += console.Text(" The totals of %v were last calculated %v.", api.Label, v.When(known.Dated))
		}
		covered = append(covered, api.Value)
		shares = append(shares, share{known.Value, strings.Replace(api.Label, "the ledger", "Ledger", 1)})
	}
	return shares, coverage(v, covered) + note
}

// coverage says which APIs some sums have and which they lack.
func coverage(v *console.Visit, covered []string) console.HTML {
	var in, out []string
	for _, api := range everyAPI {
		if slices.Contains(covered, api.Value) {
			in = append(in, api.Label)
		} else if v.HasBooks(api.Value) {
			out = append(out, api.Label)
		}
	}
	switch {
	case out == nil:
		return "These sums cover all ledgers."
	case in == nil:
		return console.Text("These sums do not include the ledgers of %v.", strings.Join(out, ", "))
	}
	return console.Text("These sums cover %v. Not included: %v.", strings.Join(in, ", "), strings.Join(out, ", "))
}

// heldList has one sum for each currency in which something is held, and below it where that is.
func heldList(shares []share) console.Block {
	totals := map[books.Currency]*big.Int{}
	holders := map[books.Currency][]share{}
	for _, s := range shares {
		for currency, units := range s.held {
			if units.Sign() != 0 {
				total := sumFor(totals, currency)
				total.Add(total, units)
				holders[currency] = append(holders[currency], s)
			}
		}
	}
	if len(totals) == 0 {
		return console.Table{Empty: "No money is held."}
	}
	var items console.HTML
	for i, currency := range slices.SortedFunc(maps.Keys(totals), compareCurrencies) {
		if i == overviewCurrencies {
			items += console.Text("<li>%v</li>", console.Quiet("and "+console.Count(len(totals)-i, "more currency", "more currencies")))
			break
		}
		total := console.AmountWith(totals[currency], currency.Code, currency.Decimals)
		items += console.Text("<li><b>%v</b> <small>%v</small></li>", total, whereHeld(holders[currency], currency))
	}
	return console.Markup(console.Text(`<ul class="held">%v</ul>`, items))
}

func whereHeld(holders []share, currency books.Currency) string {
	if len(holders) == 1 {
		return holders[0].label
	}
	var parts []string
	for _, s := range holders {
		parts = append(parts, s.label+"\u00a0"+console.Decimal(s.held[currency].String(), currency.Decimals))
	}
	return strings.Join(parts, " · ")
}

// customerLines breaks the total down by API, because the list of customers shows one API at a time.
func customerLines(shares []share) console.HTML {
	var total int64
	var parts []string
	for _, s := range shares {
		if s.customers > 0 {
			total += s.customers
			parts = append(parts, s.label+"\u00a0"+console.Number(s.customers))
		}
	}
	if len(parts) < 2 {
		return console.Plain(console.Number(total))
	}
	return console.Text("%v <small>%v</small>", console.Number(total), strings.Join(parts, ", "))
}
