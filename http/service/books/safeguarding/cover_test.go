package safeguarding_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

// anyPosting lets post move money between any accounts of a tenant's own.
var anyPosting = fsm.Module{Name: "test", Commands: []fsm.Handler{fsm.Handle(post, func(ctx *fsm.Context, postings []ledger.Posting) (fsm.Nothing, error) {
	parts := strings.Split(string(postings[0].Debit), ":")
	_, err := ledger.Post(ctx, &ledger.Transaction{Tenant: parts[1], Module: "test", Kind: "test", Currency: parts[2], Postings: postings})
	return fsm.Nothing{}, err
})}}

func (d *desk) move(debit, credit string, amount ledger.Amount) {
	d.Helper()
	bank.By(d.Bank, bank.Root, post, []ledger.Posting{{Debit: store.ID(debit), Credit: store.ID(credit), Amount: amount}})
}

// causes has the subject of each alarm, and the first word of its reason.
func (d *desk) causes() string {
	d.Helper()
	alarms, err := d.open().Alarms()
	d.must(err)
	var causes []string
	for _, a := range alarms {
		cause, _, _ := strings.Cut(a.Reason, ":")
		causes = append(causes, a.Node+" "+cause)
	}
	return strings.Join(causes, ", ")
}

// exchanged has 50.00 USD at the bank. All were owed, until 40.00 of them were changed into an amount of another currency.
func exchanged(t *testing.T, currency string, amount ledger.Amount) *desk {
	t.Helper()
	d, _ := qash(bank.New(t, fsmtest.Options{}, anyPosting))
	d.currency = "USD"
	d.unstated = 5000
	d.state(1)
	d.move("bank:qash:USD", "settlement:qash:USD", 5000)
	d.move("settlement:qash:USD", "exchange:qash:USD", 4000)
	d.move("exchange:qash:"+currency, "settlement:qash:"+currency, amount)
	return d
}

func TestUSDCFromAnExchangeNeedsItsDollarsAtTheBank(t *testing.T) {
	d := exchanged(t, "USDC", 40_000_000)
	d.Equal(d.report(1).Cover, []safeguarding.Cover{{API: "qash", Currency: "USDC", Owed: 40_000_000, InDollars: 40_000_000}})
	d.Equal(d.causes(), "")

	d.books(2, -1, payment.Receipt{External: "drawn"})
	d.on(2)
	d.state(2)
	tokens := d.report(2).Items[1]
	d.Equal([]ledger.Amount{tokens.Owed, *tokens.Shortfall, *tokens.ShortfallNow}, []ledger.Amount{40_000_000, 10_000, 10_000})
	d.Equal(d.causes(), "qash/USDC shortfall")
}

func TestTheDollarsBehindUSDCAreNotToBeDrawn(t *testing.T) {
	d := exchanged(t, "USDC", 39_590_001)
	dollars := d.item(1)
	d.Equal([]ledger.Amount{dollars.Own, dollars.BehindUSDC, dollars.Drawable()}, []ledger.Amount{4000, 3960, 40})
	var text strings.Builder
	d.must(d.report(1).Write(&text, "table"))
	d.Equal(strings.Contains(text.String(), "39.60 USD must stay at the bank to cover the USDC that qash owes, so only 0.40 USD of your own funds may be withdrawn."), true)

	d.books(2, -40, payment.Receipt{External: "drawn"})
	d.on(2)
	d.state(2)
	d.Equal(d.causes(), "")
}

func TestPesosFromAnExchangeAreUncoveredWithoutAStatement(t *testing.T) {
	d := exchanged(t, "COP", 16_000_000)
	d.Equal(d.causes(), "qash/COP uncovered")
	var text strings.Builder
	d.must(d.report(1).Write(&text, "table"))
	d.Equal(strings.Contains(text.String(), "No bank statement and no blockchain balance covers 160000.00 COP that qash owes."), true)
}

func TestAConfirmedDepositCoversItselfForSevenDays(t *testing.T) {
	d, p := qash(bank.New(t, fsmtest.Options{}))
	p.Book(payment.Funded, 900, "typed")
	d.on(8)
	d.Set("COFFER_SANDBOX", "0") // The books learn the time from a command.
	d.Equal(d.report(1).Cover, []safeguarding.Cover{{API: "qash", Currency: "COP", Owed: 900, ByHand: 900}})
	d.Equal(d.causes(), "")
	d.on(9)
	d.Set("COFFER_SANDBOX", "0")
	d.Equal(d.causes(), "qash/COP uncovered")

	d.books(1, 900, payment.Receipt{External: "typed"})
	d.state(8)
	d.Equal(d.causes(), "")
}

func TestWithoutABankAccountOnlyAChainCoversWhatIsOwed(t *testing.T) {
	for debit, want := range map[string][]safeguarding.Cover{
		"funding:vaultspay:BTC:custody":  {{Owed: 70, OnChain: 70}},
		"funding:vaultspay:BTC:sandbox":  nil,
		"funding:vaultspay:BTC":          nil,
		"funding:vaultspay:BTC:legacy":   nil,
		"funding:vaultspay:BTC:new-rail": {{Owed: 70, Uncovered: 70}},
		"receivable:vaultspay:BTC":       {{Owed: 70, Uncovered: 70}},
	} {
		d := newDesk(bank.New(t, fsmtest.Options{}, anyPosting), identity.VaultsPay, "BTC")
		d.move("funding:vaultspay:BTC:sandbox", "settlement:vaultspay:BTC", 5)
		d.move(debit, "settlement:vaultspay:BTC", 70)
		d.Equal(d.causes(), "")
		d.Set("COFFER_SANDBOX", "0")
		for i := range want {
			want[i].API = d.api
			want[i].Currency = d.currency
		}
		d.Equal(d.report(1).Cover, want)
		d.Equal(d.causes() != "", len(want) > 0 && want[0].Uncovered > 0)
	}
}

func TestTokensOfACustomerOfMyPayVerseAreCountedAgainstTheirChain(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}, anyPosting), identity.MyPayVerse, "USDT")
	customer := string(d.NewFirm(false).ID)
	d.Set("COFFER_SANDBOX", "0")
	d.move("funding:"+customer+":USDT:custody", "settlement:"+customer+":USDT:deposits", 70)
	d.move("settlement:"+customer+":USDT:deposits", "settlement:"+customer+":USDT:hot", 50)
	d.move("settlement:"+customer+":USDT:hot", "payout:"+customer+":USDT:custody", 20)
	d.Equal(d.report(1).Cover, []safeguarding.Cover{{API: identity.MyPayVerse, Currency: "USDT", Owed: 50, OnChain: 50}})
	d.Equal(d.causes(), "")
}

func TestMissingCoverIsFoundWithoutTheArchive(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}, anyPosting), identity.VaultsPay, "BTC")
	d.move("funding:vaultspay:BTC:new-rail", "settlement:vaultspay:BTC", 70)
	d.Set("COFFER_SANDBOX", "0")
	d.ArchiveAway()
	d.Equal(d.causes(), "vaultspay/BTC uncovered")
}
