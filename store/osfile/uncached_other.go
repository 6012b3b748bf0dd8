//go:build !linux

package osfile

const directFlag = 0
