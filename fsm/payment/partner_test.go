package payment_test

import (
	"cmp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/store"
)

var atSocket = fsm.Actor{Kind: fsm.Operator, ID: "root"}

// ordered is a payout of 400 out of 1,000 that a bank has confirmed.
func ordered(p *bank.Partner) payment.Payment {
	p.OnBankRail().Book(payment.Funded, 1000, "in")
	p.Deposit(p.Pesos, 1000)
	return fsmtest.Must(p.Machine, payment.OrderPayout, bank.Payout(400, "first"))
}

// stated imports one line in pesos, and says what became of it.
func stated(p *bank.Partner, line payment.Receipt) string {
	line.Currency = cmp.Or(line.Currency, "COP")
	got := bank.By(p.Bank, atSocket, payment.CreditReceipts, payment.Receipts{Tenant: identity.Qash, Rail: payment.Bank, Rows: []payment.Receipt{line}}).Rows[0]
	if got.Repeated || got.Ended {
		return "known"
	}
	return cmp.Or(got.Reason, "new")
}

func orderRefusals() []bank.Refusal {
	on := func(code string, change func(*bank.Partner, *payment.Order)) bank.Refusal {
		return bank.OfPartner(payment.OrderPayout, code, func(p *bank.Partner) payment.Order {
			ordered(p)
			order := bank.Payout(400, "second")
			change(p, &order)
			return order
		})
	}
	return []bank.Refusal{
		on("invalid_api_key", func(p *bank.Partner, _ *payment.Order) { p.Register("eve@example.org") }),
		on("rail_unavailable", func(p *bank.Partner, _ *payment.Order) { p.Set("QASH_BANK_ACCOUNT", "") }),
		on("amount_overflow", func(p *bank.Partner, _ *payment.Order) { p.WearOut() }),
		on("wallet_not_found", func(p *bank.Partner, _ *payment.Order) { p.Identify(p.Enrol("bob")) }),
		on("payment_ref_conflict", func(_ *bank.Partner, o *payment.Order) { o.Reference, o.Facts = "first", "another account" }),
		on("insufficient_balance", func(_ *bank.Partner, o *payment.Order) { o.Payout.Transfer.Amount = 601 }),
		on("currency_mismatch", func(p *bank.Partner, o *payment.Order) { o.Payout.Transfer.From = p.Dollars }),
		on("insufficient_settlement_balance", func(p *bank.Partner, _ *payment.Order) { p.Book(payment.FundingReversed, 1, "back") }),
		bank.OfPartner(payment.PlaySandbox, "not_permitted", func(*bank.Partner) fsm.Nothing { return fsm.Nothing{} }),
	}
}

func manualRefusals() []bank.Refusal {
	on := func(code string, change func(*bank.Partner, *payment.Manual)) bank.Refusal {
		return bank.OfPartner(payment.BookByHand, code, func(p *bank.Partner) payment.Manual {
			m := payment.Manual{Kind: payment.PayoutReturned, Payout: ordered(p).ID, Partner: p.Tenant.ID, Amount: 400, Currency: "COP", External: "new"}
			p.As(bank.Ana)
			change(p, &m)
			return m
		})
	}
	return []bank.Refusal{
		on("partner_not_found", func(p *bank.Partner, m *payment.Manual) { p.As(p.Server); m.Kind = payment.Funded }),
		on("payout_not_found", func(p *bank.Partner, _ *payment.Manual) { p.As(p.Server) }),
		on("wallet_inactive", func(p *bank.Partner, m *payment.Manual) { p.Suspend(p.User, true); m.Kind = payment.PayoutSettled }),
		on("amount_mismatch", func(_ *bank.Partner, m *payment.Manual) { m.Amount++ }),
		on("payment_ref_conflict", func(p *bank.Partner, m *payment.Manual) {
			stated(p, payment.Receipt{External: "new", Amount: 400, Debit: true})
			m.Kind = payment.Funded
		}),
		on("stated_before", func(p *bank.Partner, m *payment.Manual) {
			line := payment.Stated{
				Line:    payment.Line{Number: 1, Day: payment.DayOf(p.Clock), Amount: 400, Currency: "COP"},
				Receipt: payment.Receipt{External: "stated", Reference: payment.PayInReference(p.Tenant)},
			}
			bank.By(p.Bank, atSocket, payment.RecordLines, payment.Step{Tenant: identity.Qash, Lines: []payment.Stated{line}})
			m.Kind = payment.Funded
		}),
		on("insufficient_settlement_balance", func(_ *bank.Partner, m *payment.Manual) { m.Kind = payment.Withdrawn }),
		on("invalid_state_transition", func(p *bank.Partner, m *payment.Manual) {
			fsmtest.Must(p.Machine, payment.BookByHand, *m)
			m.External = "again"
		}),
	}
}

