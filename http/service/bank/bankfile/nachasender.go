package bankfile

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// maxLostBatches is how far the number of a lost batch can lie above the last one that the books know. It is what almost
// four years of 36 files a day would take.
const maxLostBatches = 50_000

// Sender is whom a sent NACHA file names as its sender.
type Sender struct {
	Bank          string `json:"bank" validate:"max=8" doc:"The first eight digits of the routing number"`
	CompanyID     string `json:"companyId" validate:"max=10"`
	Discretionary string `json:"discretionary" validate:"max=20"`
}

// UnprovenSender returns the sender of a file that ReadSent has accepted, if the file alone does not prove that it is the
// tenant's. That is so if its reference code holds the batch number. For any other file it returns nil.
func UnprovenSender(tenant string, file []byte) *Sender {
	if !IsNACHA(file) {
		return nil
	}
	read, err := readSentNACHA(file)
	if err != nil || len(read.Entries) == 0 || read.Reference == payment.MessagePrefix(tenant) {
		return nil
	}
	first := &read.Entries[0]
	return &Sender{Bank: clip(first.Trace, 8), CompanyID: first.Batch.CompanyID, Discretionary: strings.TrimSpace(first.Batch.Data)}
}

// Fits reports whether the sender's file with a batch number is the tenant's. The reference code of another tenant's file
// yields a random one of 2.8 trillion numbers. Each run of batch numbers lets maxLostBatches of those pass, so such a file
// fits about once in 28 million times after a first restore, and less than once in a million after forty.
//
// A file also fits if it names the account in the tenant's ACH profile, which no other tenant can have. That is needed where
// a restore has lost an earlier restore, and with it the start of a run. The profile alone would not do, because it may have
// changed since the backup.
func (s *Sender) Fits(r store.Reader, tenant string, number uint64) bool {
	known := payment.LatestBatch(r, tenant, func(b *payment.Batch) bool { return b.Number <= number }).Number
	for _, begun := range fsm.Restores(r) {
		if first := (payment.Restore{EpochBegun: begun}).FirstNumber(); first <= number {
			known = max(known, first)
		}
	}
	if number-known <= maxLostBatches {
		return true
	}
	own, _ := payment.OriginatorOf(r, tenant)
	p := &own.Profile
	named := Sender{Bank: clip(p.Routing, 8), CompanyID: p.CompanyID, Discretionary: strings.TrimSpace(p.Discretionary)}
	return p.Discretionary != "" && *s == named && number <= payment.RestoreOf(r, tenant).FirstNumber()
}
