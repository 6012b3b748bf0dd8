package api

import "testing"

func TestARefusalNamesTheFaultThatOtherParsersLetPass(t *testing.T) {
	b := bindTo[everything](t, "POST", "")
	for body, want := range map[string]string{
		`{"text":"a","text":"b"}`:  "must be valid JSON, with no field twice in one object",
		`{"u":{"w":1,"w":2}}`:      "must be valid JSON, with no field twice in one object",
		"\xef\xbb\xbf{}":           "must be valid JSON, without a byte order mark",
		"{\"text\":\"M\xfcller\"}": "must be valid JSON in UTF-8",
		`{"text":"\ud800"}`:        "must be valid JSON, with no unpaired UTF-16 surrogate",
		`{"text":"x",}`:            "must be valid JSON",
	} {
		a := b.post(body)
		if a.Code != 400 || a.body["reason"] != want {
			t.Errorf("%q: status %d %s, want the reason %q", body, a.Code, a.Body, want)
		}
	}
}
