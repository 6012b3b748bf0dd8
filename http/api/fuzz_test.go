package api

import (
	"bytes"
	"encoding/json/jsontext"
	"strings"
	"testing"

	"coffer/http/api/binding"
)

// Equal values in another order and other spelling have one fingerprint.
func FuzzCanonical(f *testing.F) {
	f.Add([]byte(`{"b":1,"a":"\u0041"}`))
	f.Add([]byte(`{"a":[1,2,{"z":null,"y":true}]}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		canonical, err := binding.CanonicalJSON([]byte("prefix"), body)
		if (err == nil) != jsontext.Value(body).IsValid() {
			t.Fatalf("%q: canonical %v, but valid", body, err)
		}
		if err != nil {
			return
		}
		if !bytes.HasPrefix(canonical, []byte("prefix")) {
			t.Fatalf("%q: the destination is lost", body)
		}
		again, err := binding.CanonicalJSON(nil, canonical[len("prefix"):])
		if err != nil || !bytes.Equal(again, canonical[len("prefix"):]) {
			t.Fatalf("%q becomes %q, then %q: %v", body, canonical, again, err)
		}
		spread := jsontext.Value(bytes.Clone(body))
		if err := spread.Indent(); err != nil {
			t.Fatal(err)
		}
		other, err := binding.CanonicalJSON(nil, spread)
		if err != nil || !bytes.Equal(other, canonical[len("prefix"):]) {
			t.Fatalf("%q and %q differ: %v", canonical, other, err)
		}
	})
}

func FuzzIdempotencyKey(f *testing.F) {
	f.Add("k1")
	f.Add(strings.Repeat("x", 255))
	f.Add("a b")
	f.Fuzz(func(t *testing.T, key string) {
		want := len(key) >= 1 && len(key) <= 255 && strings.Trim(key, visible) == ""
		if got := isKey(key); got != want {
			t.Fatalf("%q: %v", key, got)
		}
	})
}

const visible = "!\"#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~"

func FuzzClientIP(f *testing.F) {
	f.Add("203.0.113.7:1", "1.2.3.4, 5.6.7.8")
	f.Add("[2001:db8::1%eth0]:1", "x")
	f.Fuzz(func(t *testing.T, remote, forwarded string) {
		for _, p := range []Proxies{{}, {LastHop: true}, {Networks: nil}} {
			ip := p.Client(request(remote, forwarded))
			_ = SourceOf(ip) // must not panic whatever the client sends
			if !p.LastHop && ip != (&Proxies{}).Client(request(remote)) {
				t.Fatalf("an untrusted peer has named itself %q", ip)
			}
		}
	})
}
