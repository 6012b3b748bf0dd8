package command

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/probe"
)

type smokeCommand struct {
	Base     string   `required:"" env:"COFFER_BASE" placeholder:"URL" help:"Where the server answers, such as https://api.bank.example."`
	Accounts string   `env:"COFFER_SMOKE_ACCOUNTS" placeholder:"FILE" help:"File of test accounts without a second factor. Each line has payer, payee or admin, then an e-mail address and a password."`
	JSON     bool     `name:"json" help:"Print all steps as JSON at the end."`
	Modules  []string `arg:"" optional:"" name:"module" help:"Modules to test, such as qpaynet. A named module that the server lacks fails. Default: all."`
}

// Help says what a test leaves behind, for whoever wants to run it against production.
func (smokeCommand) Help() string {
	return `It ends with 0 if every step of every module that the server has went well.

On a test installation it registers people of its own, gives them play money (which needs
QPAYNET_STUB_DEPOSIT), and closes their accounts at the end. Their entries stay on the chain. If --accounts names an admin, a decided proposal and a
closed campaign stay too; without one these two modules are only read.

In production, and wherever --accounts names a payer, it makes no account and no deposit. Payer and
payee are customers with a wallet in KZT and a little money. One tiyin goes from payer to payee and
back, each time with a fee of one; a mask for an hour is charged with one, refunded and revoked. That
stays in their histories and on the chain. Proposals and campaigns are only read, and everybody is
signed out. Without accounts, name the modules that need none in production: veilnetx-ledger,
qchaingov and qgood.`
}

func (s *smokeCommand) Run(ctx context.Context) error {
	test := probe.Smoke{Base: strings.TrimRight(s.Base, "/"), Modules: s.Modules, Out: os.Stdout}
	if s.Accounts != "" {
		text, err := os.ReadFile(s.Accounts)
		if err != nil {
			return exit.Usage{Err: err}
		}
		if test.Accounts, err = probe.ReadAccounts(string(text)); err != nil {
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
		return coded{exit.ExitFailed, fmt.Errorf("%s fails", report.Base)}
	}
	return err
}
