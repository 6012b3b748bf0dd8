package command

import (
	"context"
	"fmt"
	"io"
	"os"

	"coffer/http/api/secret"
	"coffer/http/service/bank/bankcopy"
	"coffer/http/service/bank/statement"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/store/visible"
)

type linkShowCommand struct {
	File string `arg:"" type:"existingfile" help:"A file below COFFER_LINK_DIR, such as LEDGER/sent/NAME or LEDGER/held/SHA256."`
}

func (linkShowCommand) Help() string {
	return `The command uses the data keys of its configuration, so with --config RECOVERY/environment it needs no node. If it cannot read such keys,
it asks the running node. Redirect the output to get the exact file. A file that is not encrypted is printed as it is.

coffer payment resume and coffer payment import read encrypted copies by themselves.`
}

func (s *linkShowCommand) Run(ctx context.Context, p *paymentCommand) error {
	content, err := s.read(ctx, p)
	if err != nil {
		return err
	}
	if display.Width(os.Stdout) > 0 { // The file has texts of strangers, which a terminal must not obey.
		_, err = visible.WriteLines(os.Stdout, string(content))
		return err
	}
	_, err = os.Stdout.Write(content)
	return err
}

// read returns all of the content or none, so that nobody takes a part of a damaged copy for the file.
func (s *linkShowCommand) read(ctx context.Context, p *paymentCommand) ([]byte, error) {
	given, err := keystore.ReadSecret(os.LookupEnv, dataKeyVariables...)
	if err != nil || given == "" {
		content, unread := p.operator().ReadCopy(ctx, s.File, statement.MaxBytes+1)
		if unread != nil && err != nil {
			return nil, fmt.Errorf("%w\nThe command asked the node because it cannot read the data key itself: %w", unread, err)
		}
		return content, unread
	}
	keys, err := secret.NewDataKeys(string(given))
	if err != nil {
		return nil, exit.Usage{Err: fmt.Errorf("COFFER_DATA_KEY: %w", err)}
	}
	content, err := decryptFile(s.File, keys)
	if err != nil {
		return nil, exit.Usage{Err: fmt.Errorf("%s: %w", s.File, err)}
	}
	return content, nil
}

func decryptFile(path string, keys *secret.DataKeys) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // It was only read.
	content, err := bankcopy.Open(file, keys)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(content)
}
