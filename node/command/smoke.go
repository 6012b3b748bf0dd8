package command

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"coffer/node/command/probe"
	"coffer/node/display"
	"coffer/node/exit"
)

type smokeCommand struct {
	trusting
	Base     string   `required:"" env:"COFFER_BASE,SMOKE_BASE" placeholder:"URL" help:"Base URL of the server, such as https://api.bank.example."`
	Accounts string   `env:"COFFER_SMOKE_ACCOUNTS" placeholder:"FILE" help:"File of test accounts and keys, one per line. Accounts must have no second factor."`
	JSON     bool     `name:"json" help:"Print all steps as JSON at the end."`
	Modules  []string `arg:"" optional:"" name:"module" help:"What to test: ledger, qash, vaultspay, virtuoz, mypayverse, aevion, or a part of aevion such as qpaynet. The test fails if the server lacks one that you name. Default: all."`
}

// Help says what a test leaves behind, for whoever wants to run it against production.
func (smokeCommand) Help() string {
	return `The exit code is 0 if every step succeeds in every API that the server serves.
Otherwise it is 1, also if the cluster has no majority. A proxy's own 403, 404 or 429 is a failure, and an API
is shown as absent only if Coffer itself says so. An API whose test lacks credentials is shown as partly.
A single step that lacks its credential, or is unsafe in production, is skipped with a reason and does not fail.

The file of --accounts has these lines. Write the first word as shown, and your own values for the
words in capitals. Without its line, an API is only asked for its health.

  ledger KEY [DEBIT CREDIT]
  qash KEY SECRET
  vaultspay APP CLIENT_ID SECRET
  virtuoz EMAIL PASSWORD
  mypayverse KEY
  payer EMAIL PASSWORD       (also payee and admin, for AEVION)

Two more lines each add a step for AEVION. With the first, the server sends a test event to your receiver
of webhooks, which must accept it within 15 seconds. With the second, Z-Tide's service key is tried in a dry run.

  qpaynet WEBHOOK_URL
  ztide SERVICE_KEY

The first five APIs are only read, except that one minor unit of the ledger is held and released. Unless you
name two accounts, the hold is on the ledger's own money if possible, and otherwise on a customer's. DEBIT
must be neither an asset nor an expense. With a key that may only read, the test ends before the hold.

For Qash, the test reads the partner's balances and users. For VaultsPay, it logs in and lists accounts, with
encryption. For VirtuOZ, it signs the customer in and reads their wallet. For MyPayVerse, it reads the customer
and their transactions.

For AEVION on a test installation, the command registers its own users, gives them test money (which needs
QPAYNET_STUB_DEPOSIT), and closes their accounts at the end. Their entries stay in the ledger. If
--accounts names an admin, a decided proposal and a closed campaign stay too. Without an admin,
proposals and campaigns are only read. The users also pay a payment request, subscribe to webhooks
and try a payout in a dry run. The admin needs the roles qchaingov-admin and qgood-admin. With ledger-admin
too, a payout is requested and rejected. A donation is refunded unless that needs a second administrator.

In production, and whenever --accounts names a payer, it creates no account and makes no deposit.
Payer and payee must be customers with a KZT wallet and a little money.

One tiyin goes from payer to payee and back, each time with a fee of one tiyin (0.01 KZT). The command
also creates a virtual card that is valid for an hour, charges one tiyin to it, refunds the charge and
revokes the card. These payments stay in the customers' histories and in the ledger. The payee
creates a payment request and cancels it. Payouts, proposals and campaigns are only read, and all
accounts are signed out at the end. Wherever an admin may read the reconciliation, the test fails if
the books in KZT have a drift. To test production without accounts,
name the parts that need none: veilnetx-ledger, qchaingov and qgood.`
}

func (s *smokeCommand) Run(ctx context.Context) error {
	if err := s.trust(); err != nil {
		return err
	}
	test := probe.Smoke{Base: strings.TrimRight(s.Base, "/"), Modules: s.Modules, Out: os.Stdout}
	if s.Accounts != "" {
		text, err := os.ReadFile(s.Accounts)
		if err != nil {
			return exit.Usage{Err: err}
		}
		test.Accounts, err = probe.ReadAccounts(bytes.NewReader(text))
		if err != nil {
			return err
		}
	}
	if s.JSON {
		test.Out = io.Discard
	}
	report, err := test.Run(ctx)
	if err != nil {
		return err
	}
	if s.JSON {
		err = display.PrintJSON(os.Stdout, report)
	}
	if err == nil && !report.OK {
		return coded{exit.ExitFailed, fmt.Errorf("the smoke test of %s failed for: %s", report.Base, strings.Join(report.Failures(), ", "))}
	}
	return err
}
