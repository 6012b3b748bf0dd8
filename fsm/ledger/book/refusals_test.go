package book_test

import (
	"slices"
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/store"
)

var move = bank.Move

func draft(postings ...book.Posting) book.Draft { return book.Draft{Postings: postings} }

func reference(text string, facts byte) book.Reference {
	return book.Reference{Text: text, Facts: []byte{facts}}
}

// shop is a ledger in which ann has got 1,000 by the transaction paid, and 300 of that are held for bob.
type shop struct {
	*bank.Bank
	paid book.Booked
	hold store.ID
}

func openShop(b *bank.Bank, name string) *shop {
	b.Helper()
	b.CreateLedger(name)
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	b.OpenAccounts(ledger.Asset, "EUR", 0, "till")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "bob")
	b.OpenAccounts(ledger.Equity, "EUR", book.Unlimited, "owner")
	b.OpenAccounts(ledger.Liability, "USD", 0, "dollars")
	paid := fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: []book.Posting{move("cash", "ann", 1000)}, Reference: reference("paid", 1)})
	held := fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: move("ann", "bob", 300), Reference: reference("held", 1)})
	return &shop{b, paid, held.State.ID}
}

// status freezes or closes an account, and returns its name.
func (s *shop) status(name string, status ledger.Flags) string {
	fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: name, SetStatus: true, Status: status})
	return name
}

// capped lets no more than its balance stand on an account, and returns its name.
func (s *shop) capped(name string) string {
	fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: name, Ceiling: new(ledger.Amount)})
	return name
}

// full returns an account whose credits cannot grow. Nor can the debits of owner.
func (s *shop) full() string {
	s.BookSum("owner", "bob", most)
	return "bob"
}

// closedDay closes the books through yesterday, and returns that day.
func (s *shop) closedDay() ledger.Day {
	return fsmtest.Must(s.Machine, book.ClosePeriod, book.Closing{Ledger: "shop", Through: s.paid.Day - 1}).Through
}

// requestCorrection has an accountant ask for a posting from ann to owner.
func (s *shop) requestCorrection(day ledger.Day) {
	defer s.As(s.Actor)
	who := s.Register("accountant@example.org")
	bank.By(s.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: identity.Accountant})
	s.Set(settings.FourEyes.Name, "1")
	bank.By(s.Bank, who, clerk.Do, clerk.TaskOf("shop", book.Post, book.Draft{Postings: []book.Posting{move("ann", "owner", 1)}, Day: day}))
}

func (s *shop) released() store.ID {
	return fsmtest.Must(s.Machine, book.ReleaseHold, book.Releasing{ID: s.hold}).State.ID
}

// cases are inputs by the code that refuses them.
type cases[In any] map[string]func(*shop) In

// refusals runs each case in a shop of its own, and adds one by an actor without a key.
func refusals[In, Out any](c fsm.Command[In, Out], stranger string, inputs cases[In]) (all []bank.Refusal) {
	for code, input := range inputs {
		all = append(all, bank.On(c.Name, code, func(b *bank.Bank) error { return bank.Submit(b, c, input(openShop(b, "shop"))) }))
	}
	return append(all, bank.On(c.Name, stranger, func(b *bank.Bank) error { return bank.Submit(b, c, *new(In)) }))
}

// refusedPostings are refused wherever a posting is given.
var refusedPostings = cases[book.Posting]{
	"account_not_found":  func(*shop) book.Posting { return move("ann", "nobody", 1) },
	"currency_mismatch":  func(*shop) book.Posting { return move("ann", "dollars", 1) },
	"insufficient_funds": func(*shop) book.Posting { return move("ann", "till", 1) },
	"account_frozen":     func(s *shop) book.Posting { return move("ann", s.status("cash", ledger.Frozen), 1) },
	"account_closed":     func(s *shop) book.Posting { return move("ann", s.status("owner", ledger.Closed), 1) },
	"amount_overflow":    func(s *shop) book.Posting { return move("ann", s.full(), 1) },
}

// wrapped makes larger inputs of cases, and adds more cases, which replace those of the same code.
func wrapped[Part, In any](parts cases[Part], wrap func(*shop, Part) In, more cases[In]) cases[In] {
	for code, part := range parts {
		if more[code] == nil {
			more[code] = func(s *shop) In { return wrap(s, part(s)) }
		}
	}
	return more
}

