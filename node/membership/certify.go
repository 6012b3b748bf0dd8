package membership

import (
	"context"
	"crypto"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/pki"
)

// The key of the cluster's authority is on the nodes with a vote, which let others
// join. A node gets it with its vote. One without asks them for its certificates.

// renewAhead is how long before the end of its certificate a node without the key
// asks for another one.
const renewAhead = 60 * 24 * time.Hour

var errNobodySigns = errors.New("this node needs a new cluster certificate, but none of the other nodes could issue one")

// certified is what a member gets from one that has the authority's key.
type certified struct {
	Certificate  []byte // for the key of its request, PEM
	AuthorityKey []byte `json:",omitempty"` // for a node with a vote
}

// Certifier signs certificates for the other members, and gets this node's own from them.
type Certifier struct {
	Dir *datadir.DataDir
	// Votes, Members and Ask reach the cluster. Certify calls none of them, so it works while the cluster opens.
	Votes   func() bool
	Members func() []cluster.Member
	Ask     func(ctx context.Context, m cluster.Member, key crypto.Signer) ([]byte, error)
	// Expiry is the end of the certificate in use, and ReloadEvery how soon the node takes a new one.
	Expiry      func() time.Time
	ReloadEvery time.Duration
	Logger      *slog.Logger
}

// Certify signs a certificate for a member, in the name that it has proven.
func (c *Certifier) Certify(peer string, votes bool, request []byte) ([]byte, error) {
	authority, err := pki.ReadAuthority(c.Dir)
	if err != nil {
		return nil, err
	}
	reply := certified{}
	if reply.Certificate, err = authority.IssueFor(peer, request, time.Now()); err != nil {
		return nil, err
	}
	if votes {
		if reply.AuthorityKey, err = authority.Key(); err != nil {
			return nil, err
		}
		c.Logger.Info("a node with a vote gets the key of the authority", "node", peer)
	}
	return json.Marshal(reply)
}

// KeepCertified asks the other members for what this node lacks, again and again
// until it stops: the authority's key once it has a vote, and a certificate in time.
func (c *Certifier) KeepCertified(ctx context.Context) {
	const longest = time.Minute
	wait, told := time.Second, ""
	for {
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return
		}
		if !c.LacksCertificate() {
			wait = time.Second
			continue
		}
		err := c.AskCertificate()
		if err == nil {
			wait, told = 2*c.ReloadEvery, "" // until then the old certificate is in use
			continue
		}
		if wait = min(2*wait, longest); err.Error() != told {
			told = err.Error()
			c.Logger.Warn("this node has no key of the authority, and no member gives it a certificate yet", "err", err)
		}
	}
}

// LacksCertificate tells whether this node needs something of the others. One that
// has the authority's key needs nothing.
func (c *Certifier) LacksCertificate() bool {
	return !c.Dir.Has(pki.SecretFile(pki.AuthorityKeyFile)) && (c.Votes() || time.Until(c.Expiry()) < renewAhead)
}

// AskCertificate gets a new key and certificate, and with a vote the authority's key.
// The running node takes them like any that have changed.
func (c *Certifier) AskCertificate() error {
	ctx, cancel := context.WithTimeout(context.Background(), PeersLimit)
	defer cancel()
	key, err := cluster.NewKey()
	if err != nil {
		return err
	}
	answers := []error{errNobodySigns}
	for _, m := range c.Members() {
		if m.ID == c.Dir.Identity.NodeID {
			continue
		}
		text, err := c.Ask(ctx, m, key)
		if err == nil {
			err = c.takeCertificate(key, text)
		}
		if err == nil {
			return nil
		}
		answers = append(answers, fmt.Errorf("node %s: %w", m.ID, err))
	}
	return errors.Join(answers...)
}

// takeCertificate keeps what a member has answered, if it holds. The authority's key
// comes last: without it this node asks again.
func (c *Certifier) takeCertificate(key crypto.Signer, text []byte) error {
	var reply certified
	if err := json.Unmarshal(text, &reply); err != nil {
		return err
	}
	if c.Votes() && len(reply.AuthorityKey) == 0 {
		return errors.New("that node does not know yet that this node is a voting node")
	}
	encoded, err := cluster.EncodeKey(key)
	if err != nil {
		return err
	}
	return pki.ChangeSecrets(c.Dir.Path, func(d *datadir.DataDir) error {
		if _, err := pki.Replace(d, pki.CredentialFiles{Key: encoded, Certificate: reply.Certificate}, time.Now()); err != nil {
			return err
		}
		if len(reply.AuthorityKey) == 0 {
			return nil
		}
		return pki.WriteSecret(d, pki.AuthorityKeyFile, reply.AuthorityKey)
	})
}
