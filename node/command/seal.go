package command

import (
	"context"

	"coffer/node/command/operator"
	"coffer/store/visible"
)

// sealCommands are those of coffer audit that write to the chain.
type sealCommands struct {
	Seal       sealCommand       `cmd:"" help:"Seal the balances: add an entry to the hash chain that commits to all of them. The setting COFFER_SEAL_EVERY does this each day or month."`
	Erase      eraseCommand      `cmd:"" help:"Permanently erase the content of entries from before a seal (see coffer audit seal). Afterwards the APIs show no history of the affected accounts from before these entries. The books keep the amounts."`
	RotateSalt rotateSaltCommand `cmd:"" help:"Switch the hash chain to a new HMAC key. First add the key to COFFER_HMAC_KEY on all nodes, as a last line 'next: KEY'."`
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
		visible.Printf("the content of %d entries is erased\n", done.Count)
	}
	return err
}

type rotateSaltCommand struct{}

func (rotateSaltCommand) Run(ctx context.Context, a *auditCommand) error {
	done, err := operator.NewOperator(a.DataDir).RotateSalt(ctx)
	if err == nil {
		visible.Printf("after entry %s the hash chain uses the HMAC key with the id %s\n", done.Entry, done.SaltID)
		sayRecoveryIsOutdated("the file named salt, which holds the HMAC key,")
	}
	return err
}
