package clerk

import "coffer/store"

// Remark is why one member of staff has frozen an account or rejected a payout. Such a task has no wish that would keep its note,
// and the colleagues who deal with the object next may not read the audit log.
type Remark struct {
	Subject string     `cbor:"1,keyasint"` // see fsm.Rule
	By      store.ID   `cbor:"2,keyasint"`
	At      store.Time `cbor:"3,keyasint"`
	Note    string     `cbor:"4,keyasint,omitempty"` // encrypted under the appliance's key
}

var remarks = store.NewTable("clerk.remarks", func(r *Remark) store.Text { return store.Text(r.Subject) }).Since(Since)

// RemarkOn returns the latest remark about a subject. A ledger's program may have changed the object since.
func RemarkOn(r store.Reader, subject string) (Remark, bool) {
	return remarks.Get(r, store.Text(subject))
}
