package testenv

import (
	"fmt"
	"testing"
)

var example = Variables{"COUNT": {1, 99}}

func TestANumberIsGivenOrHasItsDefault(t *testing.T) {
	for text, want := range map[string]uint64{"": 7, "1": 1, "010": 10, "99": 99} {
		t.Setenv("COUNT", text)
		got := example.Number("COUNT", 7)
		err := example.Check()
		if got != want || err != nil {
			t.Errorf("COUNT=%s gives %d and %v, want %d", text, got, err, want)
		}
	}
}

func TestAMistypedNumberNeverBecomesTheDefault(t *testing.T) {
	for _, text := range []string{"0", "100", "-1", "2O", "1.5", "1e1", " ", "18446744073709551616"} {
		t.Run(text, func(t *testing.T) {
			t.Setenv("COUNT", text)
			expect := func(refusal any) {
				if fmt.Sprint(refusal) != "COUNT="+text+": give a whole number from 1 to 99" {
					t.Errorf("the refusal is %v", refusal)
				}
			}
			expect(example.Check())
			defer func() { expect(recover()) }()
			example.Number("COUNT", 7)
		})
	}
}
