package operator

import (
	"context"
	"io"

	"coffer/http/service/books"
	"coffer/store/visible"
)

// WarnOfPartners says where the customers' money is, if a report on the named ledger would leave it out.
func (o *Operator) WarnOfPartners(ctx context.Context, name string, terminal io.Writer) error {
	if !books.HasPartners(name) {
		return nil
	}
	all, err := o.Ledgers(ctx)
	if err != nil {
		return err
	}
	var partners []string
	for _, l := range all.Items {
		if l.API == name && l.Name != name && !l.Unused {
			partners = append(partners, l.Name)
		}
	}
	if remark := books.PartnersRemark(name, partners); remark != "" {
		_, err = visible.Fprintln(terminal, "warning:", remark)
	}
	return err
}
