package atlas

import "testing"

func TestEveryCountryHasACityAndNoIDIsUsedTwice(t *testing.T) {
	seen := map[uint64]bool{}
	for _, country := range Countries() {
		before := len(seen)
		for _, state := range States(country) {
			for _, city := range Cities(state) {
				if seen[city.ID] || city.Name == "" {
					t.Errorf("%s has the city %+v", country.Name, city)
				}
				seen[city.ID] = true
			}
		}
		if len(seen) == before {
			t.Errorf("nobody can have an address in %s", country.Name)
		}
	}
	if len(Countries()) != 250 || len(seen) < 140_000 {
		t.Errorf("%d countries with %d cities", len(Countries()), len(seen))
	}
}
