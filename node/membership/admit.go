package membership

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/pki"
	"coffer/store"
)

// What a node hears that was refused. Without a good token it hears nothing else.
var (
	errTokenInvalid = errors.New(fsm.ErrTokenInvalid.Code + ": it is not good, used up, too old or for another node")
	errCannotSign   = errors.New("this node cannot sign certificates: join at another one")
	errNotNow       = errors.New("the cluster cannot decide now: try again")
)

// Admitter answers the nodes that want to join. It exists before the cluster, because the port is open earlier.
type Admitter struct {
	Dir      *datadir.DataDir
	Keys     Keys
	Reader   fsm.Reader
	Proposer fsm.Proposer
	// HasOpened waits for the cluster. It returns false if there will be none, or not in time.
	HasOpened   func(context.Context) bool
	AddNonvoter func(ctx context.Context, previous uint64, id, address string) (uint64, error)
	Logger      *slog.Logger

	attempts attempts
}

// Admit lets a node in that brings a good token: it is remembered for good,
// receives the log without a vote, and gets a certificate. Whoever has no good
// token costs a question to the leader, and that once a second.
func (a *Admitter) Admit(ctx context.Context, r cluster.JoinRequest) (reply cluster.JoinReply, err error) {
	done, err := a.attempts.begin(ctx, r.From)
	if err != nil {
		return reply, err
	}
	defer func() { done(errors.Is(err, errTokenInvalid)) }()
	if !a.HasOpened(ctx) {
		return reply, errNotNow
	}
	token := store.ID(a.Keys.TokenHash(r.Secret))
	isPlanned, err := a.checkToken(ctx, token, r.NodeID)
	if err != nil {
		return reply, err
	}
	if reply, err = a.joinReply(r); err != nil {
		return reply, err
	}
	admission := fsm.Admission{Node: r.NodeID, Address: r.Address, Token: token}
	if isPlanned {
		admission.Key = keyOf(r)
	}
	_, err = fsm.Admit.Submit(fsm.AsNode(ctx, a.Dir.Identity.NodeID), a.Proposer, admission)
	if err != nil {
		return reply, a.joinError(r, err)
	}
	if _, err := a.AddNonvoter(ctx, 0, r.NodeID, r.Address); err != nil {
		return reply, fmt.Errorf("the token is used up, but the node was not added: %w", a.joinError(r, err))
	}
	a.Logger.Info("a node has joined", "id", r.NodeID, "address", r.Address)
	return reply, nil
}

// checkToken looks a token up as the cluster knows it now, and says whether it is that of a planned member.
func (a *Admitter) checkToken(ctx context.Context, token store.ID, nodeID string) (isPlanned bool, err error) {
	var good, hasMembers bool
	err = a.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		good = fsm.TokenAdmits(v, token, nodeID)
		hasMembers = len(fsm.Members(v)) > 0
		member, _ := fsm.MemberOf(v, nodeID)
		isPlanned = member.HasToken(token)
		return nil
	})
	switch {
	case err != nil:
		a.Logger.Warn("the token of a node that wants to join cannot be looked up", "id", nodeID, "err", err)
		return false, errNotNow
	case !good && !hasMembers && a.Dir.Identity.Setup != "": // The founder has not named its planned members yet.
		return false, errNotNow
	case !good:
		return false, errTokenInvalid
	}
	return isPlanned, nil
}

// keyOf returns the fingerprint of the key for which a node asks a certificate. It is empty for a request that cannot be read.
func keyOf(r cluster.JoinRequest) store.ID {
	request, err := x509.ParseCertificateRequest(r.Request)
	if err != nil {
		return ""
	}
	fingerprint, _ := pki.KeyFingerprint(request.PublicKey) // A key that was parsed can be encoded.
	return store.ID(fingerprint)
}

// joinReply is what a node gets that is let in.
func (a *Admitter) joinReply(r cluster.JoinRequest) (reply cluster.JoinReply, err error) {
	authority, err := pki.ReadAuthority(a.Dir)
	if err == nil {
		reply.Authority, err = pki.ReadSecret(a.Dir, pki.AuthorityFile)
	}
	if err != nil {
		a.Logger.Error("this node cannot let another one join", "id", r.NodeID, "err", err)
		return reply, errCannotSign
	}
	if reply.Certificate, err = authority.IssueFor(r.NodeID, r.Request, time.Now()); err != nil {
		return reply, fmt.Errorf("certificate: %w", err)
	}
	reply.Extra, err = json.Marshal(a.Keys.ForJoiner())
	return reply, err
}

// joinError says what a node with a good token may know. Two may have shared the
// same one at once: the log decides.
func (a *Admitter) joinError(r cluster.JoinRequest, err error) error {
	if errors.Is(err, fsm.ErrTokenInvalid) {
		return errTokenInvalid
	}
	if _, known := fsm.AsRejection(err); known || errors.Is(err, cluster.ErrNotEligible) {
		return err
	}
	a.Logger.Warn("a node could not join", "id", r.NodeID, "address", r.Address, "err", err)
	return errNotNow
}
