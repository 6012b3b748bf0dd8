//go:build !linux

package node

func preferHugePages(int64) {}
