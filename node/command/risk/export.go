package risk

import (
	"context"
	"encoding/csv"
	"io"
	"slices"
	"strconv"

	"coffer/http/admin"
	"coffer/node/display"
)

// Pages returns one page of a node's charges.
type Pages func(context.Context, admin.RiskQuery) (admin.RiskCharges, error)

// Export writes a node's scored charges as CSV, oldest first. Customers and merchants get numbers that only hold within the file.
func Export(ctx context.Context, pages Pages, query admin.RiskQuery, out io.Writer, progress *display.ProgressLines) error {
	page, err := pages(ctx, query)
	if err != nil {
		return err
	}
	e := exporter{currency: query.Currency, customers: numbering{}, merchants: numbering{}}
	file := csv.NewWriter(out)
	rows := [][]string{slices.Concat(columns, inputColumns, []string{declinedByColumn})}
	exported := 0
	for {
		for i := range page.Charges {
			rows = append(rows, e.row(&page.Charges[i]))
		}
		err = file.WriteAll(rows)
		if err != nil || page.Next == 0 {
			return err
		}
		rows = rows[:0]
		exported += len(page.Charges)
		progress.Show("exporting charges", uint64(exported), 0)
		query.Next = int(page.Next)
		page, err = pages(ctx, query)
		if err != nil {
			return err
		}
	}
}

type exporter struct {
	currency             string
	customers, merchants numbering
}

// row has the cells of columns, inputColumns and declinedByColumn.
func (e *exporter) row(c *admin.RiskCharge) []string {
	row := []string{
		decimal(c.Time),
		decimal(int64(e.customers.of(string(c.Owner)))),
		decimalIf(c.Merchant != "", int64(e.merchants.of(string(c.Merchant)))),
		decimal(c.Amount),
		bit(c.Fraud),
		bit(c.Declined),
		e.currency,
		string(c.ID),
		decimal(c.Rules),
		c.Model,
		decimalIf(c.Model != "", c.Sum),
	}
	inputs := make([]string, len(inputColumns))
	for i := range min(len(inputs), len(c.Inputs)-1) {
		inputs[i] = decimal(c.Inputs[i+1])
	}
	return slices.Concat(row, inputs, []string{c.DeclinedBy})
}

func decimal(value int64) string { return strconv.FormatInt(value, 10) }

func decimalIf(isKnown bool, value int64) string {
	if !isKnown {
		return ""
	}
	return decimal(value)
}

func bit(isSet bool) string {
	if isSet {
		return "1"
	}
	return "0"
}