func postingRefusals() []bank.Refusal {
	one := []book.Posting{move("ann", "bob", 1)}
	drafts := wrapped(refusedPostings, func(_ *shop, p book.Posting) book.Draft { return draft(p) }, cases[book.Draft]{
		"reference_conflict":      func(*shop) book.Draft { return book.Draft{Postings: one, Reference: reference("paid", 2)} },
		"date_in_future":          func(s *shop) book.Draft { return book.Draft{Postings: one, Day: s.paid.Day + 1} },
		"period_closed":           func(s *shop) book.Draft { return book.Draft{Postings: one, Day: s.closedDay()} },
		"ceiling_exceeded":        func(s *shop) book.Draft { return draft(move("ann", s.capped("bob"), 1)) },
		"screening_not_clear":     func(*shop) book.Draft { return book.Draft{Postings: one, Screening: "scr_0"} },
		"transfer_already_booked": func(s *shop) book.Draft { return draft(s.bookedTransfer()) },
		"assertion_failed":        func(*shop) book.Draft { return book.Draft{Postings: one, Asserts: []book.Balance{{Account: "bob"}}} },
	})
	atomic := func(_ *shop, d book.Draft) book.Batch { return book.Batch{Drafts: []book.Draft{d}, Atomic: true} }
	batches := wrapped(drafts, atomic, cases[book.Batch]{fsm.ErrKeyReused.Code: func(*shop) book.Batch {
		return book.Batch{Atomic: true, Drafts: []book.Draft{{Postings: one, Once: &fsm.Once{}}, {Postings: one, Once: &fsm.Once{BodyHash: [32]byte{1}}}}}
	}})
	return append(refusals(book.Post, "read_only", drafts), refusals(book.PostBatch, "read_only", batches)...)
}

func reversalRefusals() []bank.Refusal {
	paid := func(s *shop, d book.Draft) book.Reversal { return book.Reversal{ID: s.paid.ID, Draft: d} }
	return refusals(book.Reverse, "read_only", cases[book.Reversal]{
		"transaction_not_found": func(s *shop) book.Reversal { return book.Reversal{ID: s.paid.Entry} },
		"invalid_request":       func(s *shop) book.Reversal { return paid(s, book.Draft{Day: s.paid.Day - 1}) },
		"date_in_future":        func(s *shop) book.Reversal { return paid(s, book.Draft{Day: s.paid.Day + 1}) },
		"reference_conflict":    func(s *shop) book.Reversal { return paid(s, book.Draft{Reference: reference("paid", 2)}) },
		"insufficient_funds":    func(s *shop) book.Reversal { return paid(s, draft()) },
		"account_frozen":        func(s *shop) book.Reversal { s.status("ann", ledger.Frozen); return paid(s, draft()) },
		"amount_overflow":       func(s *shop) book.Reversal { return book.Reversal{ID: s.Book(move(s.full(), "ann", 1)).ID} },
		"ceiling_exceeded":      func(s *shop) book.Reversal { return book.Reversal{ID: s.Book(move(s.capped("ann"), "bob", 1)).ID} },
		"transaction_has_line":  func(s *shop) book.Reversal { return book.Reversal{ID: s.line(s.matched()).State.Transaction} },
		"period_closed": func(s *shop) book.Reversal {
			old := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("cash", "bob", 1)}, Day: s.paid.Day - 2})
			return book.Reversal{ID: old.ID, Draft: book.Draft{Day: s.closedDay()}, Force: true}
		},
		"exceeds_original": func(s *shop) book.Reversal {
			return book.Reversal{ID: s.paid.ID, Postings: []book.Posting{move("ann", "cash", 1001)}}
		},
		"already_reversed": func(s *shop) book.Reversal {
			return book.Reversal{ID: fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: s.paid.ID, Force: true}).Reverses}
		},
		"account_closed": func(s *shop) book.Reversal {
			s.Book(move("ann", "bob", 1))
			back := s.Book(move("bob", "ann", 1))
			s.released()
			s.status("bob", ledger.Closed)
			return book.Reversal{ID: back.ID, Force: true}
		},
	})
}

