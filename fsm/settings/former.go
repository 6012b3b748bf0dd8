package settings

// PresentName translates the former name of a renamed setting to its current name, and returns any other name unchanged.
// Commands accept only current names, so code that takes a name from outside must call this function first.
func PresentName(name string) string {
	for _, s := range declared {
		if s.Former != "" && s.Former == name {
			return s.Name
		}
	}
	return name
}
