package wire

import (
	"net/http"
	"testing"
	"time"

	"coffer/http/api"
)

func TestTheSignatureIsThatOfTheContract(t *testing.T) {
	const want = "t=1700000000,v1=c89214b5b5da833daed6f0b8c5bb6bd58cea9022bd80ccc78230f3942d632925"
	for header, secrets := range map[string][]string{"X-Qash-Signature": {"whsec_test"}, "X-Qash-Signature-Previous": {"newer", "whsec_test"}} {
		h := http.Header{}
		Webhooks.Sign(h, api.Signing{At: time.Unix(1700000000, 0), Secrets: secrets, Body: []byte(`{"id":"evt_1"}`)})
		if h.Get(header) != want || len(h) != len(secrets) {
			t.Errorf("got %v", h)
		}
	}
}
