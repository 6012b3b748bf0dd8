package issuing

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// stopping has the transition by which an issue follows each stop of its number.
var stopping = map[Status]transition{Frozen: followingFreeze, Blocked: followingBlock}

// ForPayment returns the card as an authorization must judge it: with the stop of its number, and
// with an incident of any issue that exposes the number. The result is not for storing.
func (c Card) ForPayment(r store.Reader) Card {
	issues := c.issues(r)
	if len(issues) == 1 {
		return c
	}
	if c.Status == Active {
		c.Status = cmp.Or(stopOf(issues), Active)
	}
	if !c.Reported.exposes() {
		c.Reported = cmp.Or(exposure(issues), c.Reported)
	}
	return c
}

// issues lists all issues of the card's number, the oldest first. The card itself is among them, so
// the caller sees what is changed through the list.
func (c *Card) issues(r store.Reader) []*Card {
	neverRenewed := c.Issue == 0 && c.Successor == 0
	if neverRenewed || legacyIssuesStandAlone(r) {
		return []*Card{c}
	}
	var list []*Card
	for _, issue := range Issues(r, c.Tenant, c.PAN.Hash) {
		list = append(list, &issue)
	}
	list[c.Issue] = c
	return list
}

// openIssues lists the issues that are not closed. An expired one is among them, since it can be renewed.
func (c *Card) openIssues(r store.Reader) []*Card {
	return slices.DeleteFunc(c.issues(r), func(issue *Card) bool { return issue.Status == Closed })
}

// exposure returns the incident by which strangers may have the number, or "" if none is reported.
func exposure(issues []*Card) Incident {
	for _, issue := range issues {
		if issue.Reported.exposes() {
			return issue.Reported
		}
	}
	return ""
}

// stopOf returns Blocked or Frozen if that holds for a number, and otherwise "". An open report that
// does not expose the number freezes only its own issue.
func stopOf(issues []*Card) (stop Status) {
	if exposure(issues) != "" {
		stop = Frozen
	}
	for _, issue := range issues {
		switch {
		case issue.Status == Closed:
		case issue.Stop == Blocked, issue.Status == Blocked:
			return Blocked
		case issue.Stop == Frozen, issue.Status == Frozen && issue.Report == 0:
			stop = Frozen
		}
	}
	return stop
}

// spreadStop passes what stops one issue on to every open issue of the number.
func (c *Card) spreadStop(ctx *fsm.Context) error {
	if legacyIssuesStandAlone(ctx) {
		return nil
	}
	stop := stopOf(c.issues(ctx))
	if stop == "" {
		return nil
	}
	return c.stopNumber(ctx, stop, "")
}

// stopNumber freezes or blocks every open issue of the number.
func (c *Card) stopNumber(ctx *fsm.Context, stop Status, reason string) error {
	for _, issue := range c.openIssues(ctx) {
		if issue.Stop == stop {
			continue
		}
		issue.Stop = stop
		issue.save(ctx)
		if err := stopping[stop].apply(ctx, issue, reason); err != nil {
			return err
		}
	}
	return nil
}

// resumeNumber lifts the stop of the number. An issue with an open report is frozen afterwards.
func (c *Card) resumeNumber(ctx *fsm.Context, reason string) error {
	for _, issue := range c.openIssues(ctx) {
		if issue.Stop != "" {
			issue.Stop = ""
			issue.save(ctx)
		}
		step := resuming
		if issue.Report != 0 {
			step = awaitingReport
		}
		if step.allows(issue) != nil {
			continue
		}
		if err := step.apply(ctx, issue, reason); err != nil {
			return err
		}
	}
	return nil
}

// closeNumber closes every open issue of the number.
func (c *Card) closeNumber(ctx *fsm.Context, reason string) error {
	for _, issue := range c.openIssues(ctx) {
		if err := closing.apply(ctx, issue, reason); err != nil {
			return err
		}
	}
	return nil
}

// inUse returns the card itself or, if it is closed, the newest issue of its number that is not.
func (c *Card) inUse(r store.Reader) *Card {
	open := c.openIssues(r)
	if c.Status != Closed || len(open) == 0 {
		return c
	}
	return open[len(open)-1]
}
