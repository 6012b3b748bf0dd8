package client

import (
	"encoding/json"
	"fmt"
	"testing"
)

func FuzzNoIntegerIsRounded(f *testing.F) {
	f.Add("ann", int64(9007199254740993))
	f.Add(`\`, int64(-9007199254740993))
	f.Add(`":12345678901234567890`, int64(9007199254740991))
	f.Fuzz(func(t *testing.T, text string, balance int64) {
		body, err := json.Marshal([]any{text, balance})
		if err != nil {
			t.Fatal(err)
		}
		var got []any
		if err := unmarshalExactly(body, &got); err != nil {
			t.Fatal(err)
		}
		var want any = json.Number(fmt.Sprint(balance))
		if -1<<53 < balance && balance < 1<<53 {
			want = float64(balance)
		}
		if got[1] != want {
			t.Errorf("%s gives %#v, want %#v", body, got[1], want)
		}
	})
}