func TestTheBankAnswersInAnyOrder(t *testing.T) {
	lines := map[string]payment.Receipt{
		"paid":       {External: "1", Amount: 400, Debit: true},
		"paid-again": {External: "2", Amount: 400, Debit: true},
		"less":       {External: "3", Amount: 399, Debit: true},
		"dollars":    {External: "4", Amount: 400, Debit: true, Currency: "USD"},
		"back":       {External: "5", Amount: 400, Reversal: true},
		"back-again": {External: "6", Amount: 400, Reversal: true},
		"undone":     {External: "1", Amount: 400, Reversal: true},
		"stranger":   {External: "7", Amount: 400},
		"changed":    {External: "1", Amount: 401, Debit: true},
	}
	for _, c := range []struct {
		name, steps, verdicts string
		status                payment.Status
		balance               ledger.Amount
	}{
		{"twice", "export paid paid", "new known", payment.Settled, 600},
		{"late", "export year paid year back", "new new", payment.Returned, 1000},
		{"before our own record of sending", "paid", "new", payment.Settled, 600},
		{"for another amount", "export less dollars", "amount_mismatch currency_mismatch", payment.Submitted, 600},
		{"with other facts under one id", "export paid changed", "new used_before", payment.Settled, 600},
		{"having paid twice", "export paid paid-again", "new state_mismatch", payment.Settled, 600},
		{"returning twice", "export paid back back back-again paid", "new new known state_mismatch known", payment.Returned, 1000},
		{"returning under the same id", "export paid undone undone paid", "new new known known", payment.Returned, 1000},
		{"with a credit of somebody who knows the digits", "export paid stranger", "new not_a_return", payment.Settled, 600},
		{"the return first", "export back paid paid", "new known known", payment.Failed, 1000},
		{"after people gave the money back", "export refund paid", "state_mismatch", payment.Failed, 1000},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := bank.New(t, fsmtest.Options{Unchecked: true}).NewPartner()
			out, verdicts := ordered(p), []string{}
			p.As(atSocket)
			for step := range strings.FieldsSeq(c.steps) {
				switch line := lines[step]; step {
				case "export":
					fsmtest.Must(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash})
				case "year":
					p.Advance(365 * store.Day)
				case "refund":
					bank.By(p.Bank, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.PayoutReturned, Payout: out.ID, External: "call"})
				default:
					line.Payout = strings.TrimPrefix(string(out.ID), "pay_")
					verdicts = append(verdicts, stated(p, line))
				}
			}
			p.Read(func(v *store.View) { out, _ = payment.Get(v, out.Tenant, out.ID) })
			p.Equal([]any{strings.Join(verdicts, " "), out.Status, p.Balance(p.Pesos)}, []any{c.verdicts, c.status, c.balance})
			fsmtest.Rejects(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}, payment.ErrNothingApproved)
			p.CheckInvariants()
		})
	}
}

func TestALineFundsOnePartnerOnce(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner().OnBankRail()
	own, rivals := payment.PayInReference(p.Tenant), payment.PayInReference(p.NewPartner().Tenant)
	p.Equal(stated(p, payment.Receipt{External: "1", Amount: 100, Reference: own}), "new")
	p.Equal(stated(p, payment.Receipt{External: "1", Amount: 100, Reference: own}), "known")
	p.Equal(stated(p, payment.Receipt{External: "1", Amount: 100, Reference: rivals}), payment.OtherFacts)
	p.Equal(stated(p, payment.Receipt{External: "2", Amount: 100, Reference: own, Currency: "EUR"}), payment.OtherCurrency)
	p.Equal(stated(p, payment.Receipt{External: "3", Amount: 100, Reference: own, Debit: true}), payment.NoPayout)
	p.Equal(stated(p, payment.Receipt{External: "4", Amount: 30, Reference: own, Debit: true, Reversal: true}), "new")

	nameless := payment.Receipt{External: "5", Amount: 5}
	p.Equal(stated(p, nameless), payment.NoPartner)
	p.Equal(stated(p, payment.Receipt{External: "5", Amount: 6, Reference: own}), payment.OtherFacts)
	p.Book(payment.Funded, 5, "5")
	p.Equal(stated(p, nameless), "known")
	p.Equal(p.Position().Balance, ledger.Amount(75))
}

