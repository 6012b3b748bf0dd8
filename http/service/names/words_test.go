package names

import "testing"

func TestANameFitsItsWholeWordsInAnyOrderCaseAndAccents(t *testing.T) {
	for _, c := range []struct {
		name, query string
		fits        bool
	}{
		{"Anneliese Müller-Weiß", "WEISS anneliese", true},
		{"Anneliese Müller-Weiß", "Muller, Anneliese", true},
		{"Anneliese Mu\u0308ller", "müller", true},
		{"Anneliese Müller", "Anne", false},
		{"Anneliese Müller", "Anneliese Meier", false},
		{"Søren Łukasz Đorđe", "soren lukasz dorde", true},
		{"İlkay Işık", "ISIK ilkay", true},
		{"Seán O’Brien", "o'brien sean", true},
		{"Seán OʼBrien", "brien", true},
		{"Nguyễn Thị Hương", "huong nguyen", true},
		{"Семён Қанатұлы", "СЕМЕН канатулы", true},
		{"Иван Петров", "petrov", true},
		{"Οδυσσέας", "ΟΔΥΣΣΕΑΣ", true},
		{"مُحَمَّد علي", "محمد", true},
		{"王小明", "王", true},
		{"김 민준", "민준", true},
		{"Ann\u200bie \u202eLee", "annie lee", true},
		{"Ann", " - ", false},
		{"", "ann", false},
	} {
		if got := Fits(c.name, Words(c.query)); got != c.fits {
			t.Errorf("%q fits %q: %v, with the words %q and %q", c.name, c.query, got, Words(c.name), Words(c.query))
		}
	}
}
