package banklink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"coffer/fsm/payment/link"
	"coffer/http/api/secret"
	"coffer/http/service/bank/banklink/folder"
	"coffer/http/service/bank/banklink/pgp"
)

// The variables of a node that links need.
const (
	DirVariable    = "COFFER_LINK_DIR"
	SSHKeyVariable = "COFFER_LINK_SSH_KEY"
	PGPKeyVariable = "COFFER_LINK_PGP_KEY"
)

// Gate is the node's guard of all ways out.
type Gate interface {
	// Pass returns nil once all that is applied may have effects outside.
	Pass(ctx context.Context) error
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
}

// Machine is what one node has for its links.
type Machine struct {
	Dir     string // empty if it has none
	DataDir string // of the node
	Secret  func(name string) (string, error)
	Gate    Gate
	// DataKeys encrypt and open the copies.
	DataKeys *secret.DataKeys

	// OwnDir returns what stands for Dir in one tenant's link, or nothing. It may be nil. The tour of coffer dev needs it.
	OwnDir func(tenant string) string
}

// DirOf returns the directory that has a tenant's copies below it, or nothing if the node has none.
func (m Machine) DirOf(tenant string) string {
	if m.OwnDir == nil {
		return m.Dir
	}
	return cmp.Or(m.OwnDir(tenant), m.Dir)
}

// keys are those of one attempt. Each attempt reads them anew, so the file of a secret may be replaced.
type keys struct {
	ssh  []byte
	own  *pgp.OwnKey  // nil if the node has none
	bank *pgp.BankKey // nil without --pgp
}

// Check says why this node could not work on a link. It calls no bank.
func (m Machine) Check(ctx context.Context, c *link.Config) error {
	_, err := m.prepare(ctx, c)
	return err
}

// prepare makes the directories of a link and reads its keys.
func (m Machine) prepare(ctx context.Context, c *link.Config) (k keys, err error) {
	if err := m.Gate.Pass(ctx); err != nil {
		return k, err
	}
	if err := m.copiesOf(c.Tenant).prepare(); err != nil {
		return k, err
	}
	if usesSFTP(c.Send) || usesSFTP(c.Fetch) {
		k.ssh, err = m.required(SSHKeyVariable)
	}
	if err != nil {
		return k, err
	}
	k.own, err = m.ownKey()
	if len(c.BankKey) == 0 {
		return k, nil // The link needs no key. A file that does is refused with that cause.
	}
	if err != nil {
		return k, err
	}
	k.bank, err = pgp.ReadBankKey(c.BankKey)
	return k, err
}

func usesSFTP(address string) bool { return strings.HasPrefix(strings.ToLower(address), "sftp:") }

var errNotSet = errors.New("is not set")

func (m Machine) required(name string) ([]byte, error) {
	text, err := m.Secret(name)
	if err == nil && text == "" {
		return nil, fmt.Errorf("%s %w", name, errNotSet)
	}
	return []byte(text), err
}

func (m Machine) ownKey() (*pgp.OwnKey, error) {
	text, err := m.required(PGPKeyVariable)
	if err != nil {
		return nil, err
	}
	key, err := pgp.ReadOwnKey(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", PGPKeyVariable, err)
	}
	return key, nil
}

// open reaches one of the bank's folders.
func (m Machine) open(ctx context.Context, c *link.Config, address string) (*folder.Folder, keys, error) {
	k, err := m.prepare(ctx, c)
	if err != nil {
		return nil, k, err
	}
	f, err := folder.Open(ctx, address, folder.Access{HostKey: c.HostKey, PrivateKey: k.ssh, Dial: m.Gate.DialContext})
	return f, k, err
}
