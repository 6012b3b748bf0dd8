package console

import (
	"math/big"
	"testing"

	"coffer/http/api/secret"
)

func TestAmountsAreExactAtAnySize(t *testing.T) {
	for got, want := range map[HTML]HTML{
		Change(int64(0), "KZT"):                            "0.00 <i>KZT</i>",
		Change(int64(-5), "USDC"):                          "−0.000005 <i>USDC</i>",
		Change(int64(1<<53+1), "KZT"):                      "+90,071,992,547,409.93 <i>KZT</i>",
		Amount(int64(-1<<63), "KZT"):                       "−92,233,720,368,547,758.08 <i>KZT</i>",
		Amount(new(big.Int).Lsh(big.NewInt(1), 64), "<b>"): "184,467,440,737,095,516.16 <i>&lt;b&gt;</i>",
	} {
		if got != want {
			t.Errorf("%s is written %s", want, got)
		}
	}
}

func FuzzOnlyWhatWasSignedIsRead(f *testing.F) {
	keys, err := secret.NewTokens(make([]byte, 32), nil)
	if err != nil {
		f.Fatal(err)
	}
	c := &Console{keys: keys}
	signed := c.sign("act one", "pay")
	for _, seed := range []string{signed, "A" + signed, c.sign("act two", "pay"), ".", ""} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if read := c.verify("act one", text, new(string)); read != (text == signed) {
			t.Errorf("%q is read: %v", text, read)
		}
	})
}
