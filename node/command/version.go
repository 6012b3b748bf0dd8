package command

import (
	_ "embed"
	"os"

	"coffer/fsm"
	"coffer/node/display"
	"coffer/store/visible"
)

// notices has the text of the file NOTICES that make dist ships. Run make golden to regenerate notices.txt.
//
//go:embed notices.txt
var notices string

type versionCommand struct {
	JSON    bool `name:"json" help:"Print JSON, which also has the number of the release." xor:"form"`
	Notices bool `help:"Print the licences of the program and of all that it contains." xor:"form"`
}

// versionReport is the output of coffer version --json. Its fields have the same names as in a node's status.
type versionReport struct {
	Version              string `json:"version"`
	Release              string `json:"release"`
	NewestMachineVersion uint32 `json:"newestMachineVersion"`
}

func (c versionCommand) Run(build Build) error {
	if c.Notices {
		_, err := visible.WriteLines(os.Stdout, notices)
		return err
	}
	if !c.JSON {
		visible.Println("coffer", build.Version)
		return nil
	}
	return display.PrintJSON(os.Stdout, versionReport{
		Version:              build.Version,
		Release:              fsm.ReleaseOf(fsm.NewestVersion),
		NewestMachineVersion: fsm.NewestVersion,
	})
}
