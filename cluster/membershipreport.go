package cluster

import (
	"context"
	"encoding/json"
	"io"
	"time"
)

// protocolStanding lets a node ask for its membership status. A node that was removed, or left out of a recovery, is
// rejected on every other protocol and would never learn why. This protocol requires only a certificate of the cluster. The
// connection carries a single frame, sent by the node that is asked.
const protocolStanding = "coffer-standing/1"

// MembershipReport is the status that a node reports to any peer that holds a certificate of its cluster.
type MembershipReport struct {
	Epoch uint64
	// Proof comes from Config.ProveEpoch. It is needed so that a certificate alone is not enough to claim an epoch.
	Proof     []byte
	IsMember  bool // the node that asks was admitted, and not removed
	IsRemoved bool // the node that asks was removed
	HasLeader bool
	// Commit is the index of the newest entry that the responding node has applied, which is therefore committed. CommitTerm
	// is the term of that entry, or 0 if the node's log does not have it.
	Commit, CommitTerm uint64
	Address            string // the address that the responding node advertises
}

func (c *Cluster) serveStanding(conn *portConn) {
	_, leader := c.raft().LeaderWithID()
	standing := MembershipReport{IsMember: c.cfg.Admitted(conn.peer), IsRemoved: c.cfg.Removed(conn.peer), HasLeader: leader != "", Address: c.port.cfg.Advertise}
	standing.Commit = c.applied()
	if entry, err := c.Entry(standing.Commit); err == nil {
		standing.CommitTerm = entry.Term
	}
	if c.cfg.ProveEpoch != nil {
		standing.Epoch, standing.Proof = c.cfg.ProveEpoch()
	}
	_, _ = timedConn{conn}.Write(replyTo(json.Marshal(standing)).appendTo(nil)) // The other node asks again.
	_ = conn.Close()
}

// AskStanding requests the MembershipReport of a member at m.Address. A node of release 0.4 does not respond.
func (c *Cluster) AskStanding(ctx context.Context, m Member) (MembershipReport, error) {
	if c.port == nil {
		return MembershipReport{}, errNoPeers
	}
	cfg := c.port.cfg
	cfg.Credentials = c.port.credentials.Load()
	return AskStanding(ctx, cfg, m)
}

// AskStanding is like Cluster.AskStanding, for a stopped node. In cfg only Credentials must be set, and Dial if the
// transport is not TCP.
func AskStanding(ctx context.Context, cfg PortConfig, m Member) (standing MembershipReport, err error) {
	err = withConnection(ctx, cfg, m, protocolStanding, func(conn io.ReadWriter) error { return readJSON(conn, &standing) })
	return standing, err
}

// AskStatus requests the status of member m on behalf of a stopped node, which m must still regard as a member. Every
// release supports the request.
func AskStatus(ctx context.Context, cfg PortConfig, m Member) (status PeerStatus, err error) {
	err = withConnection(ctx, cfg, m, protocolCall, func(conn io.ReadWriter) error {
		_, err := conn.Write((&frame{kind: askStatus}).appendTo(nil))
		if err != nil {
			return err
		}
		return readJSON(conn, &status)
	})
	return status, err
}

func readJSON(conn io.Reader, into any) error {
	reply, err := readFrame(conn, maxReply)
	if err != nil {
		return err
	}
	return bodyJSON(reply, into)
}

// withConnection dials a member, checks that it has the expected id, and calls use with the connection. It needs no
// listening Port. The connection is closed when use returns or ctx ends.
func withConnection(ctx context.Context, cfg PortConfig, to Member, protocol string, use func(io.ReadWriter) error) error {
	if cfg.Dial == nil {
		cfg.Dial = dialTCP
	}
	port := &Port{cfg: cfg, open: map[*portConn]struct{}{}}
	port.credentials.Store(cfg.Credentials)
	dialing, cancel := context.WithTimeout(ctx, handshakeLimit)
	defer cancel()
	conn, err := port.dialAt(dialing, protocol, to.ID, to.Address)
	if err != nil {
		return err
	}
	hangUp := func() { _ = conn.Close() } // There is no pending write that an error could concern.
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()
	conn.(*portConn).age.Stop()
	return use(timedConn{conn})
}

// staysAt reports whether a member still runs at its address in the membership, and still advertises that address. If so, a
// node that announces another address under the same id must be a copy of the member.
func (c *Cluster) staysAt(ctx context.Context, m Member, timeout time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	standing, err := c.AskStanding(ctx, m)
	return err == nil && standing.Address == m.Address
}

// LastRefused returns when the removed node with this id last tried to connect to this node. It returns the zero time if
// there was no attempt since this node started.
func (c *Cluster) LastRefused(id string) time.Time {
	if c.port == nil {
		return time.Time{}
	}
	a := c.port.authorizer.Load()
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.refusedAt[id]
}
