package operator

import (
	"context"
	"encoding/csv"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"

	"coffer/http/admin"
	"coffer/http/api"
)

// EachScreenedCustomer visits every customer, party and partner that screening covers, and each account of a ledger that
// it does not cover. It reads them page by page,
// so later rows may show a later state.
func (o *Operator) EachScreenedCustomer(ctx context.Context, visit func(*admin.ScreenedCustomer) error) error {
	query := url.Values{}
	for {
		var page admin.ScreenedCustomers
		if err := o.Call(ctx, http.MethodGet, screeningPath+"/customers?"+query.Encode(), nil, &page); err != nil {
			return err
		}
		for i := range page.Customers {
			if err := visit(&page.Customers[i]); err != nil {
				return err
			}
		}
		if page.Next.IsZero() {
			return nil
		}
		query.Set("after", page.Next.Store().String())
	}
}

// WriteScreenedCustomers writes them as CSV. It writes nothing if the first page is refused.
func (o *Operator) WriteScreenedCustomers(ctx context.Context, out io.Writer) error {
	file := csv.NewWriter(out)
	err := file.Write([]string{"id", "kind", "tenant", "party", "status", "set", "screenedAt", "entry", "case", "caseStatus", "account"})
	if err != nil {
		return err
	}
	rows := 0
	err = o.EachScreenedCustomer(ctx, func(c *admin.ScreenedCustomer) error {
		rows++
		return file.Write(customerCells(c))
	})
	if err == nil || rows > 0 {
		file.Flush()
	}
	return errors.Join(err, file.Error())
}

func customerCells(c *admin.ScreenedCustomer) []string {
	var set, screenedAt string
	if c.ScreenedAt != nil {
		set = strconv.FormatUint(c.Set, 10)
		screenedAt = c.ScreenedAt.Store().String()
	}
	return []string{
		string(c.ID), string(c.Kind), api.Cell(c.Tenant), api.Cell(c.Party), c.Status, set, screenedAt, c.Entry, string(c.Case), string(c.CaseStatus), api.Cell(c.Account),
	}
}
