package settings

import "slices"

// PresentName translates the alias or the former name of a setting to its own name, and returns any other name unchanged.
// Commands accept only a setting's own name, so code that takes a name from outside must call this function first.
func PresentName(name string) string {
	for _, s := range declared {
		if slices.Contains(s.Names(), name) {
			return s.Name
		}
	}
	return name
}
