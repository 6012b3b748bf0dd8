package membership

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/node/datadir"
	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/store"
)

// What a node hears that was refused. Without a good token it hears nothing else.
var (
	errTokenInvalid = errors.New(fsm.ErrTokenInvalid.Code + ": the join token is wrong, already used, revoked, expired or for another node; create a new one with coffer token create")
	errCannotSign   = errors.New("the node that you contacted cannot sign certificates; join with another node as --peer")
	errNotNow       = errors.New("the cluster cannot decide now: try again")
	errNotApproved  = errors.New("the join token is pending approval by a second operator: see coffer approval list")
)

// Admitter answers the nodes that want to join. It exists before the cluster, because the port is open earlier.
type Admitter struct {
	Dir      *datadir.DataDir
	Keys     Keys
	Reader   fsm.Reader
	Proposer fsm.Proposer
	// MayAdmit waits for the cluster. It returns false if there will be none, or if it takes no nodes yet.
	MayAdmit    func(context.Context) bool
	AddNonvoter func(ctx context.Context, previous uint64, id, address string) (uint64, error)
	Remove      func(ctx context.Context, previous uint64, id string) (uint64, error)
	Members     func() []cluster.Member
	Logger      *slog.Logger

	attempts attempts
}

// Admit lets a node in that brings a good token: it is remembered for good,
// receives the log without a vote, and gets a certificate. Whoever has no good
// token costs a question to the leader, and that once a second. All that may refuse
// the node is checked before its token is spent.
func (a *Admitter) Admit(ctx context.Context, r cluster.JoinRequest) (reply cluster.JoinReply, err error) {
	done, err := a.attempts.begin(ctx, r.From)
	if err != nil {
		return reply, err
	}
	defer func() { done(errors.Is(err, errTokenInvalid)) }()
	if !a.MayAdmit(ctx) {
		return reply, errNotNow
	}
	admission := fsm.Admission{Node: r.NodeID, Address: r.Address, Token: store.ID(a.Keys.TokenHash(r.Secret)), Key: keyOf(r)}
	replaces, err := a.checkToken(ctx, &admission)
	if err != nil {
		return reply, err
	}
	holder := a.holderOf(r)
	if holder != "" && holder != replaces {
		return reply, fmt.Errorf("node %s already has the address %s: remove that node with coffer cluster remove, and join again with the same token", holder, r.Address)
	}
	if reply, err = a.joinReply(r); err != nil {
		return reply, err
	}
	_, err = fsm.Admit.Submit(fsm.AsNode(ctx, a.Dir.Identity.NodeID), a.Proposer, admission)
	if err == nil && holder != "" {
		_, err = a.Remove(ctx, 0, holder)
	}
	if err == nil {
		_, err = a.AddNonvoter(ctx, 0, r.NodeID, r.Address)
	}
	if err != nil {
		return reply, a.joinError(r, err)
	}
	a.Logger.Info("a node has joined", "id", r.NodeID, "address", r.Address)
	return reply, nil
}

// holderOf returns the other member that has the address which a node asks for, or nothing.
func (a *Admitter) holderOf(r cluster.JoinRequest) string {
	for _, m := range a.Members() {
		if m.Address == r.Address && m.ID != r.NodeID {
			return m.ID
		}
	}
	return ""
}

// checkToken looks a token up as the cluster knows it now, and returns the member that its node is planned to replace.
func (a *Admitter) checkToken(ctx context.Context, admission *fsm.Admission) (replaces string, err error) {
	var refusal error
	err = a.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		member, _ := fsm.MemberOf(v, admission.Node)
		if member.HasToken(admission.Token) {
			replaces = member.Planned.Replaces
		} else if legacyAdmitsWithoutKey(v) {
			admission.Key = ""
		}
		switch {
		case fsm.TokenAdmits(v, *admission):
		case len(fsm.Members(v)) == 0 && a.Dir.Identity.Setup != "": // The founder has not named its planned members yet.
			refusal = errNotNow
		case awaitsApproval(v, admission.Token):
			refusal = errNotApproved
		default:
			refusal = errTokenInvalid
		}
		return nil
	})
	if err != nil {
		a.Logger.Warn("the token of a node that wants to join cannot be looked up", "id", admission.Node, "err", err)
		return "", errNotNow
	}
	return replaces, refusal
}

func awaitsApproval(r store.Reader, token store.ID) bool {
	for _, w := range approval.In(r, "", approval.Waiting, nil) {
		isAdded := slices.ContainsFunc(approval.InputOf(w.Act, fsm.AddMembers).Nodes, func(n fsm.Admission) bool { return n.Token == token })
		if isAdded || approval.InputOf(w.Act, fsm.CreateToken).Hash == token {
			return true
		}
	}
	return false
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
	shared, err := a.Keys.ForJoiner()
	if err != nil {
		return reply, err
	}
	var brought keystore.Fingerprints
	_ = json.Unmarshal(r.Extra, &brought) // A node that names none compares them itself.
	if misfit := brought.Misfit(shared); misfit != "" {
		return reply, fmt.Errorf("%w: %s", ErrOtherSecrets, misfit)
	}
	reply.Extra, err = json.Marshal(shared)
	return reply, err
}

// joinError says what a node with a good token may know. Two may have shared the
// same one at once: the log decides.
func (a *Admitter) joinError(r cluster.JoinRequest, err error) error {
	if errors.Is(err, fsm.ErrTokenInvalid) {
		return errTokenInvalid
	}
	if _, known := fsm.AsRejection(err); known {
		return err
	}
	a.Logger.Warn("a node could not join", "id", r.NodeID, "address", r.Address, "err", err)
	return errNotNow
}
