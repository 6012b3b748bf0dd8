package compliance

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/regulatory"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type exportRequest struct {
	Report store.ID `path:"report_id" validate:"id"`
	Format string   `query:"format" validate:"omitempty,oneof=json csv" doc:"json by default"`
}

// exportReport shows nothing before the export is on the record.
func (a area) exportReport(c *api.Call, in exportRequest) (api.Flow, error) {
	format := cmp.Or(in.Format, "json")
	err := c.Read(func(*store.View) error { return nil }) // No export is recorded that cannot happen.
	if err != nil {
		return api.Flow{}, err
	}
	_, err = compliance.ExportReport.Submit(c.Aside(), a.Proposer, compliance.Export{Report: in.Report, Format: format})
	if errors.Is(err, api.ErrOutcomeUnknown) {
		return api.Flow{}, api.ErrNotApplied
	}
	if err != nil {
		return api.Flow{}, err
	}
	var d *dossier
	err = c.Read(func(v *store.View) (err error) {
		r, found := regulatory.GetReport(v, in.Report)
		if !found {
			return compliance.ErrNoReport
		}
		d, err = a.openDossier(v, r, store.TimeOf(c.Time()))
		return err
	})
	if err != nil {
		return api.Flow{}, err
	}
	c.SetHeader("Cache-Control", "no-store")
	flow := api.Flow{Media: mediaJSON, Name: string(in.Report) + "." + format}
	write := d.writeJSON
	if format == "csv" {
		flow.Media = "text/csv; charset=utf-8"
		write = d.writeCSV
	}
	flow.Write = func(out io.Writer) error { return write(c.Context, out) }
	return flow, nil
}

// total is the money that a report's transactions have moved in one currency: the sum of their debits.
type total struct {
	Currency     string `json:"currency"`
	Transactions int64  `json:"transactions"`
	Amount       string `json:"amount"`

	units ledger.Amount
	last  uint64 // the height of the entry that was counted last
}

type totals map[string]*total

func (all totals) add(e *entry) (err error) {
	if e == nil {
		return nil
	}
	for _, p := range e.Postings {
		if p.net >= 0 {
			continue
		}
		t := cmp.Or(all[p.Currency], &total{Currency: p.Currency})
		all[p.Currency] = t
		t.units, err = t.units.Plus(-p.net)
		if err != nil {
			return err
		}
		if t.last != e.Height {
			t.last = e.Height
			t.Transactions++
		}
	}
	return nil
}

func (all totals) sorted() []total {
	list := []total{}
	for _, currency := range slices.Sorted(maps.Keys(all)) {
		t := *all[currency]
		t.Amount = wire.Format(t.units, currency)
		list = append(list, t)
	}
	return list
}

// writeJSON writes nothing before the first part is read, so that a small report fails with a proper answer.
func (d *dossier) writeJSON(ctx context.Context, out io.Writer) error {
	text, err := binding.AppendJSON(nil, d)
	if err != nil {
		return err
	}
	text = append(text[:len(text)-len("}")], `,"transactions":[`...)
	sums := totals{}
	separator := "\n"
	err = d.each(ctx, func(part []evidence) (err error) {
		for i := range part {
			text, err = binding.AppendJSON(append(text, separator...), &part[i])
			err = cmp.Or(err, sums.add(part[i].Entry))
			if err != nil {
				return err
			}
			separator = ",\n"
		}
		_, err = out.Write(text)
		text = text[:0]
		return err
	})
	if err != nil {
		return err
	}
	text, err = binding.AppendJSON(append(text, "\n],\"totals\":"...), sums.sorted())
	if err != nil {
		return err
	}
	_, err = out.Write(append(text, "}\n"...))
	return err
}
