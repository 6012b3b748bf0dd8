package command

import (
	"context"
	"errors"
	"strings"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/store/visible"
)

// sealCommands are those of coffer audit that write to the chain.
type sealCommands struct {
	Seal       sealCommand       `cmd:"" help:"Seal the balances: add an entry to the hash chain that commits to all of them. The setting COFFER_SEAL_EVERY does this each day or month."`
	Erase      eraseCommand      `cmd:"" help:"Permanently erase the content of entries from before a seal (see coffer audit seal), or the descriptions and metadata of holds and accounts. The books keep the amounts."`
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
	IDs     []string `arg:"" optional:"" name:"id" help:"Ids of up to 100 entries, which begin with vnx_, and of up to 100 holds, which begin with hld_."`
	Account []string `sep:"none" and:"accounts" placeholder:"NAME" help:"An account whose metadata is to be erased, with all its earlier versions. Repeat it for up to 100 accounts."`
	Ledger  string   `and:"accounts" placeholder:"NAME" help:"The ledger of the accounts."`
}

func (e *eraseCommand) Run(ctx context.Context, a *auditCommand) error {
	if len(e.IDs)+len(e.Account) == 0 {
		return exit.Usage{Err: errors.New("nothing is named to erase: give the ids of entries or holds, or --ledger and --account")}
	}
	what := admin.Erasure{Ledger: e.Ledger, Accounts: e.Account}
	for _, id := range e.IDs {
		if strings.HasPrefix(id, "hld_") {
			what.Holds = append(what.Holds, id)
		} else {
			what.Entries = append(what.Entries, id)
		}
	}
	done, err := operator.NewOperator(a.DataDir).Erase(ctx, what)
	if err != nil {
		return err
	}
	if len(what.Entries) > 0 {
		visible.Printf("the content of %d entries is erased\n", done.Count)
	}
	if len(what.Holds)+len(what.Accounts) > 0 {
		visible.Printf("the descriptions and metadata of %d holds and %d accounts are erased\n", done.Holds, done.Accounts)
	}
	return nil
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
