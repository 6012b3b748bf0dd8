package letter

import (
	"net/http"
	"testing"
	"time"

	"coffer/http/api"
	"coffer/store"
)

func TestTheSignatureIsThatOfTheContract(t *testing.T) {
	const v1 = ",v1=6ef73d43b8a6d2204ac92584cf1e9e5cc591d0c696609ad945df950a11c6c484"
	h := http.Header{}
	sign(h, api.Signing{At: time.Unix(1767225600, 0), Secrets: []string{"whsec_test_vector"}, Body: []byte(`{"id":"01jg0000000000000000000000","type":"ping"}`)})
	if got := h.Get("VaultsPay-Signature"); got != "t=1767225600"+v1 {
		t.Error(got)
	}
}

func TestMembersStandBesideTheHead(t *testing.T) {
	at := store.TimeOf(time.UnixMilli(1469918176385)) // 01ARYZ6S41 in the examples of ULID
	body, err := write(api.Letter{ID: ulid(at, [32]byte{9: 31}), Type: "settlement.ready", At: at, Data: map[string]string{"date": "2016-07-29"}})
	if want := `{"id":"01aryz6s41000000000000000z","type":"settlement.ready","occurred_at":"2016-07-30T22:36:16Z","date":"2016-07-29"}`; string(body) != want {
		t.Errorf("%s, %v", body, err)
	}
}
