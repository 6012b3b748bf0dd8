package pki

import (
	"coffer/node/datadir"
	"coffer/node/exit"
)

// CheckNoStrayCredentials refuses a directory that is no node's yet, and holds a file which making
// an authority would overwrite. An interrupted attempt leaves none there, because it names the node first.
func CheckNoStrayCredentials(path string) error {
	d := &datadir.DataDir{Path: path}
	if d.Has(datadir.IdentityFile) || d.Has(datadir.MakingFile) {
		return nil
	}
	for _, name := range []string{AuthorityFile, AuthorityKeyFile, NodeKeyFile, CertificateFile} {
		if d.Has(SecretFile(name)) {
			return exit.Refused("%s is not a data directory yet, but holds %s: move that file away, or choose another directory", path, SecretFile(name))
		}
	}
	return nil
}
