package book_test

import (
	"slices"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// whenBound binds the shop before each case, and adds the case of a shop that is not bound.
func whenBound[In any](inputs cases[In]) cases[In] {
	all := cases[In]{"no_bank_account": func(*shop) In { return *new(In) }}
	for code, input := range inputs {
		all[code] = func(s *shop) In { return input(s.bound()) }
	}
	return all
}

// byOperator lets an operator submit each input.
func byOperator[In any](inputs cases[In]) cases[In] {
	all := cases[In]{}
	for code, input := range inputs {
		all[code] = func(s *shop) In {
			in := input(s.bound())
			s.As(bank.Root)
			return in
		}
	}
	return all
}

func (s *shop) holdOfPayout() store.ID {
	return s.payout(s.bound().PayOut("p", "ann", 1)).State.Out.Hold
}

// matched gives the transaction paid a line, and returns that.
func (s *shop) matched() store.ID {
	return s.bound().StateLine(1000, payment.Receipt{Transactions: []string{"paid"}})
}

func lineRefusals() []bank.Refusal {
	beside := func(s *shop, p book.Posting) book.LineBooking {
		return book.LineBooking{Line: s.StateLine(5, payment.Receipt{}), Postings: []book.Posting{move("cash", "ann", 5), p}}
	}
	match := func(s *shop, id string) book.LineBooking {
		return book.LineBooking{Line: s.StateLine(1000, payment.Receipt{}), Transaction: id}
	}
	return refusals(book.BookLine, "read_only", whenBound(wrapped(refusedPostings, beside, cases[book.LineBooking]{
		"line_not_found":        func(*shop) book.LineBooking { return book.LineBooking{Line: "lin_0"} },
		"line_ended":            func(s *shop) book.LineBooking { return book.LineBooking{Line: s.matched()} },
		"line_mismatch":         func(s *shop) book.LineBooking { return beside(s, move("ann", "cash", 1)) },
		"account_frozen":        func(s *shop) book.LineBooking { return beside(s, move(s.status("owner", ledger.Frozen), "ann", 1)) },
		"ceiling_exceeded":      func(s *shop) book.LineBooking { return beside(s, move("ann", s.capped("bob"), 1)) },
		"transaction_not_found": func(s *shop) book.LineBooking { return match(s, "tx_0") },
		"payout_not_found": func(s *shop) book.LineBooking {
			return paying(s.StateLine(-5, payment.Receipt{}), book.OfPayout{ID: "po_0"})
		},
		"line_may_be_payout": func(s *shop) book.LineBooking {
			s.submitted("ann", 5)
			return book.LineBooking{Line: s.StateLine(-5, payment.Receipt{}), Postings: []book.Posting{move("ann", "cash", 5)}}
		},
		"booking_exceeds_line": func(s *shop) book.LineBooking {
			s.actForLinesOnly()
			return beside(s, move("ann", "bob", 6))
		},
		"line_undone": func(s *shop) book.LineBooking {
			line := s.booksCredit("bob", 5)
			s.undo(line)
			return posting(line, move("cash", "ann", 5))
		},
		"transaction_has_line": func(s *shop) book.LineBooking {
			s.matched()
			return match(s, s.paid.ID)
		},
		"bank_account_retired": func(s *shop) book.LineBooking {
			s.withSavings().retire("savings")
			return book.LineBooking{Line: s.lineAt("savings", 5, payment.Receipt{}), Payer: "sealed"}
		},
		"line_waits_for_screening": func(s *shop) book.LineBooking {
			s.listed()
			return match(s, s.paid.ID)
		},
	})))
}

func payoutRefusals() []bank.Refusal {
	from := func(debit string) book.PayoutOrder { return bank.PayoutOrder("p", debit, 1) }
	orders := cases[book.PayoutOrder]{
		"account_not_found":  func(*shop) book.PayoutOrder { return from("nobody") },
		"invalid_request":    func(*shop) book.PayoutOrder { return from("till") },
		"insufficient_funds": func(*shop) book.PayoutOrder { return from("bob") },
		"account_frozen":     func(s *shop) book.PayoutOrder { return from(s.status("ann", ledger.Frozen)) },
		"account_closed":     func(s *shop) book.PayoutOrder { return from(s.status("owner", ledger.Closed)) },
		"currency_mismatch": func(s *shop) book.PayoutOrder {
			s.OpenAccounts(ledger.Revenue, "USD", 0, "fees")
			return feeOrder("p", "ann", 1, 1)
		},
		identity.ErrScopeMissing.Code: func(s *shop) book.PayoutOrder {
			s.actAsKeyWith(book.Pay)
			return feeOrder("p", "ann", 1, 1)
		},
		"amount_overflow": func(s *shop) book.PayoutOrder {
			s.full()
			return from("owner")
		},
		"bank_account_not_found": func(*shop) book.PayoutOrder { return orderFrom("savings", "p", 1) },
		"bank_account_retired": func(s *shop) book.PayoutOrder {
			s.withSavings().retire("savings")
			return orderFrom("savings", "p", 1)
		},
		"reference_conflict": func(s *shop) book.PayoutOrder {
			s.PayOut("p", "ann", 1)
			return book.PayoutOrder{Reference: reference("p", 2)}
		},
	}
	decisions := cases[book.OfPayout]{
		"payout_not_found":         func(*shop) book.OfPayout { return book.OfPayout{ID: "po_0"} },
		"invalid_state_transition": func(s *shop) book.OfPayout { return s.submitted("ann", 1) },
		"account_frozen": func(s *shop) book.OfPayout {
			s.listed()
			return s.PayOut("p", "ann", 101)
		},
	}
	return slices.Concat(refusals(book.OrderPayout, "read_only", whenBound(orders)), refusals(book.CancelPayout, "read_only", whenBound(decisions)),
		refusals(book.ApprovePayout, "not_permitted", byOperator(decisions)), refusals(book.RejectPayout, "not_permitted", byOperator(decisions)))
}

func retirementRefusals() []bank.Refusal {
	of := func(ledger, bankAccount string) book.Retirement {
		return book.Retirement{Ledger: ledger, BankAccount: bankAccount}
	}
	inputs := byOperator(cases[book.Retirement]{
		"ledger_not_found":       func(*shop) book.Retirement { return of("none", "main") },
		"read_only":              func(*shop) book.Retirement { return of(identity.AEVION, "main") },
		"no_bank_account":        func(s *shop) book.Retirement { return of(openShop(s.Bank, "other").Actor.Tenant, "main") },
		"bank_account_not_found": func(*shop) book.Retirement { return of("shop", "savings") },
		"bank_account_in_use":    func(*shop) book.Retirement { return of("shop", "main") },
	})
	return slices.Concat(refusals(book.Retire, "not_permitted", inputs), refusals(book.Unbind, "not_permitted", inputs))
}

func virtualAccountRefusals() []bank.Refusal {
	unknownAccount := func(*shop) book.Numbering { return book.Numbering{Name: "nobody", Number: "V1"} }
	unknownBank := func(*shop) book.Numbering { return book.Numbering{Name: "ann", Number: "V1", BankAccount: "savings"} }
	removals := whenBound(cases[book.Numbering]{
		"account_not_found":         unknownAccount,
		"bank_account_not_found":    unknownBank,
		"virtual_account_not_found": func(*shop) book.Numbering { return book.Numbering{Name: "ann"} },
	})
	removals["no_bank_account"] = func(*shop) book.Numbering { return book.Numbering{Name: "ann"} }
	return slices.Concat(
		refusals(book.RemoveVirtualAccount, "read_only", removals),
		refusals(book.SetVirtualAccount, "read_only", whenBound(cases[book.Numbering]{
			"account_not_found":      unknownAccount,
			"bank_account_not_found": unknownBank,
			"invalid_request":        func(*shop) book.Numbering { return book.Numbering{Name: "cash", Number: "V1"} },
			"virtual_account_taken": func(s *shop) book.Numbering {
				fsmtest.Must(s.Machine, book.SetVirtualAccount, book.Numbering{Name: "bob", Number: "V1"})
				return book.Numbering{Name: "ann", Number: "V1"}
			},
		})))
}

func bankRefusals() []bank.Refusal {
	return slices.Concat(lineRefusals(), undoRefusals(), payoutRefusals(), retirementRefusals(), virtualAccountRefusals(),
		refusals(book.Bind, "not_permitted", byOperator(cases[book.Binding]{
			"ledger_not_found": func(*shop) book.Binding { return bank.Binding("none") },
			"read_only":        func(*shop) book.Binding { return bank.Binding(identity.AEVION) },
			"cannot_bind":      func(s *shop) book.Binding { return bank.Binding(openShop(s.Bank, "other").Actor.Tenant) },
		})),
		refusals(book.GiveReference, "read_only", whenBound(cases[book.OfAccount]{
			"account_not_found":      func(*shop) book.OfAccount { return book.OfAccount{Name: "nobody"} },
			"invalid_request":        func(*shop) book.OfAccount { return book.OfAccount{Name: "cash"} },
			"bank_account_not_found": func(*shop) book.OfAccount { return book.OfAccount{Name: "ann", BankAccount: "savings"} },
			"bank_account_retired": func(s *shop) book.OfAccount {
				s.withSavings().retire("savings")
				return book.OfAccount{Name: "ann", BankAccount: "savings"}
			},
			"bank_reference_refused": func(*shop) book.OfAccount { return book.OfAccount{Name: "ann", Reference: "RF1"} },
		})))
}

func (s *shop) bound() *shop {
	s.Helper()
	bank.By(s.Bank, bank.Root, book.Bind, bank.Binding("shop"))
	return s
}

func (s *shop) payIn(account string) payment.Receipt {
	return payment.Receipt{Reference: fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: account}).Reference}
}
