package membership

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/pki"
	"coffer/store"
)

// NewToken makes a token that lets one node join, within a lifetime. Only who
// holds the token can read it: the state keeps a keyed hash. With fsm.ErrSecondOperator it
// returns the token too, which works once that is approved.
func (m *Manager) NewToken(caller fsm.Caller, nodeID string, lifetime time.Duration) (string, error) {
	if m.Address == "" {
		return "", admin.ErrNoPort
	}
	trusted, err := pki.ReadSecret(m.Dir, pki.AuthorityFile)
	if err != nil {
		return "", err
	}
	token, err := cluster.NewToken(m.Dir.Identity.ClusterID, trusted)
	if err != nil {
		return "", err
	}
	by := requesterOf(caller)
	_, err = fsm.CreateToken.Submit(by.caller(), m.Proposer, fsm.TokenCreated{
		Hash: store.ID(m.Keys.TokenHash(token.Secret)), Node: nodeID, Lifetime: lifetime.Microseconds(),
	})
	m.report(by, "token create", []string{nodeID}, err)
	if err != nil && !errors.Is(err, fsm.ErrSecondOperator) {
		return "", err
	}
	return token.String(), err
}

// HashOfToken returns the hash under which the state knows a token of NewToken, or that of a folder.
func (m *Manager) HashOfToken(text string) store.ID {
	token, err := cluster.ParseToken(text)
	if err != nil {
		token.Secret = []byte(text)
	}
	return store.ID(m.Keys.TokenHash(token.Secret))
}

// ownToken is a token with which this node admits itself to a restored cluster
// that knew other members. It stands for the operator who ran the restore, or who gave a single node peers.
func (m *Manager) ownToken(ctx context.Context) (store.ID, error) {
	var secret [32]byte
	// crypto/rand never fails: the runtime stops the program instead.
	_, _ = rand.Read(secret[:])
	hash := store.ID(m.Keys.TokenHash(secret[:]))
	command := "restore"
	if m.Dir.Identity.Epoch == nil {
		command = "cluster add"
	}
	restorer := fsm.NewCaller(ctx, fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: command}})
	_, err := fsm.CreateToken.Submit(restorer, m.Proposer, fsm.TokenCreated{Hash: hash, Node: m.Dir.Identity.NodeID, Lifetime: int64(store.Minute)})
	return hash, err
}
