package books

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

var (
	treasurers = []string{identity.Treasurer}
	freezers   = []string{identity.Treasurer, identity.ScreeningOfficer}
)

// desk has the tasks of staff in created ledgers.
var desk = &tasks.Desk{
	Path: "/ledger-tasks", Roles: []string{identity.Treasurer, identity.Accountant, identity.ScreeningOfficer},
	Kinds: map[string]tasks.Kind{
		book.ApprovePayout.Name:     {Describe: describeApproval},
		book.RejectPayout.Name:      {Describe: describeRejection},
		payment.SupplyAddress.Name:  {Describe: describeAddress},
		payment.ImportOutcomes.Name: {Describe: describeOutcome},
		book.BookLine.Name:          {Describe: describeBooking},
		payment.EndUnmatched.Name:   {Describe: describeDismissal},
		book.Post.Name:              {Describe: describeCorrection, Seen: balancesSeen},
		book.Reverse.Name:           {Describe: describeReversal, Seen: balancesSeen},
		book.ChangeAccount.Name:     {Describe: describeFreeze},
	},
}

// forms has the handlers that complete a task with what was typed.
type forms struct{ *console.Console }

func areas(c *console.Console) []api.Area {
	f := forms{c}
	return append(closingAreas(c), desk.Areas(c,
		tasks.Route(desk, c, "/address", f.completeAddress),
		tasks.Route(desk, c, "/outcome", f.completeOutcome),
		tasks.Route(desk, c, "/booking", f.completeBooking),
		tasks.Route(desk, c, "/dismissal", f.completeDismissal),
		tasks.Route(desk, c, "/correction", f.completeCorrection),
	)...)
}
