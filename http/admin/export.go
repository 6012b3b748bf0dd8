package admin

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/personal"
	"coffer/http/rail/bankfile"
	"coffer/store"
)

// Batch is a file of payouts for a bank.
type Batch struct {
	Number uint64 `json:"number"`
	Count  int64  `json:"count"`
	File   string `json:"file,omitempty"`
}

type exportRequest struct {
	tenantOf
	Format string `query:"format" validate:"required,oneof=csv pacs.008"`
}

// exportPayouts tries the file first, because a batch cannot be taken back. Should
// something change in between, CSV can still say it.
func (a *area) exportPayouts(c *api.Call, in exportRequest) (Batch, error) {
	err := c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		_, err := a.writeFile(v, in.Format, payment.Batch{Tenant: in.Tenant}, payment.ByStatus(v, in.Tenant, payment.Out, payment.Approved, nil))
		return err
	})
	if err != nil {
		return Batch{}, err
	}
	b, err := payment.ExportPayouts.Submit(c, a.Proposer, payment.Export{Tenant: in.Tenant})
	return Batch{Number: b.Number, Count: b.Count}, err
}

type batchRequest struct {
	exportRequest
	Number int64 `query:"number" validate:"min=1"`
}

func (a *area) payoutBatch(c *api.Call, in batchRequest) (out Batch, err error) {
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		b, ok := payment.BatchOf(v, in.Tenant, uint64(in.Number))
		if !ok {
			return errNoBatch
		}
		file, err := a.writeFile(v, in.Format, b, payment.InBatch(v, in.Tenant, b.Number))
		out = Batch{Number: b.Number, Count: b.Count, File: string(file)}
		return err
	})
	return out, err
}

// writeFile reads destinations: the bank has to know them.
func (a *area) writeFile(v *store.View, format string, b payment.Batch, payouts iter.Seq2[store.Cursor, payment.Payment]) ([]byte, error) {
	people := a.Personal.In(v)
	people.Auditor = true // the owner may have left since
	batch := bankfile.Batch{Tenant: b.Tenant, Number: b.Number, At: b.At.Std()}
	batch.Debtor, _ = payment.BankOf(v, b.Tenant) // a format that needs it says so
	for _, p := range payouts {
		if p.Rail != payment.Bank {
			continue
		}
		batch.Payouts = append(batch.Payouts, bankfile.Payout{ID: string(p.ID), Amount: p.Amount, Currency: p.Currency, Method: p.Method, To: payeeOf(v, people, &p)})
		if len(batch.Payouts) == payment.MaxBatch {
			break
		}
	}
	file, err := bankfile.Write(format, &batch)
	if err != nil {
		return nil, errFormat.With(fsm.Text("reason", err.Error()))
	}
	return file, nil
}

// payeeOf is empty once the owner's key is destroyed.
func payeeOf(v *store.View, people *personal.Reader, p *payment.Payment) payment.BankAccount {
	if p.Method == payment.ToAccount {
		return personal.Value[payment.BankAccount](people, p.Destination)
	}
	return payment.BankAccount{Number: people.Text(p.Destination), Owner: payment.Names{State: v, Open: people.Text}.Payee(p)}
}
