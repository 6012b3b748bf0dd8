package ledger

import (
	"encoding/json/v2"
	"testing"

	"coffer/fsm/ledger"
	"coffer/http/api/binding"
)

// The hash of a reference's facts is stored for ever. If their JSON changed, a repeat of an old request would be a conflict.
func TestTheFactsOfAReferenceKeepTheirBytes(t *testing.T) {
	moved := posting{Debit: "a<b", Credit: "é\"", Amount: new(ledger.Amount(5))}
	fitted := posting{Debit: "a", Credit: "b", Amount: new(ledger.MaxAmount), UpTo: true}
	var payout payoutRequest
	const order = `{"debit":"a","amount":7,"payee":{"name":"Ann","iban":"FR7630006000011234567890189"},"speed":"instant","fee":{"amount":1,"credit":"fees"}}`
	if err := json.Unmarshal([]byte(order), &payout); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		facts []any
		want  string
	}{
		{[]any{[]posting{moved, fitted}}, `[[{"debit":"a<b","credit":"é\"","amount":5},{"debit":"a","credit":"b","amount":9007199254740991,"upTo":true}]]`},
		{[]any{moved, int64(-1), []posting(nil), false}, `[{"debit":"a<b","credit":"é\"","amount":5},-1,[],false]`},
		{[]any{texts{}, texts{Description: "x\n", Metadata: map[string]string{"b": "", "a": "1"}}}, `[{},{"description":"x\n","metadata":{"a":"1","b":""}}]`},
		{payout.facts(), `["a",7,{"number":"FR7630006000011234567890189","owner":"Ann"},"instant",{"credit":"fees","amount":1},{}]`},
	} {
		got, err := binding.AppendJSON(nil, c.facts)
		if err != nil || string(got) != c.want {
			t.Errorf("got %s, %v; want %s", got, err, c.want)
		}
		if earlier, _ := json.Marshal(c.facts, json.Deterministic(true)); string(earlier) != c.want {
			t.Errorf("release 0.5 has hashed %s, not %s", earlier, c.want)
		}
	}
}
