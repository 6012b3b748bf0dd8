package folder

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"
)

// ErrHostKey says that the server does not have the pinned key. It has learned nothing, not even the name of the user.
var ErrHostKey = errors.New("the host key of the bank's SFTP server differs from the one set with --host-key")

// The limits of one exchange with a server. Between two exchanges a connection may be idle for any time.
const (
	callTimeout    = 20 * time.Second
	maxAnswerBytes = 64 << 20
)

// connection is closed when its context ends, or when an exchange passes a limit.
type connection struct {
	net.Conn
	ctx      context.Context
	end      context.CancelCauseFunc
	received atomic.Int64 // bytes since the last exchange began
}

func (c *connection) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.received.Add(int64(n)) > maxAnswerBytes {
		c.end(fmt.Errorf("a response of the bank's SFTP server has more than %d MiB, which is the limit", maxAnswerBytes>>20))
	}
	return n, err
}

// exchange runs one call of the server within the limits.
func (c *connection) exchange(call func() error) error {
	c.received.Store(0)
	timer := time.AfterFunc(callTimeout, func() { c.end(fmt.Errorf("the bank's SFTP server has not answered within %v", callTimeout)) })
	defer timer.Stop()
	err := call()
	if err != nil && c.ctx.Err() != nil {
		return context.Cause(c.ctx)
	}
	status, isStatus := errors.AsType[*sftp.StatusError](err)
	if isStatus { // The server's own words may name the file.
		return fmt.Errorf("the bank's SFTP server answers %q (SFTP status %d)", status.FxCode().Error(), status.Code)
	}
	return err
}

func connect(ctx context.Context, at location, a Access) (*server, error) {
	signer, err := readPrivateKey(a.PrivateKey)
	if err != nil {
		return nil, err
	}
	s := &server{}
	s.ctx, s.end = context.WithCancelCause(ctx)
	err = s.exchange(func() (err error) {
		s.Conn, err = a.Dial(s.ctx, "tcp", at.server)
		if err != nil {
			return err
		}
		context.AfterFunc(s.ctx, func() { _ = s.Close() })
		s.client, err = signIn(&s.connection, at, signer)
		return err
	})
	if err != nil {
		s.end(err)
		return nil, fmt.Errorf("connect to %s: %w", at.server, err)
	}
	return s, nil
}

func readPrivateKey(data []byte) (ssh.Signer, error) {
	if len(data) == 0 {
		return nil, errors.New("SFTP needs a private key (COFFER_LINK_SSH_KEY)")
	}
	signer, err := ssh.ParsePrivateKey(data)
	if err != nil { // Its words may quote the key.
		return nil, errors.New("COFFER_LINK_SSH_KEY must be a private key without a passphrase, as ssh-keygen writes it")
	}
	return signer, nil
}

func signIn(conn net.Conn, at location, signer ssh.Signer) (*sftp.Client, error) {
	secured, channels, requests, err := ssh.NewClientConn(conn, at.server, &ssh.ClientConfig{
		Config:            ssh.Config{KeyExchanges: keyExchanges()},
		User:              at.user,
		Auth:              []ssh.AuthMethod{ssh.PublicKeys(signer)},
		HostKeyAlgorithms: algorithmsOf(at.hostKey),
		HostKeyCallback: func(_ string, _ net.Addr, shown ssh.PublicKey) error {
			if !bytes.Equal(shown.Marshal(), at.hostKey.Marshal()) {
				return fmt.Errorf("%w: the server now presents %s. Confirm the new key with the bank before you change --host-key", ErrHostKey, ssh.FingerprintSHA256(shown))
			}
			return nil
		},
	})
	mismatch, isMismatch := errors.AsType[*ssh.AlgorithmNegotiationError](err)
	switch {
	case isMismatch:
		return nil, explainMismatch(mismatch, at.hostKey)
	case errors.Is(err, ErrHostKey):
		return nil, err
	case err != nil:
		return nil, fmt.Errorf("%.300q", err.Error()) // It may hold words of the server.
	}
	return sftp.NewClient(ssh.NewClient(secured, channels, requests), sftp.UseConcurrentWrites(true))
}
