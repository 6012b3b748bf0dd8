package console

import (
	"maps"
	"math/big"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// mostSummed bounds the partners of one platform that a page looks at.
const mostSummed = 300

// seenPlatforms lists those whose money the reader sees.
func (v *Visit) seenPlatforms() (platforms []string) {
	for _, part := range v.console.Parts {
		if v.Reads(part.Staff...) {
			platforms = append(platforms, part.Platform)
		}
	}
	return platforms
}

// tenantsOn lists a platform and its oldest partners.
func tenantsOn(r store.Reader, platform string) (tenants []string, complete bool) {
	partners, next := store.Collect(identity.Partners(r, platform, nil), mostSummed)
	tenants = []string{platform}
	for _, p := range partners {
		tenants = append(tenants, string(p.ID))
	}
	return tenants, next == nil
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

var statingRails = [...]string{payment.Bank, payment.Stripe, payment.Sandbox}

// platformBooks are the books of all tenants of a platform in one currency. Together they
// may hold more than 64 bits do.
type platformBooks struct {
	in, out, earned, own, owed, drift big.Int
	rails                             [len(statingRails)]struct{ stated, booked big.Int }
}

func (p *platformBooks) add(r store.Reader, tenant string, b payment.Books) {
	earned := earnedBy(r, tenant, b.Currency)
	addUp(&p.in, b.Funded, b.BankIn)
	addUp(&p.out, b.Refunded, b.Withdrawn, b.PaidOut, b.BankOut)
	addUp(&p.earned, earned)
	addUp(&p.own, b.Own)
	addUp(&p.owed, b.Supply, -earned, -b.Own)
	addUp(&p.drift, b.Actual(), -b.Expected())
	for i, rail := range statingRails {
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

func showSupply(v *Visit) (Content, error) {
	content := Content{
		Headline: "The books hold what we owe",
		Lead:     "What came in, less what went out and what we earned, must equal what all accounts are owed. Both sides are summed apart, with every posting.",
	}
	for _, platform := range v.seenPlatforms() {
		books, notices := reconcile(v.View, platform)
		if len(notices) > 0 || slices.ContainsFunc(slices.Collect(maps.Values(books)), (*platformBooks).railDiffers) {
			content.Headline = "The books need a look"
		}
		content.Blocks = append(content.Blocks, Titled(v.tenantLabel(platform), append(notices, supplyTables(books)...)...))
	}
	content.Blocks = append(content.Blocks, Paragraph(Quiet(coverage(v.seenPlatforms())+" An accountant finds all of them in the trial balance.")))
	return content, nil
}

// reconcile adds up a platform by currency, and says what is wrong with it.
func reconcile(r store.Reader, platform string) (books map[string]*platformBooks, notices []Block) {
	books = map[string]*platformBooks{}
	tenants, complete := tenantsOn(r, platform)
	if !complete {
		notices = append(notices, Notice{Tone: LookAt, Title: "Only the oldest " + Number(mostSummed) + " partners are added up here"})
	}
	for _, tenant := range tenants {
		for _, b := range booksOf(r, platform, tenant) {
			sumFor(books, b.Currency).add(r, tenant, b)
		}
		for _, fault := range payment.Faults(r, tenant) {
			notices = append(notices, Notice{Tone: Failed, Title: "A fault in the books of " + tenant, Text: Plain(fault)})
		}
	}
	if unmatched, _ := store.Collect(payment.AllUnmatched(r, platform, true, nil), 1); len(unmatched) > 0 {
		notices = append(notices, Notice{
			Tone: LookAt, Title: "A bank or a provider has stated money that fits no payment",
			Text: Text("It is not in these sums. %v", Link(Path("waiting"), "See what waits")),
		})
	}
	return books, notices
}

func supplyTables(books map[string]*platformBooks) []Block {
	sums := Table{
		Columns: []Column{Main("Currency"), Numeric("Came in"), Numeric("Went out"), Numeric("Fees and exchange"), Numeric("Owed"), Numeric("Difference")},
		Empty:   "No money has come in yet.",
	}
	rails := Table{Columns: []Column{Main("Paid in by"), Numeric("Per statement"), Numeric("Per ledger"), Numeric("Difference")}}
	own := Table{Columns: []Column{Main("Currency"), Numeric("Interest less charges and card fees")}}
	for _, currency := range slices.Sorted(maps.Keys(books)) {
		b := books[currency]
		if b.own.Sign() != 0 {
			own.Add(currency, Amount(&b.own, currency))
		}
		sums.Add(currency, Amount(&b.in, currency), Amount(&b.out, currency), Amount(&b.earned, currency), Amount(&b.owed, currency), difference(&b.drift, currency))
		for i, rail := range statingRails {
			if stated, booked := &b.rails[i].stated, &b.rails[i].booked; stated.Sign() != 0 || booked.Sign() != 0 {
				rails.Add(Words(rail), Amount(stated, currency), Amount(booked, currency), difference(new(big.Int).Sub(stated, booked), currency))
			}
		}
	}
	blocks := []Block{sums}
	for _, table := range []Table{own, rails} {
		if table.Rows != nil {
			blocks = append(blocks, table)
		}
	}
	return blocks
}

func difference(units *big.Int, currency string) HTML {
	if units.Sign() == 0 {
		return Quiet("None")
	}
	return Fail(Amount(units, currency))
}
