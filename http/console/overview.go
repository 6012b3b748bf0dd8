package console

import (
	"slices"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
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
		content = Content{Headline: "Your node is running", Lead: "This node is in development mode: no money is real.", Live: 2 * time.Second}
	}
	content.Blocks = overviewBlocks(v)
	_, warns := content.Blocks[0].(Notice)
	if warns {
		content.Headline = "Something needs attention"
	}
	for _, group := range v.menu {
		for _, item := range group.Items {
			mayWait := item.Count > 0 || item.AtLeast && !warns
			if item.Path == Path("waiting") && mayWait {
				content.Headline, content.Lead = decisionsWaiting(item), Link(item.Path, "Review the pending items")
			}
		}
	}
	for _, part := range v.console.ServedParts() {
		if part.Offers != nil {
			content.Acts = append(content.Acts, part.Offers(v)...)
		}
	}
	if v.Reads(v.console.staff()...) {
		content.Blocks = append(content.Blocks, v.feedSection())
	}
	return content, nil
}

// overviewBlocks are what is wrong, and then the figures. There is at least one.
func overviewBlocks(v *Visit) []Block {
	var blocks []Block
	for _, common := range v.console.common {
		if common.Overview != nil {
			blocks = append(blocks, common.Overview(v)...)
		}
	}
	if len(blocks) == 0 {
		blocks = []Block{v.ChainFigures()}
	}
	if v.Reads(identity.OnCall) { // as the page of the cluster asks
		blocks = withAlarms(blocks, modules.Alarms(v.View))
	}
	notices, others := splitNotices(blocks)
	return slices.Concat(chainNotices(v), notices, others)
}

// decisionsWaiting counts as far as the menu does.
func decisionsWaiting(queue menuItem) string {
	words := Count(queue.Count, "decision waits", "decisions wait") + " for you"
	switch {
	case queue.Count > 99:
		return "More than 99 decisions wait for you"
	case !queue.AtLeast:
		return words
	case queue.Count == 0:
		return "There are too many pending items to count yours here"
	}
	return "At least " + words
}

// ChainFigures say how many entries the chain has and what its last check has found.
func (v *Visit) ChainFigures() Figures {
	return Figures{F("Ledger entries", Number(ledger.Size(v.View))), F("Chain", chainState(v))}
}

// chainState puts the finding first. Checks are periodic, so entries behind the last one are normal.
func chainState(v *Visit) HTML {
	scan, scanned := ledger.LatestScan(v.View)
	size := ledger.Size(v.View)
	switch {
	case scanned && !scan.OK:
		return Fail("Broken at entry " + Number(scan.BrokenAt))
	case size == 0:
		return Quiet("Nothing to check yet")
	case scan.To == 0:
		return Quiet("Not checked yet")
	case scan.To < size:
		return Text("No fault found <small>Checked %v, %v since</small>", v.When(scan.Recorded), Count(size-scan.To, "new entry", "new entries"))
	}
	return Text("No fault found <small>Checked %v</small>", v.When(scan.Recorded))
}
