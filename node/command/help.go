package command

import (
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/help"
	"coffer/store/visible"
)

const description = "Coffer is a self-hosted ledger and payment system in one binary, which needs no other database. To try it, run: coffer dev --sample"

// printHelp shows the top-level commands in groups, and leaves the help of each command to kong.
func printHelp(options kong.HelpOptions, parsed *kong.Context) error {
	if parsed.Selected() != nil {
		return kong.DefaultHelpPrinter(options, parsed)
	}
	_, err := visible.WriteLines(parsed.Stdout, help.Overview(parsed.Model.Node))
	return err
}

type completionCommand struct {
	Shell string `arg:"" enum:"bash,zsh,fish" help:"bash, zsh or fish."`
}

func (c *completionCommand) Run(parsed *kong.Context) error {
	_, err := visible.WriteLines(os.Stdout, help.Completion(c.Shell, parsed.Model.Node))
	return err
}
