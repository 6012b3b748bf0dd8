package bench

import (
	"encoding/binary"
	"encoding/hex"
	"math/rand/v2"
	"strconv"
)

// bankBatchRows is the size of a batch of a bank's postings.
const bankBatchRows = 500

// appendBankPosting renders a transaction as a bank sends it: with a random reference, a description, and two
// pairs of metadata of which one is unique. The row of a batch also has its own idempotency key.
func appendBankPosting(to []byte, t transaction, isRow bool) []byte {
	to = t.appendTo(to)
	to = append(to[:len(to)-1], `,"reference":"`...)
	to = appendUUID(to)
	to = append(to, `","description":"Invoice `...)
	to = strconv.AppendUint(to, uint64(rand.Uint32()), 10)
	to = append(to, `, rent and service charge","metadata":{"channel":"mobile","order":"`...)
	to = appendUUID(to)
	to = append(to, `"}`...)
	if isRow {
		to = append(to, `,"idempotencyKey":"`...)
		to = append(appendUUID(to), '"')
	}
	return append(to, '}')
}

func appendUUID(to []byte) []byte {
	var id [16]byte
	binary.BigEndian.PutUint64(id[:], rand.Uint64())
	binary.BigEndian.PutUint64(id[8:], rand.Uint64())
	for _, group := range [...][]byte{id[:4], id[4:6], id[6:8], id[8:10]} {
		to = append(hex.AppendEncode(to, group), '-')
	}
	return hex.AppendEncode(to, id[10:])
}

// bankPostings are requests of one posting each, between random customers. An empty date is today.
func (l *fullLedger) bankPostings(date string) stream {
	var request, body []byte
	return func() ([]byte, string) {
		t := between(l.customers)
		t.date = date
		body = appendBankPosting(body[:0], t, false)
		request = appendRequest(request[:0], "POST", "/ledger/v1/transactions", l.key, body)
		return request, `"entry":"`
	}
}

// bankBatches are atomic batches of such postings with one value date.
func (l *fullLedger) bankBatches(date string) stream {
	var request, body []byte
	return func() ([]byte, string) {
		body = append(body[:0], `{"atomic":true,"transactions":[`...)
		for range bankBatchRows {
			t := between(l.customers)
			t.date = date
			body = append(appendBankPosting(body, t, true), ',')
		}
		body = append(body[:len(body)-1], "]}"...)
		request = appendRequest(request[:0], "POST", "/ledger/v1/transactions/batch", l.key, body)
		return request, `"status":201`
	}
}
