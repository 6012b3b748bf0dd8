package sample

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/http/ledger/client"
	"coffer/node/dev"
)

const (
	// A buyer who has less than topUpBelow transfers money.
	topUpBelow = 60_00
	// sellerReserve stays with a seller after a payout, for refunds.
	sellerReserve = 100_00
	dailyLimit    = 20_000_00
	// returnDaysAgo is when the bank brings back the latest payout.
	returnDaysAgo = 9
	monthlyCharge = 24_90
)

// unmatchedLines are the statement lines that the company leaves to the user.
var unmatchedLines = []struct {
	ago int
	dev.Movement
}{
	{5, dev.Movement{Amount: 120_00, Payer: "Ben Example", Text: "Top-up"}},
	{5, dev.Movement{Amount: -12_50, Text: "Charge for a returned transfer"}},
	{4, dev.Movement{Amount: 75_00, Payer: "Rosa Sample", Text: "For my account, I have lost the reference"}},
	{3, dev.Movement{Amount: 310_00, Payer: "Example Wholesale Ltd", Text: "Invoice 4471"}},
	{3, dev.Movement{Amount: 18_42, Text: "Interest"}},
	{2, dev.Movement{Amount: 60_00, Payer: "Hugo Specimen"}},
	{2, dev.Movement{Amount: 2_500_00, Payer: companyName, Text: "Own funds from the operating account"}},
	{1, dev.Movement{Amount: 45_00, Payer: "Grandma Example", Text: "Birthday present for Zoe Example"}},
	{1, dev.Movement{Amount: -8_00, Text: "Account fee"}},
	{0, dev.Movement{Amount: 200_00, Payer: "Mina Placeholder", Text: "Example Market"}},
}

// bindBank gives the ledger its account at the test bank, and each buyer a deposit reference.
func (c *company) bindBank() error {
	binding := admin.Bind{
		Tenant: Ledger, Bank: companyName + ";" + dev.TestIBAN(Ledger) + ";" + dev.TestBIC, Address: "Example Street;1;00000;Exampletown;DE",
		Accounts: []string{bankAccount}, Safeguard: []string{buyerPrefix, sellerPrefix}, DailyLimits: []string{fmt.Sprint(currency, ":", dailyLimit)},
	}
	if err := c.operate(c.ctx, http.MethodPost, "/payments/bind", binding, nil); err != nil {
		return err
	}
	return together(c.buyers, func(buyer *customer) error {
		details, err := c.ledger.BankReference(c.ctx, buyer.account)
		buyer.reference = details.Reference
		return err
	})
}

// exchangeWithBank sends the day's payouts, and imports the day's statement.
func (c *company) exchangeWithBank(d date) (err error) {
	news := dev.BankDay{Movements: c.topUps()}
	if d.ago == returnDaysAgo {
		news.Returned = []string{c.latestPayout.ID} // The money stays on the seller's account.
	}
	for _, line := range unmatchedLines {
		if line.ago == d.ago {
			news.Movements = append(news.Movements, line.Movement)
		}
	}
	if d.closes {
		news.Movements = append(news.Movements, dev.Movement{Amount: -monthlyCharge, Text: "Account fee"})
	}
	news.PayoutFile, err = c.paySellers(d)
	if err != nil {
		return err
	}
	if err := c.Testbed.PlayDay(c.ctx, Ledger, currency, news); err != nil {
		return err
	}
	if d.closes {
		return c.bookMonthlyCharge()
	}
	return nil
}

func (c *company) topUps() (transfers []dev.Movement) {
	for _, buyer := range c.buyers {
		if buyer.available < topUpBelow {
			amount := 50_00 * (2 + c.random.Int64N(5))
			buyer.available += amount
			transfers = append(transfers, dev.Movement{Amount: amount, Payer: buyer.name, Text: buyer.reference})
		}
	}
	return transfers
}

// paySellers orders the payouts of a fifth of the sellers on each working day. It returns their pain.001 file, or nil if none is due.
func (c *company) paySellers(d date) ([]byte, error) {
	var payouts []*client.Payout
	for i, seller := range c.sellers {
		amount := seller.available - sellerReserve
		if d.start.Weekday() != time.Monday+time.Weekday(i%5) || amount <= 0 {
			continue
		}
		seller.available -= amount
		payouts = append(payouts, &client.Payout{NewPayout: client.NewPayout{
			Reference: strings.ToLower(seller.trade.shop) + "-" + d.start.Format(time.DateOnly), Debit: seller.account, Amount: amount,
			Payee: client.Payee{Name: seller.name, IBAN: dev.TestIBAN(seller.name)}, Text: "Your sales at Example Market",
		}})
	}
	if len(payouts) == 0 {
		return nil, nil
	}
	err := together(payouts, func(p *client.Payout) (err error) {
		*p, err = c.ledger.OrderPayout(c.ctx, p.NewPayout)
		return err
	})
	if err != nil {
		return nil, err
	}
	c.latestPayout = *payouts[0]
	return c.exportPayouts()
}

func (c *company) exportPayouts() ([]byte, error) {
	const query = "?format=pain.001&tenant=" + Ledger
	var batch admin.Batch
	if err := c.operate(c.ctx, http.MethodPost, "/payouts/export"+query, struct{}{}, &batch); err != nil {
		return nil, err
	}
	err := c.operate(c.ctx, http.MethodGet, fmt.Sprintf("/payouts/batch%s&number=%d", query, batch.Number), nil, &batch)
	return []byte(batch.File), err
}

// bookMonthlyCharge books the bank's fee as an expense, which no rule of the import can do.
func (c *company) bookMonthlyCharge() error {
	booking := client.LineBooking{Postings: []client.Posting{{Debit: chargesAccount, Credit: bankAccount, Amount: monthlyCharge}}}
	for line, err := range c.ledger.BankLines(c.ctx, url.Values{"status": {"waiting"}}) {
		if err == nil && line.Amount == -monthlyCharge {
			_, err = c.ledger.BookBankLine(c.ctx, line.ID, booking)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
