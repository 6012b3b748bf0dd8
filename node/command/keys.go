package command

import (
	"context"
	"os"

	"coffer/node/command/operator"
)

type keysCommand struct {
	running
	List   keysListCommand   `cmd:"" help:"List the versions of the data key, the current one last, and how many users' keys each encrypts."`
	Rotate keysRotateCommand `cmd:"" help:"Start to use the first key of COFFER_DATA_KEY. All nodes must have it."`
	Wrap   keysWrapCommand   `cmd:"" help:"Read a secret from standard input, and print it as wrapped by the key service of COFFER_TRANSIT_URL. It needs no node."`
}

type keysListCommand struct{}

func (keysListCommand) Run(ctx context.Context, k *keysCommand) error {
	return operator.ShowKeys(ctx, k.DataDir, os.Stdout)
}

type keysRotateCommand struct{}

func (keysRotateCommand) Run(ctx context.Context, k *keysCommand) error {
	err := operator.RotateKeys(ctx, k.DataDir, os.Stdout)
	if err == nil {
		sayRecoveryIsOutdated("the file data, while it has both keys,")
	}
	return err
}
