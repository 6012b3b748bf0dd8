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
	Secrets   keystore.Secrets
}

// ErrOtherSecrets is part of the error about a node that has not the salt or the data key of the cluster.
var ErrOtherSecrets = errors.New("the secrets are not those of the cluster")

// Join asks a member to admit the node of a directory that is being made, and completes the directory. It shows
// the same key at each try in one directory, so the cluster takes the token again after a try that broke off.
func Join(ctx context.Context, d *datadir.DataDir, j Joiner) error {
	key, encoded, err := keyOfAttempt(d)
	if err != nil {
		return err
	}
	brought, err := j.Secrets.Fingerprints()
	if err != nil {
		return exit.Usage{Err: err}
	}
	extra, err := json.Marshal(brought)
	if err != nil {
		return err
	}
	reply, err := cluster.Join(ctx, j.Token, j.Peer, d.Identity.NodeID, j.Advertise, key, extra)
	switch {
	case errors.Is(err, cluster.ErrJoinRefused) && strings.Contains(err.Error(), fsm.ErrMemberRemoved.Code):
		return &exit.RefusedError{Reason: err.Error() + ": a removed node had this id, and ids cannot be reused, so choose another --node-id", Cause: err}
	case errors.Is(err, cluster.ErrJoinRefused) && strings.Contains(err.Error(), ErrOtherSecrets.Error()):
		return &exit.RefusedError{Reason: err.Error() + ". Correct that, and join again with the same token", Cause: ErrOtherSecrets}
	case errors.Is(err, cluster.ErrJoinRefused):
		return &exit.RefusedError{Reason: err.Error(), Cause: err}
	case err != nil:
		return fmt.Errorf("%w: %w", exit.ErrUnreachable, err)
	}
	var shared keystore.JoinSecrets
	if err := json.Unmarshal(reply.Extra, &shared); err != nil {
		return fmt.Errorf("read the reply of %s: %w", j.Peer, err)
	}
	if err := keystore.KeepSecrets(d, shared); err != nil {
		return err
	}
	if err := j.Secrets.UnsealSigningKeys(d); err != nil {
		return err
	}
	files := pki.CredentialFiles{Authority: reply.Authority, Key: encoded, Certificate: reply.Certificate}
	if err := files.Check(j.Token); err != nil {
		return fmt.Errorf("check the credentials that %s sent: %w", j.Peer, err)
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

// IsUndecided reports whether Join was refused although the cluster may have bound the token to this directory.
func IsUndecided(err error) bool {
	return errors.Is(err, cluster.ErrJoinRefused) && strings.Contains(err.Error(), errNotNow.Error())
}

func keyOfAttempt(d *datadir.DataDir) (key crypto.Signer, encoded []byte, err error) {
	key, err = cluster.NewKey()
	if err == nil {
		encoded, err = cluster.EncodeKey(key)
	}
	if err == nil {
		encoded, err = d.Attempt(encoded)
	}
	if err != nil {
		return nil, nil, err
	}
	key, err = cluster.ParseKey(encoded)
	if err != nil {
		return nil, nil, exit.Refused("%s, left by an earlier attempt to join, holds no valid key; empty the data directory, and join again", d.File(datadir.AttemptFile))
	}
	return key, encoded, nil
}

// BeginAttempt draws the key that Join will show, unless the directory has it.
func BeginAttempt(d *datadir.DataDir) error {
	_, _, err := keyOfAttempt(d)
	return err
}
