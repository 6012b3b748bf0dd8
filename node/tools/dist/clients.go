package main

import (
	"errors"
	"os"

	"coffer/node/command/clients"
)

// clients packs those of the ledger API, with the files that coffer client writes.
func (r release) clients() (tree, error) {
	license, err := os.ReadFile("LICENSE")
	if err != nil {
		return nil, err
	}
	of := clients.Release{Version: r.version, License: license}
	forGo, errGo := r.pack("coffer-ledger/", of.ForGo())
	forNpm, errNpm := r.pack("package/", of.ForTypeScript())
	forPython, errPython := of.ForPython()
	return tree{
		"coffer-ledger-go_" + r.packageVersion() + ".tar.gz": {0o644, forGo},
		"coffer-ledger-" + of.NpmVersion() + ".tgz":          {0o644, forNpm},
		of.WheelName(): {0o644, forPython[of.WheelName()]},
	}, errors.Join(errGo, errNpm, errPython)
}

func (r release) pack(dir string, files clients.Files) ([]byte, error) {
	packed := tree{}
	for name, content := range files {
		packed[dir+name] = file{0o644, content}
	}
	return r.tarballBelow("", packed)
}
