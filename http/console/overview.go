package console

import (
	"maps"
	"math/big"
	"slices"
	"time"

	"coffer/fsm/ledger"
)

func (c *Console) overviewPages() []Page {
	return []Page{
		{Path: "", Title: "Overview", Menu: Top, Roles: everyRole(), Show: showOverview},
		{Path: "/commands/{id}", Title: "Command", Roles: c.staff(), Show: showCommand},
		{Path: "/search", Title: "Search", Roles: c.staff(), Serve: serveSearch},
	}
}

func showOverview(v *Visit) (Content, error) {
	content := Content{Headline: "Nothing waits for you", Live: 5 * time.Second}
	if !v.console.Production {
		content = Content{Headline: "Your node is running", Lead: "This is development: no money is real.", Live: 2 * time.Second}
	}
	var pages HTML
	for _, group := range v.menu {
		for _, item := range group.Items {
			if item.Path == Path("waiting") && item.Count > 0 {
				content.Headline, content.Lead = decisionsWaiting(item.Count), Link(item.Path, "See what waits, with the facts to decide")
			}
			if !item.Current {
				pages += Text("<li>%v</li>", Link(item.Path, item.Title))
			}
		}
	}
	for _, part := range v.console.Parts {
		if part.Offers != nil {
			content.Acts = append(content.Acts, part.Offers(v)...)
		}
	}
	if v.Reads(v.console.staff()...) {
		content.Blocks = []Block{append(v.customerFigures(), v.chainFigures()...), v.feedSection()}
	} else {
		content.Blocks = []Block{v.chainFigures(), Titled("Your pages", Markup(Text(`<ul class="notes">%v</ul>`, pages)))}
	}
	return content, nil
}

// decisionsWaiting counts as far as the menu does.
func decisionsWaiting(count int) string {
	if count > 99 {
		return "More than 99 decisions wait for you"
	}
	return Count(count, "decision waits", "decisions wait") + " for you"
}

// customerFigures add up the platforms that the reader sees. A part of a sum is left out.
func (v *Visit) customerFigures() Figures {
	held, customers := map[string]*big.Int{}, int64(0)
	for _, platform := range v.seenPlatforms() {
		tenants, complete := tenantsOn(v.View, platform)
		if !complete {
			return nil
		}
		for _, tenant := range tenants {
			customers += v.CustomerCount(tenant)
			for _, b := range booksOf(v.View, platform, tenant) {
				addUp(sumFor(held, b.Currency), b.Supply, -earnedBy(v.View, tenant, b.Currency))
			}
		}
	}
	var sums HTML
	for _, currency := range slices.Sorted(maps.Keys(held)) {
		sums += Text("<div>%v</div>", Amount(held[currency], currency))
	}
	return Figures{F("Held for customers", sums), F("Customers", Number(customers))}
}

func (v *Visit) chainFigures() Figures {
	var chain HTML
	switch scan, scanned := ledger.LatestScan(v.View); {
	case scanned && !scan.OK:
		chain = Fail("Broken at entry " + Number(scan.BrokenAt))
	case scan.To > 0 && scan.To < ledger.Size(v.View):
		chain = Text("Verified up to entry %v", Number(scan.To))
	case scan.To > 0:
		chain = Text("Verified %v", v.When(scan.Recorded))
	}
	return Figures{F("Ledger entries", Number(ledger.Size(v.View))), F("Chain", chain)}
}
