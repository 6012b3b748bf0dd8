package settings

// PresentName returns the name that a setting has now, given that name or its former one.
// Commands know present names only, so whoever takes a name from outside asks here first.
// An unknown name stays as it is.
func PresentName(name string) string {
	for _, s := range declared {
		if s.Former != "" && s.Former == name {
			return s.Name
		}
	}
	return name
}
