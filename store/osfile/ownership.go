package osfile

// Ownership says whose a file is. It is zero on a system without numeric owners.
type Ownership struct {
	User, Group int
	Links       uint64 // how many names the file has
}
