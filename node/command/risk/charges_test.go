package risk

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// firstDay is 1 January 2025.
const firstDay = 1_735_689_600

// simulate returns a file of made-up charges with two kinds of fraud: stolen cards that pay far more than usual for three
// days, and merchants at whom every charge is fraud for 28 days. Merchants differ much in size.
func simulate(seed uint64, days, perDay int) string {
	const customers, merchants = 600, 300
	random := rand.New(rand.NewPCG(seed, 0))
	var stolenUntil [customers]int
	var crookedUntil [merchants]int
	var file strings.Builder
	file.WriteString("time,customer,merchant,cents,fraud\n")
	for today := range days {
		stolenUntil[random.IntN(customers)] = today + 3
		if today%5 == 0 {
			crookedUntil[merchants/3+random.IntN(merchants*2/3)] = today + 28
		}
		for i := range perDay {
			customer := random.IntN(customers)
			merchant := int(merchants * math.Pow(random.Float64(), 2))
			cents := float64(500+10*customer) * math.Exp(random.NormFloat64()/3)
			isStolen := today < stolenUntil[customer]
			if isStolen {
				cents *= 6
			}
			isFraud := isStolen || today < crookedUntil[merchant]
			fmt.Fprintf(&file, "%d,c%d,m%d,%d,%s\n", firstDay+today*day+i*day/perDay, customer, merchant, int(cents), bit(isFraud))
		}
	}
	return file.String()
}

func save(t *testing.T, text string) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), "file")
	err := os.WriteFile(path, []byte(text), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

func mustRead(t *testing.T, text string) *history {
	t.Helper()
	h, err := read(t.Context(), strings.NewReader(text), func(int) {})
	if err != nil {
		t.Fatal(err)
	}
	return h
}
