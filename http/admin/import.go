package admin

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/wallet/account"
	"coffer/http/api"
	"coffer/http/rail/bankfile"
	"coffer/store"
)

type importRequest struct {
	tenantOf
	File string `json:"file" doc:"camt.053, camt.054 or CSV in base64: not every bank writes UTF-8"`
}

// Imported counts what was new in a file, and what was known.
type Imported struct {
	New     int64     `json:"new"`
	Known   int64     `json:"known"`
	Waiting []Waiting `json:"waiting,omitempty"`
}

func (a *area) importFile(c *api.Call, in importRequest) (Imported, error) {
	data, err := base64.StdEncoding.DecodeString(in.File)
	if err != nil {
		return Imported{}, api.Invalid("file", "must be base64")
	}
	var account string
	err = c.Read(func(v *store.View) error {
		bank, err := payment.BankOf(v, in.Tenant)
		if account = bank.Number; err != nil {
			err = errFile.With(fsm.Text("reason", "no bank account is set for "+in.Tenant+": see --tenant, and coffer settings list"))
		}
		return cmp.Or(in.checkHolder(v), err)
	})
	if err != nil {
		return Imported{}, err
	}
	file, err := bankfile.Read(data, account)
	switch wrong, refused := errors.AsType[*bankfile.Error](err); {
	case refused:
		return Imported{}, errFile.With(onLine(wrong.Line), fsm.Text("reason", wrong.Reason))
	case len(file.Outcomes) > 0:
		return a.importOutcomes(c, in.Tenant, file.Outcomes)
	case len(file.Bookings) > 0:
		return a.importBookings(c, in.Tenant, file.Bookings)
	}
	return Imported{}, err
}

// importOutcomes books what became of payouts.
func (a *area) importOutcomes(c *api.Call, tenant string, outcomes []bankfile.Outcome) (Imported, error) {
	rows := make([]payment.Outcome, len(outcomes))
	err := c.Read(func(v *store.View) error {
		for i, o := range outcomes {
			p, _ := payment.PayoutByDigits(v, tenant, o.Payout) // else the command refuses the row
			key, err := a.Personal.Find(v, p.Owner)             // whom the reason is about
			if err != nil {
				return err
			}
			rows[i] = payment.Outcome{Payout: p.ID, Returned: o.Returned, External: o.External, Reason: key.Seal(o.Reason)}
		}
		return nil
	})
	if err != nil {
		return Imported{}, err
	}
	done, err := payment.ImportOutcomes.Submit(c, a.Proposer, payment.Outcomes{Tenant: tenant, Rows: rows})
	if refused, ok := fsm.AsRejection(err); ok {
		if at, ofRow := refused.Detail("index"); ofRow {
			err = refused.With(onLine(outcomes[at.Number].Line))
		}
	}
	return Imported{New: done.New, Known: done.Known}, err
}

// importBookings has the lines of a statement matched with payments.
func (a *area) importBookings(c *api.Call, tenant string, bookings []bankfile.Booking) (out Imported, err error) {
	rows := make([]payment.Receipt, len(bookings))
	err = c.Read(func(v *store.View) (err error) {
		for i := range bookings {
			if rows[i], err = a.receiptOf(v, tenant, &bookings[i]); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return out, err
	}
	done, err := payment.CreditReceipts.Submit(c, a.Proposer, payment.Receipts{Tenant: tenant, Rail: payment.Bank, Rows: rows})
	for i, credit := range done.Rows {
		switch r := &rows[i]; {
		case credit.Repeated, credit.Ended:
			out.Known++
		case credit.Reason != "":
			out.Waiting = append(out.Waiting, Waiting{r.External, signed(r.Amount, r.Debit), r.Currency, credit.Reason, credit.Payment})
		default:
			out.New++
		}
	}
	return out, err
}

// receiptOf is a booking as it may enter the log. Digits that are no payout's, and a
// reason that is about none, stay outside.
func (a *area) receiptOf(v *store.View, tenant string, b *bankfile.Booking) (payment.Receipt, error) {
	r := payment.Receipt{External: b.External, PartOf: b.PartOf, Reference: b.Reference, Amount: b.Amount, Currency: b.Currency, Debit: b.Debit, Reversal: b.Reversal}
	if payment.HasAccountNumbers(tenant) && !b.Debit {
		r.Account = cmp.Or(onlyAccount(v, b.Creditor), onlyAccount(v, b.Accounts))
	}
	p, ok := payment.PayoutByDigits(v, tenant, b.Payout)
	if !ok {
		return r, nil
	}
	key, err := a.Personal.Find(v, p.Owner)
	if err != nil {
		return r, err
	}
	r.Payout, r.Reason = b.Payout, key.Seal(b.Reason)
	return r, nil
}

// onlyAccount returns the number of the one account of ours among numbers and IBANs.
// Between two a person has to choose.
func onlyAccount(v *store.View, numbers string) (digits string) {
	for number := range strings.FieldsSeq(numbers) {
		a, ok := account.ByIBAN(v, number)
		if !ok {
			a, ok = account.ByDigits(v, number)
		}
		if ok && digits != "" && digits != a.Digits {
			return ""
		}
		digits = cmp.Or(digits, a.Digits)
	}
	return digits
}

func onLine(number int) fsm.Detail { return fsm.Text("name", fmt.Sprintf("line %d", number)) }