func TestMoneyThatTheBankTookBackDoesNotLeave(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	ordered(p)
	p.Book(payment.FundingReversed, 1000, "back")
	p.As(atSocket)
	fsmtest.Rejects(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}, payment.ErrNothingApproved)
	p.Set("COFFER_SANDBOX", "1")
	fsmtest.Rejects(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}, payment.ErrNothingApproved)
	p.Book(payment.Funded, 1000, "again")
	p.Equal(fsmtest.Must(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}).Count, int64(1))
}

func TestNoPayoutOfABankSucceedsByTimer(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	ordered(p)
	p.Set("COFFER_SANDBOX", "1")
	p.Advance(store.Day)
	p.AsNode(func() { fsmtest.Must(p.Machine, payment.PlaySandbox, fsm.Nothing{}) })
	p.Equal(p.Position().Leaving, ledger.Amount(400))
}

func TestAReversalFindsItsFundingAndCountsOnce(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner().OnBankRail()
	for _, id := range []string{"1", "2", "3"} {
		p.Book(payment.Funded, 100, id)
	}
	reversal := func(id string) string {
		return stated(p, payment.Receipt{External: id, Amount: 100, Debit: true, Reversal: true})
	}
	p.Book(payment.FundingReversed, 100, "2")
	p.Book(payment.FundingReversed, 100, "an id of its own")
	p.Equal([]string{reversal("1"), reversal("1"), reversal("2"), reversal("an id of its own")}, []string{"new", "known", "known", "known"})
	p.Equal(p.Position().Balance, ledger.Amount(0))
}

func TestAnEntryCountsWholeOrInParts(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner().OnBankRail()
	line := func(id, partOf string) string {
		return stated(p, payment.Receipt{External: id, PartOf: partOf, Amount: 100, Reference: payment.PayInReference(p.Tenant)})
	}
	p.Equal([]string{line("a", ""), line("a#1", "a"), line("b#1", "b"), line("b", "")}, []string{"new", payment.OtherFacts, "new", "known"})
	p.As(bank.Ana)
	fsmtest.Rejects(p.Machine, payment.BookByHand, payment.Manual{Kind: payment.Funded, Partner: p.Tenant.ID, Amount: 100, Currency: "COP", External: "b"}, wallet.ErrRefConflict)
	p.Equal(p.Position().Balance, ledger.Amount(200))
}

func TestWhatHasFundedAPartnerReturnsNoPayout(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	back := payment.Outcome{Payout: ordered(p).ID, Returned: true, External: "in"}
	p.As(atSocket)
	fsmtest.Rejects(p.Machine, payment.ImportOutcomes, payment.Outcomes{Tenant: identity.Qash, Rows: []payment.Outcome{back}}, wallet.ErrRefConflict)
}

func TestWhatIsSaidToBePaidByHandIsNotExported(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	paid := payment.Manual{Kind: payment.PayoutSettled, Payout: ordered(p).ID, External: "desk"}
	asked := bank.By(p.Bank, bank.Ana, approval.AskFor, approval.ActOf("", payment.BookByHand, paid))
	p.As(atSocket)
	fsmtest.Rejects(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}, payment.ErrNothingApproved)
	bank.By(p.Bank, bank.Ben, approval.RejectWish, approval.Decide{ID: asked.Wish.ID})
	fsmtest.Must(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash})
}

func TestAPartnerInDebtWithdrawsNothing(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner().OnBankRail()
	p.Book(payment.Funded, 100, "in")
	p.As(bank.Ana)
	fsmtest.Must(p.Machine, payment.BookByHand, payment.Manual{Kind: payment.FundingReversed, Partner: p.Tenant.ID, Amount: 1, Currency: "USD", External: "back"})
	fsmtest.Rejects(p.Machine, payment.BookByHand, payment.Manual{Kind: payment.Withdrawn, Partner: p.Tenant.ID, Amount: 1, Currency: "COP", External: "out"}, settlement.ErrUncovered)
}

func TestAReturnFitsAWalletThatTakesNothingElse(t *testing.T) {
	p := bank.New(t, fsmtest.Options{Unchecked: true}).NewPartner()
	digits := strings.TrimPrefix(string(ordered(p).ID), "pay_")
	p.WearOut()
	p.Equal(stated(p, payment.Receipt{External: "back", Amount: 400, Reversal: true, Payout: digits}), "new")
}
