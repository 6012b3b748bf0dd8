package command

import (
	"os"

	"coffer/fsm"
	"coffer/node/display"
	"coffer/store/visible"
)

type versionCommand struct {
	JSON bool `name:"json" help:"Print JSON, which also has the number of the release."`
}

// versionReport names its fields as the status of a node does.
type versionReport struct {
	Version              string `json:"version"`
	Release              string `json:"release"`
	NewestMachineVersion uint32 `json:"newestMachineVersion"`
}

func (c versionCommand) Run(build Build) error {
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
