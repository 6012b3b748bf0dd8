//go:build measure

package bench

import (
	"bytes"
	"context"
	"fmt"
)

// holdsAndCaptures is the load whose clients capture each hold that they have placed.
const holdsAndCaptures = "holds"

// placedHolds is a phase in which each request places a hold.
func placedHolds(ctx context.Context, b *bank) (phase, error) {
	l, customers, err := b.fundedBooks(ctx, "")
	if err != nil {
		return phase{}, err
	}
	p := l.singles()
	p.stream = func() stream {
		var request, body []byte
		return func() ([]byte, string) {
			t := between(customers)
			body = fmt.Appendf(body[:0], `{"debit":%q,"credit":%q,"amount":%d}`, t.debit, t.credit, t.amount)
			request = appendRequest(request[:0], "POST", "/ledger/v1/holds", l.key, body)
			return request, `"status":"held"`
		}
	}
	return p, nil
}

// withCaptures follows each request of a stream with the capture of the hold that the client has just been sent.
func withCaptures(c *client, place stream) stream {
	var key string
	var request []byte
	return func() ([]byte, string) {
		if key == "" {
			placing, wanted := place()
			key = textBetween(placing, "Bearer ", "\r")
			return placing, wanted
		}
		path := "/ledger/v1/holds/" + textBetween(c.body, `"id":"`, `"`) + "/capture"
		request = appendRequest(request[:0], "POST", path, key, []byte("{}"))
		key = ""
		return request, `"status":"captured"`
	}
}

func textBetween(all []byte, before, after string) string {
	_, rest, _ := bytes.Cut(all, []byte(before))
	text, _, _ := bytes.Cut(rest, []byte(after))
	return string(text)
}
