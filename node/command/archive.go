package command

import (
	"context"
	"os"

	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/store/visible"
)

type archiveCommand struct {
	running
	Move archiveMoveCommand `cmd:"" default:"withargs" help:"Move all history that is in closed periods and covered by a seal (coffer audit seal) into the node's --archive-dir. This is the default, so coffer archive alone does the same."`
	List archiveListCommand `cmd:"" help:"List the files of the archive. The exit code is 1 if a file is missing or damaged on this node."`
}

type archiveMoveCommand struct {
	Keep bool `help:"Write the archive files but keep their rows in the database (state.db), so that you can copy the files first."`
}

func (m *archiveMoveCommand) Run(ctx context.Context, a *archiveCommand) error {
	return a.operator().Archive(ctx, m.Keep, os.Stdout, os.Stderr)
}

type archiveListCommand struct {
	JSON bool `name:"json" xor:"form" help:"Print the list as JSON."`
	Sums bool `xor:"form" help:"Print the list for sha256sum --check, which verifies any copy of the directory."`
}

func (l *archiveListCommand) Run(ctx context.Context, a *archiveCommand) error {
	listed, err := a.operator().ArchiveFiles(ctx)
	switch {
	case err != nil:
		return err
	case l.JSON:
		return display.PrintJSON(os.Stdout, listed)
	case !l.Sums:
		return operator.PrintArchive(os.Stdout, listed)
	}
	for _, f := range listed.Files {
		visible.Printf("%s  %s\n", f.SHA256, f.Name)
	}
	return nil
}

// archived holds the --archive-dir flag, for the commands that read archived history without a running node.
type archived struct {
	ArchiveDir string `name:"archive-dir" env:"COFFER_ARCHIVE_DIR" placeholder:"DIR" help:"Directory of the archive files, if history has been archived."`
}
