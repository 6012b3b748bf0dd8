package staff

import (
	"iter"
	"math"
	"slices"
	"strconv"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/console"
	"coffer/store"
)

// waitingStatus selects all that staff have to decide.
const waitingStatus = "waiting"

// queues are the statuses of the filter that have an index.
var queues = map[string]funds.Queue{
	waitingStatus: funds.AllWaiting, string(funds.PendingQueue): funds.PendingQueue, string(funds.FlaggedQueue): funds.FlaggedQueue,
}

func showTransactions(v *console.Visit) (console.Content, error) {
	if id := v.Param("id"); id != "" {
		return console.Content{Redirect: path("transactions", id)}, nil
	}
	return transactionList(v).Show(v)
}

func transactionList(v *console.Visit) console.List[funds.Transaction] {
	return console.List[funds.Transaction]{
		Statuses: choices(waitingStatus, funds.Pending, funds.Status(funds.FlaggedQueue), funds.Posted, funds.Declined, funds.Reversed),
		Fields:   []console.Field{{Name: "user", Type: "hidden", Value: v.Param("user")}},
		Cursor:   "after",
		Rows: func(s *console.Selection, after string) iter.Seq2[string, funds.Transaction] {
			readRetained(v)
			return transactionRows(v, s, after)
		},
		Fits: func(s *console.Selection, t funds.Transaction) bool {
			return t.ID != "" && !t.ConcernsPerson(v.View, reader(v)) && hasStatus(&t, s.Status) && s.Admits(console.ValueOf(t.Amount, t.Currency))
		},
		Record: func(t funds.Transaction) console.Record { return transactionRecord(v, &t) },
		Page: func(s *console.Selection, rows []funds.Transaction, older string) console.Content {
			return transactionsPage(v, s, rows, older)
		},
	}
}

func hasStatus(t *funds.Transaction, status string) bool {
	switch status {
	case waitingStatus:
		return t.Status == funds.Pending || flagged(t)
	case string(funds.FlaggedQueue):
		return flagged(t)
	}
	return status == "" || status == string(t.Status)
}

// transactionRows reads a customer's list or a queue where one serves, and else the history of all.
func transactionRows(v *console.Visit, s *console.Selection, after string) iter.Seq2[string, funds.Transaction] {
	user := param(v, "user")
	queue, queued := queues[s.Status]
	indexed := console.Behind(after, func(after store.Cursor) iter.Seq2[store.Cursor, funds.Transaction] {
		if end := store.CursorBefore(store.Newest(s.Until)); s.Until != 0 && slices.Compare(after, end) < 0 {
			after = end
		}
		switch {
		case user == "":
			return funds.Waiting(v.View, queue, after)
		case queue == funds.AllWaiting:
			return funds.OfUser(v.View, user, after)
		}
		return funds.WaitingOf(v.View, user, queue, after)
	})
	return func(yield func(string, funds.Transaction) bool) {
		if user != "" || queued {
			indexed(func(place string, t funds.Transaction) bool { return t.CreatedAt >= s.Since && yield(place, t) })
			return
		}
		below, err := strconv.ParseUint(after, 10, 64)
		if err != nil {
			below = math.MaxUint64
		}
		funds.Begun(v.View, below, s.Since, s.Until)(func(number uint64, t funds.Transaction) bool { return yield(strconv.FormatUint(number, 10), t) })
	}
}

func transactionRecord(v *console.Visit, t *funds.Transaction) console.Record {
	description := nameOf(v, t.User)
	if text := v.People.Text(t.Description); text != "" && description != "" {
		description += ": " + text
	} else {
		description += text
	}
	return console.Record{
		Path: path("transactions", t.ID), ID: string(t.ID), At: t.CreatedAt, API: identity.VirtuOZ, Ledger: identity.VirtuOZ, Type: console.Words(t.Type),
		Status: string(t.Status), Values: []console.Value{console.ValueOf(t.Amount, t.Currency)}, Reference: t.External, Description: description,
	}
}

func transactionsPage(v *console.Visit, s *console.Selection, rows []funds.Transaction, older string) console.Content {
	table := console.Table{Empty: "No transactions were found.", Older: older, Columns: []console.Column{
		console.Main("What"), console.Free("Customer"), console.State("Status"), console.State("Since"), console.Amounts("Amount"),
	}}
	for _, t := range rows {
		table.Add(console.Link(path("transactions", t.ID), console.Words(t.Type)), person(v, t.User), transactionState(&t), v.Time(t.CreatedAt), console.Amount(t.Amount, t.Currency))
	}
	page := console.Content{Headline: counted(v, len(rows), older, "transaction", "transactions"), Lead: "The newest first.", Blocks: []console.Block{table}}
	if param(v, "user") != "" {
		return page
	}
	if _, queued := queues[s.Status]; queued {
		page.Headline = counted(v, len(rows), older, "transaction is waiting", "transactions are waiting")
	}
	page.Lead += " To see all transactions of one customer, or to make a manual entry, open that customer’s page."
	return page
}
