//go:build !linux

package osfile

// Prefetch does nothing here. On Linux it reads some pages of a mapped file in one request.
func Prefetch([]byte) {}
