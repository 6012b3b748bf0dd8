package wire

import (
	"bytes"
	"encoding/json/jsontext"
	"testing"
)

// FuzzTranslateRequest wants a translation to leave a body as valid or as broken as it was.
func FuzzTranslateRequest(f *testing.F) {
	for _, body := range []string{`{"label":"a"}`, `{"label":"a","name":"b"}`, `{"label":1,"label":2}`, ` {"l\u0061bel":{"label":[]}} `, `[]`, `{} {}`, `{"a":`, "{\"\xff\":1}"} {
		f.Add([]byte(body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		translated, err := dialect{request: walletNames}.translateRequest(body)
		if err != nil {
			t.Fatal(err)
		}
		before, isObject := parseObject(body)
		if !isObject {
			if !bytes.Equal(translated, body) {
				t.Fatalf("%q has become %q", body, translated)
			}
			return
		}
		after, _ := parseObject(translated)
		hasName := before.index("name") >= 0 || before.index("label") >= 0
		if !jsontext.Value(translated).IsValid() || len(after) != len(before) || (after.index("name") >= 0) != hasName {
			t.Fatalf("%q has become %q", body, translated)
		}
	})
}
