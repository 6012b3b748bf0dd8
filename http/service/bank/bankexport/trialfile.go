package bankexport

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

var errTrialFormat = errors.New("a trial file is written only as pain.001 or nacha")

// TrialFile writes a file for the bank's test, with the headers that a batch of the order would have now. It reads no
// payout, and uses up no batch number, trace number or file ID modifier.
func (o Order) TrialFile(v *store.View, now store.Time) (file []byte, err error) {
	b := bankfile.NewTrial(v, o.Tenant, now)
	switch {
	case o.Format == bankfile.NACHA && o.Currency != "" && o.Currency != "USD":
		err = errors.New("a NACHA file is always in USD: leave --currency out")
	case o.Format == bankfile.NACHA:
		var times payment.ACHExport
		times, b.Date = bankfile.ACHDays(now, o.Date, o.IsClosed)
		b.ACH.Created = beforeFullDays(v, o.Tenant, times.Created.Add(-store.Day))
		b.ACH.OfDay = payment.MaxACHFiles
		file, err = bankfile.WriteTrialNACHA(&b)
	case bankfile.IsPain(o.Format):
		connection, _ := link.Of(v, o.Tenant) // Without a bank connection there is no initiator id.
		b.Initiator = connection.Config.Initiator
		b.Date = o.Date
		file, err = bankfile.WriteTrialPain(o.Format, &b, o.Currency)
	default:
		err = errTrialFormat
	}
	if err != nil {
		return nil, ErrFormat.With(fsm.Text("reason", err.Error()))
	}
	return file, nil
}

// beforeFullDays moves a time back by whole days, until its day has had no file with the last file ID modifier. A bank
// knows a NACHA file by its day and modifier, and any modifier of today may still go to a real file. So a trial file takes
// the last modifier of a day that is over.
func beforeFullDays(v *store.View, tenant string, created store.Time) store.Time {
	for b := range payment.Batches(v, tenant) {
		if b.At < created.Day().Add(-store.Day) {
			break
		}
		if b.ACH.OfDay == payment.MaxACHFiles && b.ACH.Created.Day() == created.Day() {
			created = created.Add(-store.Day)
		}
	}
	return created
}
