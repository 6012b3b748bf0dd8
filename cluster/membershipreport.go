package cluster

import (
	"context"
	"encoding/json"
	"io"
	"time"
)

// A node that was removed, or left behind by a recovery, is refused on every other protocol and would never learn why.
// This one needs only a certificate of the cluster. Its connection carries one frame, from the node that is asked.
const protocolStanding = "coffer-standing/1"

// MembershipReport is what a node tells any holder of a certificate of its cluster.
type MembershipReport struct {
	Epoch uint64
	// Proof is what the node's owner adds, so that a certificate alone cannot claim an epoch.
	Proof     []byte
	IsMember  bool // the node that asks was admitted, and not removed
	IsRemoved bool // the node that asks was removed
	HasLeader bool
	// Commit is the newest entry that it has applied, which is committed. CommitTerm is 0 if its log does not have that.
	Commit, CommitTerm uint64
	Address            string // under which the node that answers wants to be reached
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

// AskStanding asks a member at the address that the membership has. A node of release 0.4 does not answer.
func (c *Cluster) AskStanding(ctx context.Context, m Member) (MembershipReport, error) {
	if c.port == nil {
		return MembershipReport{}, errNoPeers
	}
	cfg := c.port.cfg
	cfg.Credentials = c.port.credentials.Load()
	return AskStanding(ctx, cfg, m)
}

// AskStanding is the method of that name for a stopped node. Of cfg it needs Credentials, and Dial if that is not TCP.
func AskStanding(ctx context.Context, cfg PortConfig, m Member) (standing MembershipReport, err error) {
	err = withConnection(ctx, cfg, m, protocolStanding, func(conn io.ReadWriter) error { return readJSON(conn, &standing) })
	return standing, err
}

// AskStatus asks a member on behalf of a stopped node, which the member must still count as one. Every release answers.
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

// withConnection lends a connection to a member that has proven its id. It needs no open port, and ends with ctx.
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
	hangUp := func() { _ = conn.Close() } // Nothing waits to be written.
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()
	conn.(*portConn).age.Stop()
	return use(timedConn{conn})
}

// staysAt reports whether a member still runs at the address that the membership has, and wants to be reached there.
// Whoever announces another address in its name is then a copy of it.
func (c *Cluster) staysAt(ctx context.Context, m Member, timeout time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	standing, err := c.AskStanding(ctx, m)
	return err == nil && standing.Address == m.Address
}

// LastRefused returns when a removed node has last tried to connect to this one. It is zero if it has not since the start.
func (c *Cluster) LastRefused(id string) time.Time {
	if c.port == nil {
		return time.Time{}
	}
	a := c.port.authorizer.Load()
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.refusedAt[id]
}
