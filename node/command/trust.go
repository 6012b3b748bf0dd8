package command

import (
	"cmp"
	"os"
	"path/filepath"

	"coffer/node/command/probe"
	"coffer/node/exit"
	"coffer/node/setup"
	"coffer/node/variables"
)

// trusting has the flag of a command that calls the public API of a node.
type trusting struct {
	CAFile string `name:"ca-file" placeholder:"FILE" help:"Also trust the certificate authorities in this PEM file. Default: the ca.pem from coffer setup, if --config names a node's configuration."`
}

// trust adds the authorities of the flag to those of the system. Without the flag it adds what the node's configuration has.
func (t trusting) trust() error {
	path := cmp.Or(t.CAFile, certificateOfSetup())
	if path == "" {
		return nil
	}
	if err := probe.Trust(path); err != nil {
		return exit.Usage{Err: err}
	}
	return nil
}

// certificateOfSetup returns the file with the authority of a configuration bundle. The bundle of a single node has none, so
// the node's own certificate is trusted instead. It returns an empty text without a bundle, or if neither file can be read.
func certificateOfSetup() string {
	bundle := os.Getenv(variables.SetupVariable)
	if bundle == "" {
		return ""
	}
	for _, path := range []string{filepath.Join(bundle, setup.AuthorityFile), os.Getenv("COFFER_TLS_CERT")} {
		if _, err := os.ReadFile(path); err == nil {
			return path
		}
	}
	return ""
}
