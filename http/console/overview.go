package console

import (
	"time"

	"coffer/fsm/ledger"
)

func (c *Console) overviewPages() []Page {
	return []Page{
		{Path: "", Title: "Overview", Menu: Top, Roles: everyRole(), Show: showOverview},
		{Path: "/commands/{id}", Title: "Command", Roles: c.staff(), Show: showCommand},
		{Path: "/search", Title: "Search", Roles: c.bookReaders(), Shared: true, Serve: serveSearch},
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
	if v.Reads(v.console.bookReaders()...) {
		content.Blocks = v.businessBlocks()
	} else {
		content.Blocks = []Block{v.chainFigures()}
	}
	if v.Reads(v.console.staff()...) {
		content.Blocks = append(content.Blocks, v.feedSection())
	} else {
		content.Blocks = append(content.Blocks, Titled("Your pages", Markup(Text(`<ul class="notes">%v</ul>`, pages))))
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
