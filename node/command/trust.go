package command

import (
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

// trust adds the authorities of the flag, or else that of the node's configuration bundle, to those of the system.
func (t trusting) trust() error {
	path := t.CAFile
	bundle := os.Getenv(variables.SetupVariable)
	if path == "" && bundle != "" {
		path = filepath.Join(bundle, setup.AuthorityFile)
		if _, err := os.Stat(path); err != nil {
			return nil //nolint:nilerr // A bundle with the operator's own certificate has no such file.
		}
	}
	if path == "" {
		return nil
	}
	if err := probe.Trust(path); err != nil {
		return exit.Usage{Err: err}
	}
	return nil
}
