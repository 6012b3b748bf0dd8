package command

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/transit"
	"coffer/store/visible"
)

type keysWrapCommand struct {
	Name string `arg:"" help:"Name of the encryption key in the key service (the transit engine of Vault or OpenBao)."`
}

func (w *keysWrapCommand) Run(ctx context.Context) error {
	service, err := keystore.KeyService(os.LookupEnv)
	err = errors.Join(err, transit.CheckName(w.Name))
	if err != nil {
		return exit.Usage{Err: err}
	}
	secret, err := readSecret(os.Stdin)
	if err != nil {
		return exit.Usage{Err: err}
	}
	ctx, cancel := context.WithTimeout(ctx, transit.CallTimeout)
	defer cancel()
	line, err := service.Wrap(ctx, w.Name, secret)
	if err != nil {
		return coded{exit.ExitUnreachable, err}
	}
	_, err = visible.Fprintln(os.Stdout, line)
	return err
}

// readSecret reads a secret and removes one trailing newline and nothing else. A secret in a file is read the same way,
// so both give the same value.
func readSecret(from io.Reader) ([]byte, error) {
	secret, err := io.ReadAll(io.LimitReader(from, transit.MaxSecret+2))
	if err != nil {
		return nil, fmt.Errorf("read the secret: %w", err)
	}
	secret = bytes.TrimSuffix(secret, []byte("\n"))
	switch {
	case len(secret) == 0:
		return nil, errors.New("standard input holds no secret: pipe the secret into this command")
	case len(secret) > transit.MaxSecret:
		return nil, fmt.Errorf("the secret is too long: a secret has at most %d bytes", transit.MaxSecret)
	case bytes.Contains(secret, []byte(transit.Prefix)):
		return nil, errors.New("the secret is wrapped already: use it as it is, or give the unencrypted secret")
	}
	return secret, nil
}
