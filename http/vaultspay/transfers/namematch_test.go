package transfers

import "testing"

func TestANameMatchesAsAPayerWouldExpect(t *testing.T) {
	for _, c := range []struct {
		given, holder string
		want          nameMatch
	}{
		{"  LINA   example ", "Lina Example", fullMatch},
		{"Jose OBrien", "José O’Brien", fullMatch},
		{"Abdulrahman Al Mithal", "Abdul Rahman Al-Mithal", fullMatch},
		{"لِينا مثال", "لينا مثال", fullMatch},
		{"Example, Lina", "Lina Example", closeMatch},
		{"L. Example", "Lina Example", closeMatch},
		{"Lina Exmaple", "Lina Example", closeMatch},
		{"Lina Example", "Lina Maria Example", closeMatch},
		{"Lina", "Lina Example", noMatch},
		{"Lina Maria", "Lina Maria Example", noMatch},
		{"L. E.", "Lina Example", noMatch},
		{"Lina Sample", "Lina Example", noMatch},
		{"Omar Example", "Lina Example", noMatch},
		{"Lina********", "Lina Example", noMatch},
		{"山田 太郎", "山本 太郎", noMatch},
		{"...", "Lina Example", noMatch},
		{"", "Lina Example", notChecked},
		{"Lina Example", "", notChecked},
	} {
		if got := matchNames(c.given, c.holder); got != c.want {
			t.Errorf("%q against %q is %s, want %s", c.given, c.holder, got, c.want)
		}
	}
}
