package node

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/pki"
)

// TestAStrangerFindsANodeThatStarts knocks with a token that nobody made, from
// before the port listens: the node that is asked may have no cluster yet.
func TestAStrangerFindsANodeThatStarts(t *testing.T) {
	dir, address := filepath.Join(t.TempDir(), "data"), freeAddress(t)
	id, err := Init(InitFlags{DataDir: dir})
	if err != nil {
		t.Fatal(err)
	}
	d := &datadir.DataDir{Path: dir, Identity: id}
	trusted, err := pki.ReadSecret(d, pki.AuthorityFile)
	if err != nil {
		t.Fatal(err)
	}
	token, err := cluster.NewToken(id.ClusterID, trusted)
	if err != nil {
		t.Fatal(err)
	}
	for range 5 {
		answer := make(chan error, 1)
		go func() { answer <- tryToJoin(t.Context(), token, address) }()
		h := hostPeer(t, dir, address)
		if err := <-answer; err == nil || !strings.Contains(err.Error(), fsm.ErrTokenInvalid.Code) {
			t.Errorf("the answer is %v", err)
		}
		h.end(t)
	}
}

// tryToJoin asks a node to let this one in, again and again until it answers.
func tryToJoin(ctx context.Context, token cluster.Token, address string) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	key, err := cluster.NewKey()
	if err != nil {
		return err
	}
	for ctx.Err() == nil {
		_, err = cluster.Join(ctx, token, address, "stranger", "127.0.0.1:1", key, nil)
		if errors.Is(err, cluster.ErrJoinRefused) {
			return err
		}
	}
	return err
}
