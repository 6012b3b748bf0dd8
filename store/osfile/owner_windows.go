package osfile

import "io/fs"

// Owner returns 0, since files on Windows have no numeric owner.
func Owner(string) (int, error) { return 0, nil }

// GiveToOwnerOf does nothing, since files on Windows inherit their rights.
func GiveToOwnerOf(_, _ string) error { return nil }

// OwnershipOf returns zero, since files on Windows have no numeric owner.
func OwnershipOf(fs.FileInfo) Ownership { return Ownership{} }
