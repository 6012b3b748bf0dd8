//go:build linux

package rig

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"coffer/snapshot"
)

// runsTwoReleases reports whether the running nodes have different programs.
func (c *Cluster) runsTwoReleases() bool {
	running := c.Others(nil)
	return slices.ContainsFunc(running, func(n *Node) bool { return n.program != running[0].program })
}

// contentHash is a hash of a backup's header and rows without the name of the program that wrote it.
// That name is all in which the copies of two releases may differ.
func contentHash(path string) (sum string, err error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	stream, err := snapshot.NewReader(file)
	if err != nil {
		return "", err
	}
	header := stream.Header()
	header.Program = ""
	hash := sha256.New()
	hash.Write(fmt.Appendf(nil, "%v\n", header))
	for {
		row, err := stream.Next()
		if errors.Is(err, io.EOF) {
			return hex.EncodeToString(hash.Sum(nil)), nil
		}
		if err != nil {
			return "", err
		}
		hash.Write(fmt.Appendf(nil, "%x\n", row))
	}
}
