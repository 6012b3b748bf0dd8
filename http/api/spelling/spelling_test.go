package spelling

import (
	"strings"
	"testing"
)

func TestNearestFindsOnlyWhatIsClose(t *testing.T) {
	known := []string{"amountKzt", "amount", "txId", "memo"}
	for name, want := range map[string]string{
		"amount_kzt": "amountKzt", "AMOUNTKZT": "amountKzt", "amuont": "amount", "ammount": "amount", "tx-id": "txId", "mem": "memo",
		"capture": "", "id": "", "": "", "name": "", strings.Repeat("amount", 10_000): "",
	} {
		if got := Nearest(name, known); got != want {
			t.Errorf("%.20q is taken for %q, want %q", name, got, want)
		}
	}
}
