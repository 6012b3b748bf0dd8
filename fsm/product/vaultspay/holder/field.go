package holder

// SealedOf returns the encrypted value of the field that has a name. It is empty if there is no such field.
func SealedOf(fields []Field, name string) string {
	for _, f := range fields {
		if f.Name == name {
			return f.Sealed
		}
	}
	return ""
}