func holdRefusals() []bank.Refusal {
	place := func(_ *shop, p book.Posting) book.Placing { return book.Placing{Posting: p} }
	all := refusals(book.PlaceHold, "read_only", wrapped(refusedPostings, place, cases[book.Placing]{
		"invalid_request":     func(s *shop) book.Placing { return place(s, move("cash", "ann", 1)) },
		"insufficient_funds":  func(s *shop) book.Placing { return place(s, move("ann", "bob", 701)) },
		"account_frozen":      func(s *shop) book.Placing { return place(s, move(s.status("ann", ledger.Frozen), "bob", 1)) },
		"amount_overflow":     func(s *shop) book.Placing { return place(s, move("owner", s.full(), 1)) },
		"reference_conflict":  func(*shop) book.Placing { return book.Placing{Reference: reference("held", 2)} },
		"screening_not_clear": func(*shop) book.Placing { return book.Placing{Screening: "scr_0"} },
	}))
	capture := func(s *shop, p book.Posting) book.Capture {
		return book.Capture{ID: s.hold, Postings: []book.Posting{p}}
	}
	all = append(all, refusals(book.CaptureHold, "read_only", wrapped(refusedPostings, capture, cases[book.Capture]{
		"hold_not_found":      func(*shop) book.Capture { return book.Capture{ID: "hld_0"} },
		"hold_ended":          func(s *shop) book.Capture { return book.Capture{ID: s.released()} },
		"hold_of_payout":      func(s *shop) book.Capture { return book.Capture{ID: s.holdOfPayout()} },
		"ceiling_exceeded":    func(s *shop) book.Capture { return capture(s, move("ann", s.capped("bob"), 1)) },
		"reference_conflict":  func(s *shop) book.Capture { return book.Capture{ID: s.hold, Reference: reference("paid", 2)} },
		"date_in_future":      func(s *shop) book.Capture { return book.Capture{ID: s.hold, Day: s.paid.Day + 1} },
		"period_closed":       func(s *shop) book.Capture { return book.Capture{ID: s.hold, Day: s.closedDay()} },
		"screening_not_clear": func(s *shop) book.Capture { return book.Capture{ID: s.outdatedHold()} },
		"transfer_already_booked": func(s *shop) book.Capture {
			return book.Capture{ID: s.hold, Also: []book.Posting{s.bookedTransfer()}}
		},
		"exceeds_hold":    func(s *shop) book.Capture { return book.Capture{ID: s.hold, Amount: 301} },
		"invalid_request": func(s *shop) book.Capture { return capture(s, move("owner", "bob", 1)) },
	}))...)
	return append(all, refusals(book.ReleaseHold, "read_only", cases[book.Releasing]{
		"hold_not_found": func(*shop) book.Releasing { return book.Releasing{ID: "hld_0"} },
		"hold_ended":     func(s *shop) book.Releasing { return book.Releasing{ID: s.released()} },
		"hold_of_payout": func(s *shop) book.Releasing { return book.Releasing{ID: s.holdOfPayout()} },
	})...)
}

func changeRefusals() []bank.Refusal {
	all := refusals(book.AdjustHold, "read_only", cases[book.Adjustment]{
		"hold_not_found":      func(*shop) book.Adjustment { return book.Adjustment{ID: "hld_0"} },
		"hold_ended":          func(s *shop) book.Adjustment { return book.Adjustment{ID: s.released()} },
		"hold_of_payout":      func(s *shop) book.Adjustment { return book.Adjustment{ID: s.holdOfPayout()} },
		"invalid_request":     func(s *shop) book.Adjustment { return book.Adjustment{ID: s.hold, SetExpiry: true, ExpiresAt: 1} },
		"insufficient_funds":  func(s *shop) book.Adjustment { return book.Adjustment{ID: s.hold, Amount: 1001} },
		"screening_not_clear": func(s *shop) book.Adjustment { return book.Adjustment{ID: s.outdatedHold(), Amount: 101} },
		"account_frozen": func(s *shop) book.Adjustment {
			s.status("ann", ledger.Frozen)
			return book.Adjustment{ID: s.hold, Amount: 301}
		},
		"amount_overflow": func(s *shop) book.Adjustment {
			small := fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: move("owner", "ann", 1)})
			s.BookSum("owner", "bob", most-1)
			return book.Adjustment{ID: small.State.ID, Amount: 5}
		},
	})
	annotations := func(unknown string, of func(*shop) string) cases[book.Annotation] {
		return cases[book.Annotation]{
			unknown:            func(*shop) book.Annotation { return book.Annotation{Of: "nobody"} },
			"metadata_changed": func(s *shop) book.Annotation { return book.Annotation{Of: of(s)} },
			"invalid_request": func(s *shop) book.Annotation {
				return book.Annotation{Of: of(s), Read: book.Stamp(""), Texts: book.Texts{Tags: make([]store.Bytes16, book.MaxPairs+1)}}
			},
		}
	}
	byOperator := func(c book.Currency) func(*shop) book.Currency {
		return func(s *shop) book.Currency {
			s.As(bank.Root)
			return c
		}
	}
	return slices.Concat(all,
		refusals(book.AnnotateAccount, "read_only", annotations("account_not_found", func(*shop) string { return "ann" })),
		refusals(book.AnnotateTransaction, "read_only", annotations("transaction_not_found", func(s *shop) string { return s.paid.ID })),
		refusals(book.DefineCurrencyIn, "not_permitted", cases[book.Currency]{
			"ledger_not_found": byOperator(book.Currency{Ledger: "none"}),
			"read_only":        byOperator(book.Currency{Ledger: identity.AEVION}),
			"currency_exists":  byOperator(book.Currency{Ledger: "shop", Code: "EUR", Decimals: 3}),
		}))
}

