package books

import (
	"maps"
	"math/big"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// seenPlatforms lists those whose money the reader sees.
func seenPlatforms(v *console.Visit) (platforms []string) {
	for _, part := range v.Console().ServedParts() {
		if v.Reads(part.Staff...) {
			platforms = append(platforms, part.Platform)
		}
	}
	return platforms
}

// booksOf adds the currencies that never came from outside: customers have bought them.
func booksOf(r store.Reader, platform, tenant string) []payment.Books {
	books := payment.BooksOf(r, tenant)
	for _, currency := range payment.Currencies(platform) {
		if !slices.ContainsFunc(books, func(b payment.Books) bool { return b.Currency == currency }) && earnedBy(r, tenant, currency) != 0 {
			books = append(books, payment.Books{Currency: currency})
		}
	}
	return books
}

// earnedBy is the part of the supply that is owed to nobody.
func earnedBy(r store.Reader, tenant, currency string) ledger.Amount {
	legacy := ledger.Legacy(r, tenant, ledger.Fees, currency)
	spent, _ := ledger.Get(r, ledger.Clearing(tenant, ledger.Fees, currency, payment.Custody))
	return legacy.Balance() + spent.Balance() + ledger.SystemBalance(r, tenant, ledger.Fees, currency) + ledger.SystemBalance(r, tenant, ledger.Exchange, currency)
}

func sumFor[K comparable, T any](sums map[K]*T, currency K) *T {
	if sums[currency] == nil {
		sums[currency] = new(T)
	}
	return sums[currency]
}

func addUp(sum *big.Int, amounts ...ledger.Amount) {
	for _, amount := range amounts {
		sum.Add(sum, big.NewInt(int64(amount)))
	}
}

// platformBooks are the books of all tenants of a platform in one currency. Together they
// may hold more than 64 bits do.
type platformBooks struct {
	in, out, earned, own, owed, drift big.Int
	rails                             [len(console.StatingRails)]struct{ stated, booked big.Int }
}

func (p *platformBooks) add(r store.Reader, tenant string, b payment.Books) {
	earned := earnedBy(r, tenant, b.Currency)
	addUp(&p.in, b.Funded, b.BankIn)
	addUp(&p.out, b.Refunded, b.Withdrawn, b.PaidOut, b.BankOut)
	addUp(&p.earned, earned)
	addUp(&p.own, b.Own)
	addUp(&p.owed, b.Supply, -earned, -b.Own)
	addUp(&p.drift, b.Actual(), -b.Expected())
	for i, rail := range console.StatingRails {
		if stated := payment.TotalOf(r, tenant, rail, b.Currency); stated.Credited != 0 {
			addUp(&p.rails[i].stated, stated.Left())
			addUp(&p.rails[i].booked, payment.FundedBy(r, tenant, rail, b.Currency))
		}
	}
}

func (p *platformBooks) railDiffers() bool {
	for i := range p.rails {
		if p.rails[i].stated.Cmp(&p.rails[i].booked) != 0 {
			return true
		}
	}
	return false
}

func showSupply(v *console.Visit) (console.Content, error) {
	content := console.Content{
		Headline: "The books balance with what is owed to customers",
		Lead:     "Money received, less money paid out and your earnings, must equal the total owed on all accounts. Coffer updates the two totals independently with every posting.",
	}
	for _, platform := range seenPlatforms(v) {
		books, notices := reconcile(v.View, platform)
		if len(notices) > 0 || slices.ContainsFunc(slices.Collect(maps.Values(books)), (*platformBooks).railDiffers) {
			content.Headline = "The books need checking: see the notices and differences below"
		}
		content.Blocks = append(content.Blocks, console.Titled(v.TenantLabel(platform), append(notices, supplyTables(books)...)...))
	}
	covered := coverage(v, seenPlatforms(v))
	if slices.ContainsFunc(seenPlatforms(v), func(platform string) bool { return lacksPartners(v.View, platform) }) {
		covered = "These sums leave out some ledgers."
	}
	content.Blocks = append(content.Blocks, console.Paragraph(console.Quiet(covered+" An accountant can see all ledgers in the trial balance.")))
	return content, nil
}

// lacksPartners reports whether a platform has more partners than reconcile adds up.
func lacksPartners(r store.Reader, platform string) bool {
	_, complete := console.TenantsOn(r, platform)
	return !complete
}

// reconcile adds up a platform by currency, and says what is wrong with it.
func reconcile(r store.Reader, platform string) (books map[string]*platformBooks, notices []console.Block) {
	books = map[string]*platformBooks{}
	tenants, complete := console.TenantsOn(r, platform)
	if !complete {
		notices = append(notices, console.Notice{
			Tone: console.LookAt, Title: "Only the oldest " + console.Number(console.MaxSummed) + " partners are added up here",
		})
	}
	for _, tenant := range tenants {
		for _, b := range booksOf(r, platform, tenant) {
			sumFor(books, b.Currency).add(r, tenant, b)
		}
		for _, fault := range payment.Faults(r, tenant) {
			notices = append(notices, console.Notice{Tone: console.Failed, Title: "The totals in the books of " + tenant + " are inconsistent. Report this to the on-call operator", Text: console.Plain(fault)})
		}
	}
	if unmatched, _ := store.Collect(payment.AllUnmatched(r, platform, true, nil), 1); len(unmatched) > 0 {
		notices = append(notices, console.Notice{
			Tone: console.LookAt, Title: "A bank or a payment provider has reported money that matches no payment",
			Text: console.Text("These totals do not include that money. %v", console.Link(console.Path("waiting"), "See the unmatched lines")),
		})
	}
	return books, notices
}

func supplyTables(books map[string]*platformBooks) []console.Block {
	sums := console.Table{
		Columns: []console.Column{
			console.Main("Currency"), console.Numeric("Came in"), console.Numeric("Went out"), console.Numeric("Fees and exchange"),
			console.Numeric("Owed"), console.Numeric("Difference"),
		},
		Empty: "No money has come in yet.",
	}
	rails := console.Table{Columns: []console.Column{
		console.Main("Paid in by"), console.Numeric("Per statement"), console.Numeric("Per ledger"), console.Numeric("Difference"),
	}}
	own := console.Table{Columns: []console.Column{console.Main("Currency"), console.Numeric("Capital and interest, less charges and card fees")}}
	for _, currency := range slices.Sorted(maps.Keys(books)) {
		b := books[currency]
		if b.own.Sign() != 0 {
			own.Add(currency, console.Amount(&b.own, currency))
		}
		sums.Add(
			currency, console.Amount(&b.in, currency), console.Amount(&b.out, currency), console.Amount(&b.earned, currency),
			console.Amount(&b.owed, currency), difference(&b.drift, currency),
		)
		for i, rail := range console.StatingRails {
			if stated, booked := &b.rails[i].stated, &b.rails[i].booked; stated.Sign() != 0 || booked.Sign() != 0 {
				rails.Add(
					console.Words(rail), console.Amount(stated, currency), console.Amount(booked, currency),
					difference(new(big.Int).Sub(stated, booked), currency),
				)
			}
		}
	}
	blocks := []console.Block{sums}
	for _, table := range []console.Table{own, rails} {
		if table.Rows != nil {
			blocks = append(blocks, table)
		}
	}
	return blocks
}

func difference(units *big.Int, currency string) console.HTML {
	if units.Sign() == 0 {
		return console.Quiet("None")
	}
	return console.Fail(console.Amount(units, currency))
}
