package command

import (
	"context"

	"coffer/node/command/operator"
	"coffer/store/visible"
)

// sealCommands are those of coffer audit that write to the chain.
type sealCommands struct {
	Seal       sealCommand       `cmd:"" help:"Seal the balances: add an entry to the hash chain that commits to all of them. The setting COFFER_SEAL_EVERY does this each day or month."`
	Erase      eraseCommand      `cmd:"" help:"Permanently erase the content of entries that a seal covers. In the APIs, the history of their accounts ends at these entries. The books keep their amounts."`
	RotateSalt rotateSaltCommand `cmd:"" help:"Switch the chain to the salt in the last line 'next: SALT' of COFFER_HMAC_KEY. All nodes must have it."`
}

type sealCommand struct{}

func (sealCommand) Run(ctx context.Context, a *auditCommand) error {
	done, err := operator.NewOperator(a.DataDir).Seal(ctx)
	if err == nil {
		visible.Printf("entry %s seals %d balances after %d entries\n", done.Entry, done.Balances, done.Size)
	}
	return err
}

type eraseCommand struct {
	Entries []string `arg:"" name:"entry" help:"Ids of up to 100 entries. Each begins with vnx_."`
}

func (e *eraseCommand) Run(ctx context.Context, a *auditCommand) error {
	done, err := operator.NewOperator(a.DataDir).Erase(ctx, e.Entries)
	if err == nil {
		visible.Printf("%d openings erased\n", done.Count)
	}
	return err
}

type rotateSaltCommand struct{}

func (rotateSaltCommand) Run(ctx context.Context, a *auditCommand) error {
	done, err := operator.NewOperator(a.DataDir).RotateSalt(ctx)
	if err == nil {
		visible.Printf("after entry %s the chain goes on under salt %s\n", done.Entry, done.SaltID)
		sayRecoveryIsOutdated("the file salt")
	}
	return err
}