func closingRefusals() []bank.Refusal {
	return append(refusals(book.HashBalances, "not_permitted", nil), refusals(book.ClosePeriod, "not_permitted", cases[book.Closing]{
		"not_permitted":    func(s *shop) book.Closing { return book.Closing{Ledger: identity.AEVION, Through: s.paid.Day - 1} },
		"ledger_not_found": func(s *shop) book.Closing { s.As(bank.Root); return book.Closing{Ledger: book.Platform} },
		"date_in_future":   func(s *shop) book.Closing { return book.Closing{Ledger: "shop", Through: s.paid.Day} },
		"period_closed":    func(s *shop) book.Closing { return book.Closing{Ledger: "shop", Through: s.closedDay()} },
		"approval_pending": func(s *shop) book.Closing {
			s.requestCorrection(s.paid.Day - 1)
			return book.Closing{Ledger: "shop", Through: s.paid.Day - 1}
		},
		"history_not_indexed": func(s *shop) book.Closing {
			s.Set("COFFER_TIMEZONE", "Asia/Almaty")
			s.As(bank.Root)
			return book.Closing{Ledger: identity.AEVION, Through: s.paid.Day - 1}
		},
	})...)
}

func TestEveryRejectionOfALedgerIsReached(t *testing.T) {
	all := slices.Concat(postingRefusals(), reversalRefusals(), holdRefusals(), changeRefusals(), closingRefusals(), screeningRefusals(), bankRefusals())
	all = append(all, refusals(book.Create, "not_permitted", cases[book.Creation]{
		"ledger_exists":   func(s *shop) book.Creation { s.As(bank.Root); return book.Creation{Name: identity.AEVION} },
		"invalid_request": func(s *shop) book.Creation { s.As(bank.Root); return book.Creation{} },
	})...)
	all = append(all, refusals(book.IssueKey, "not_permitted", cases[book.KeyOrder]{
		book.ErrNoLedger.Code: func(s *shop) book.KeyOrder { s.As(bank.Root); return book.KeyOrder{Ledger: book.Platform} },
		identity.ErrTooManyKeys.Code: func(s *shop) book.KeyOrder {
			s.As(bank.Root)
			order := book.KeyOrder{Ledger: "shop", Key: bank.LedgerKey}
			for i := range identity.MaxKeys - 1 {
				order.Key.Name = strconv.Itoa(i)
				fsmtest.Must(s.Machine, book.IssueKey, order)
			}
			return order
		},
	})...)
	all = append(all, refusals(book.AllowKey, "not_permitted", nil)...)
	all = append(all, importRefusals()...)
	all = append(all, refusals(book.RevokeKey, "not_permitted", cases[identity.EndKey]{
		identity.ErrNoKey.Code: func(s *shop) identity.EndKey { s.As(bank.Root); return identity.EndKey{ID: "key_0"} },
	})...)
	all = append(all, refusals(book.DefineCurrency, "read_only", cases[book.Currency]{
		"currency_exists": func(*shop) book.Currency { return book.Currency{Code: "EUR", Decimals: 3} },
	})...)
	all = append(all, refusals(book.OpenAccount, "read_only", cases[book.Opening]{
		"account_exists":   func(*shop) book.Opening { return book.Opening{Name: "ann", Kind: ledger.Liability, Currency: "USD"} },
		"unknown_currency": func(*shop) book.Opening { return book.Opening{Name: "eve", Kind: ledger.Liability, Currency: "POINTS"} },
	})...)
	all = append(all, refusals(book.ChangeAccount, "read_only", cases[book.Change]{
		"account_not_found": func(*shop) book.Change { return book.Change{Name: "nobody"} },
		"account_frozen": func(s *shop) book.Change {
			s.party("olga", "Olga", "owner")
			return book.Change{Name: "owner", SetStatus: true, Status: ledger.Closed}
		},
		"approval_pending": func(s *shop) book.Change {
			s.requestCorrection(s.paid.Day)
			return book.Change{Name: "owner", SetStatus: true, Status: ledger.Closed}
		},
		"account_not_empty": func(*shop) book.Change { return book.Change{Name: "ann", SetStatus: true, Status: ledger.Closed} },
	})...)
	bank.CheckRefusals(t, "book.", all)
}
