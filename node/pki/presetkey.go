package pki

import (
	"context"
	"crypto"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
)

// A run of coffer setup draws the key of the cluster's authority, but only coffer init draws the id of the
// cluster. So joining nodes recognize the cluster by that key, and two founders of one setup are
// different clusters, whose nodes never take each other's entries.

// KeyFingerprint names a public key, in hexadecimal.
func KeyFingerprint(public crypto.PublicKey) (string, error) {
	encoded, err := x509.MarshalPKIXPublicKey(public)
	if err != nil {
		return "", fmt.Errorf("encode public key: %w", err)
	}
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:]), nil
}

// NewAuthorityWithKey is NewAuthority with a given key, PEM.
func NewAuthorityWithKey(id datadir.Identity, keyPEM []byte, now time.Time) (f CredentialFiles, err error) {
	key, err := cluster.ParseKey(keyPEM)
	if err != nil {
		return f, fmt.Errorf("read the key of the cluster's authority: %w", err)
	}
	model, err := cluster.NewAuthority(id.ClusterID, now)
	if err != nil {
		return f, err
	}
	block, _ := pem.Decode(model.Certificate())
	template, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return f, err
	}
	template.PublicKey = key.Public()
	template.SubjectKeyId = nil
	block.Bytes, err = x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return f, err
	}
	f.Authority = pem.EncodeToMemory(block)
	f.authorityKey = keyPEM
	authority, err := cluster.ParseAuthority(f.Authority, keyPEM)
	if err != nil {
		return f, err
	}
	return f, f.Issue(authority, id.NodeID, now)
}

// ErrOtherAuthority says that a node answers, whose cluster's authority has another key.
var ErrOtherAuthority = errors.New("the node at this address belongs to another cluster")

// TokenFor makes a join token of a secret, for the cluster of the node at an address. It sends nothing, and refuses
// a cluster whose authority lacks the key with the given fingerprint. The node's own proof follows in cluster.Join.
func TokenFor(ctx context.Context, address, fingerprint string, secret []byte) (cluster.Token, error) {
	dialer := tls.Dialer{Config: &tls.Config{MinVersion: tls.VersionTLS13, NextProtos: cluster.JoinProtocols(), InsecureSkipVerify: true}} //nolint:gosec // It is checked below.
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return cluster.Token{}, err
	}
	defer func() { _ = conn.Close() }() // Nothing was sent.
	var chain []*x509.Certificate
	secured, isTLS := conn.(*tls.Conn)
	if isTLS {
		chain = secured.ConnectionState().PeerCertificates
	}
	if len(chain) != 2 || len(chain[1].URIs) != 1 {
		return cluster.Token{}, errors.New("this address is not the cluster port of a Coffer node")
	}
	root := chain[1]
	shown, err := KeyFingerprint(root.PublicKey)
	if err != nil || shown != fingerprint || root.CheckSignatureFrom(root) != nil {
		return cluster.Token{}, ErrOtherAuthority
	}
	return cluster.Token{ClusterID: root.URIs[0].Host, Authorities: [][sha256.Size]byte{sha256.Sum256(root.Raw)}, Secret: secret}, nil
}

// NodeAuthority is the cluster's authority as one node has it, or will have it once it takes peers.
type NodeAuthority struct {
	Fingerprint string // of its key
	dir         *datadir.DataDir
	files       CredentialFiles
}

// AuthorityOf returns the authority of a node, which may be running. For a single node it draws one, which counts only after Save.
func AuthorityOf(dir string) (a NodeAuthority, err error) {
	a.dir = &datadir.DataDir{Path: dir}
	a.dir.Identity, err = datadir.ReadIdentity(dir)
	switch {
	case err != nil:
	case HasCredentials(a.dir):
		a.files, err = ReadCredentials(a.dir)
	default:
		a.files, err = NewAuthority(a.dir.Identity, time.Now())
	}
	if err != nil {
		return a, err
	}
	credentials, err := a.files.Credentials(time.Now())
	if err != nil {
		return a, err
	}
	a.Fingerprint, err = KeyFingerprint(credentials.AuthorityKey())
	return a, err
}

// Save does what coffer init does for a single node, and nothing for any other.
func (a *NodeAuthority) Save() error {
	if HasCredentials(a.dir) {
		return nil
	}
	return SaveCredentials(a.dir, a.files)
}
