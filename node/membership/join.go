package membership

import (
	"context"
	"crypto"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/pki"
)

// Joiner is a node that asks to be admitted.
type Joiner struct {
	Token     cluster.Token
	Peer      string // host:port of a member's cluster port
	Advertise string // host:port under which the members reach this node's
	Key       crypto.Signer
	Secrets   keystore.Secrets
}

// ErrOtherSecrets is part of the error about a node that was admitted, but has not the salt or the data key of the cluster.
var ErrOtherSecrets = errors.New("the secrets are not those of the cluster")

// Join asks a member to admit the node of a directory that is being made, and completes the directory.
func Join(ctx context.Context, d *datadir.DataDir, j Joiner) error {
	encoded, err := cluster.EncodeKey(j.Key)
	if err != nil {
		return err
	}
	reply, err := cluster.Join(ctx, j.Token, j.Peer, d.Identity.NodeID, j.Advertise, j.Key)
	switch {
	case errors.Is(err, cluster.ErrJoinRefused) && strings.Contains(err.Error(), fsm.ErrMemberRemoved.Code):
		return &exit.RefusedError{Reason: err.Error() + ": a former node had this name, so choose another --node-id", Cause: err}
	case errors.Is(err, cluster.ErrJoinRefused):
		return &exit.RefusedError{Reason: err.Error(), Cause: err}
	case err != nil:
		return fmt.Errorf("%w: %w", exit.ErrUnreachable, err)
	}
	var shared keystore.JoinSecrets
	if err := json.Unmarshal(reply.Extra, &shared); err != nil {
		return fmt.Errorf("read the reply of %s: %w", j.Peer, err)
	}
	if err := j.Secrets.Fit(shared); err != nil {
		return fmt.Errorf("%w: %w", ErrOtherSecrets, err)
	}
	if err := keystore.KeepSecrets(d, shared); err != nil {
		return err
	}
	files := pki.CredentialFiles{Authority: reply.Authority, Key: encoded, Certificate: reply.Certificate}
	if err := files.Check(j.Token); err != nil {
		return fmt.Errorf("the reply of %s: %w", j.Peer, err)
	}
	if err := pki.SaveCredentials(d, files); err != nil {
		return err
	}
	// Last: with it, the directory is a node's.
	d.Identity.ClusterID, d.Identity.LedgerID, d.Identity.Joined = j.Token.ClusterID, shared.LedgerID, true
	return d.Finish()
}

// IsTokenSpent reports whether Join has failed because the cluster will never take this token for this node.
// A refusal comes as a text, which has the code of its rejection.
func IsTokenSpent(err error) bool {
	if !errors.Is(err, cluster.ErrJoinRefused) {
		return false
	}
	for _, rejection := range []*fsm.Rejection{fsm.ErrTokenInvalid, fsm.ErrMemberExists, fsm.ErrMemberRemoved} {
		if strings.Contains(err.Error(), rejection.Code) {
			return true
		}
	}
	return false
}
