package command

import (
	"cmp"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/datadir"
)

// runAndHandOver runs a command and returns its exit code. If the command runs as root, the files that it creates in
// the data directory are then given to the directory's owner, so that the node can still open them. This also happens
// when a node ends the process itself, through from.exit.
func runAndHandOver(parsed *kong.Context, from *sources) int {
	handover := datadir.BeginHandover(dataDirIn(parsed.Flags()))
	advice := completerOf(parsed)
	advice.Running = parsed.Selected()
	finish := func(code int) int { return cmp.Or(code, exitCode(handover.Finish(), advice)) }
	from.exit = func(code int) { os.Exit(finish(code)) }
	return finish(exitCode(withoutProvider(parsed.Run()), advice))
}

// dataDirIn returns the data directory that the flags of a command name. It is empty for a command without one.
func dataDirIn(flags []*kong.Flag) string {
	for _, flag := range flags {
		if flag.Name == "data-dir" {
			return flag.Target.String()
		}
	}
	return ""
}
