package books

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
)

// message words one refusal for each kind of reader. A text is empty where its reader gets a page of
// their own, or never meets the refusal.
type message struct {
	operator string // on the command line, which prints the details of the refusal behind it
	staff    string // in the console, as a whole sentence
}

var messages = map[string]message{
	book.ErrNoLedger.Code:     {operator: "There is no such ledger:", staff: "There is no such ledger."},
	book.ErrNoAccount.Code:    {operator: "The ledger has no such account:"},
	book.ErrNoPeriod.Code:     {operator: "The ledger has no such period:"},
	book.ErrFuture.Code:       {operator: "The period is not over, so it cannot be closed yet. In the ledger's time zone today is", staff: "This day is not over in the ledger’s time zone."},
	book.ErrPeriodClosed.Code: {operator: "The books are closed already through", staff: "This day is closed already."},
	fsm.ErrNotPermitted.Code:  {staff: "Only an accountant can close a period."},
	ledger.ErrTooLarge.Code:   {operator: "A sum exceeds 2^63-1 minor units, the largest that Coffer can calculate."},
	ErrUnsuitable.Code:        {operator: "The format cannot hold this statement:"},
	ErrNotCopied.Code:         {operator: "The ledger was not copied, because"},
	approval.ErrPending.Code: {
		operator: "The period was not closed, because requests that would book into it wait for approval. First approve or reject these, in the console or with coffer approval:",
		staff:    "Requests that would book into this period wait for approval. Approve or reject them first.",
	},
	ErrPending.Code: {operator: "No signed checkpoint covers the closing of this period yet. " +
		"Try again shortly. If this persists, check the signing keys and, if you asked for witnesses (outside cosigners), that they sign."},
	ledger.ErrNotReady.Code: {
		operator: "The transaction history is being indexed, after an upgrade or a change of COFFER_TIMEZONE. Try again later.",
		staff:    "The transaction history is being indexed. Try again later.",
	},
}

// OperatorCodes word the refusals of the books on the admin socket.
func OperatorCodes() api.Codes { return codes(func(m message) string { return m.operator }) }

// StaffCodes word the refusals of the books in the console.
func StaffCodes() api.Codes { return codes(func(m message) string { return m.staff }) }

// StaffMessage is the text of StaffCodes for one code, for a form that refuses before it asks.
func StaffMessage(code string) string { return messages[code].staff }

func codes(text func(message) string) api.Codes {
	all := api.Codes{}
	for code, m := range messages {
		if text(m) != "" {
			all[code] = api.Answer{Message: text(m)}
		}
	}
	return all
}
