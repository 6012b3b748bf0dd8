package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"
)

// A member whose state is damaged asks a voter, the donor, for a copy before it starts raft. Raft itself would send no
// snapshot, because the member's log looks complete. The connection carries one request frame and one reply frame, followed
// by the bytes of the copy.
const (
	protocolDonate = "coffer-donate/1"

	askState kind = 10 // body: JSON of StateRequest; reply: JSON of Donation
	// replyWorking is a keep-alive that the donor sends every workingInterval while it makes the copy, so that silence means
	// that the donor is dead.
	replyWorking    kind = 0x90
	workingInterval      = time.Second
	donationTimeout      = time.Minute // of one read or write
)

// StateRequest says which state a damaged member needs.
type StateRequest struct {
	MinIndex uint64
	// Fresh asks for a state that includes a new entry, which the other nodes commit now and without the member. Every entry
	// that the member has ever acknowledged is then either in that state or will never be committed, so the member may
	// safely discard its log.
	Fresh bool
}

// Donation describes the copy that follows it.
type Donation struct {
	Bytes int64
	// Term is at least the term in which the state was committed. After a Fresh request it is also at least the term of
	// every other voter, and therefore of every election in which an earlier vote of the member could count.
	Term uint64
}

// donate serves one request for a copy of the state.
func (c *Cluster) donate(conn *portConn) {
	defer func() { _ = conn.Close() }() // The receiver notices a copy that is cut short.
	conn.age.Stop()
	peer := timedConn{conn}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var donation Donation
	var state io.ReadCloser
	var err error
	made := work(func() { donation, state, err = c.makeDonation(ctx, conn) })
	if sayWorking(peer, made) != nil {
		cancel()
		<-made
	}
	if err != nil {
		_, _ = peer.Write(replyTo(nil, err).appendTo(nil)) // The member asks again.
		return
	}
	_, err = peer.Write(replyTo(json.Marshal(donation)).appendTo(nil))
	if err == nil {
		_, err = io.Copy(peer, state)
	}
	c.logger.Warn("a damaged member has asked for the state", "node", conn.peer, "bytes", donation.Bytes, "error", errors.Join(err, state.Close()))
}

func sayWorking(to io.Writer, until <-chan struct{}) error {
	ticker := time.NewTicker(workingInterval)
	defer ticker.Stop()
	for {
		select {
		case <-until:
			return nil
		case <-ticker.C:
		}
		_, err := to.Write((&frame{kind: replyWorking}).appendTo(nil))
		if err != nil {
			return err
		}
	}
}

// serveDonation serves only one member at a time, because each copy takes disk space. Other members get an error.
func (c *Cluster) serveDonation(conn *portConn) {
	if !c.donatesTo.CompareAndSwap(nil, &conn.peer) {
		_, _ = readFrame(conn, maxReason) // Read the request first: closing with unread bytes would cut off the reply.
		_, _ = timedConn{conn}.Write(replyTo(nil, errors.New("it is busy sending a copy to another node")).appendTo(nil))
		_ = conn.Close()
		return
	}
	defer c.donatesTo.Store(nil)
	c.donate(conn)
}

func (c *Cluster) makeDonation(ctx context.Context, conn *portConn) (donation Donation, state io.ReadCloser, err error) {
	var request StateRequest
	asked, err := readFrame(conn, maxReason)
	if err == nil {
		err = json.Unmarshal(asked.body, &request)
	}
	switch {
	case err != nil:
		return donation, nil, err
	case c.cfg.Donate == nil || !c.Votes(string(c.id)):
		return donation, nil, errors.New("only a voting node can send a copy of its state")
	case c.applied() < request.MinIndex:
		return donation, nil, fmt.Errorf("it has not reached entry %d", request.MinIndex)
	}
	if request.Fresh {
		donation.Term, err = c.highestTerm(ctx, conn.peer)
		if err != nil {
			return donation, nil, err
		}
	}
	state, donation.Bytes, err = c.cfg.Donate(ctx, request.Fresh)
	donation.Term = max(donation.Term, c.raft().CurrentTerm())
	return donation, state, err
}

// noteRepairs tracks each member under repair, from its request for a copy until it has caught up. Meanwhile the leader does
// not truncate its log, unless the log exceeds its byte budget. Otherwise the entries that follow a slow copy could be gone
// when it arrives, and the member would need a second copy.
func (h *health) noteRepairs(peers []Peer) {
	h.mu.Lock()
	defer h.mu.Unlock()
	var repairing []string
	for _, p := range peers {
		isCopying := slices.ContainsFunc(peers, func(donor Peer) bool { return donor.Status != nil && donor.Status.DonatesTo == p.ID })
		isBack := p.Status != nil && h.peers[p.ID].lag < maxLag
		if isCopying || slices.Contains(h.repairing, p.ID) && !isBack {
			repairing = append(repairing, p.ID)
		}
	}
	h.repairing = repairing
}

func (h *health) awaitsRepair() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.repairing) > 0
}

// highestTerm returns the highest term among all voters except without. It fails unless every one of them responds.
func (c *Cluster) highestTerm(ctx context.Context, without string) (term uint64, err error) {
	ctx, cancel := context.WithTimeout(ctx, confirmLimit)
	defer cancel()
	others := slices.DeleteFunc(c.Membership().Members, func(m Member) bool { return !m.Voter || m.ID == without })
	for _, p := range c.poll(ctx, others) {
		if p.Status == nil {
			return 0, fmt.Errorf("replacing a lost Raft log requires all other voting nodes to be reachable: %w", p.Err)
		}
		term = max(term, p.Status.Term)
	}
	return term, nil
}

// FetchState asks a voter for a copy of its state, and passes the copy to receive. The calling node must not be running
// raft. In cfg only Credentials must be set, and Dial if the transport is not TCP.
func FetchState(ctx context.Context, cfg PortConfig, from Member, request StateRequest, receive func(Donation, io.Reader) error) error {
	return withConnection(ctx, cfg, from, protocolDonate, func(peer io.ReadWriter) error {
		donation, err := askForState(peer, request)
		if err != nil {
			return err
		}
		return receive(donation, io.LimitReader(peer, donation.Bytes))
	})
}

func askForState(peer io.ReadWriter, request StateRequest) (donation Donation, err error) {
	body, err := json.Marshal(request)
	if err == nil {
		_, err = peer.Write((&frame{kind: askState, body: body}).appendTo(nil))
	}
	reply := frame{kind: replyWorking}
	for err == nil && reply.kind == replyWorking {
		reply, err = readFrame(peer, maxReason+1)
	}
	if err == nil {
		err = bodyJSON(reply, &donation)
	}
	return donation, err
}

// bodyJSON decodes the JSON body of a successful reply. For any other reply it returns the error that the reply carries.
func bodyJSON(f frame, into any) error {
	if f.kind != replyDone {
		return decodeReason(f.body)
	}
	return json.Unmarshal(f.body, into)
}

// timedConn applies donationTimeout to each read and write separately, so that the whole copy may take any length of time.
type timedConn struct{ conn net.Conn }

func (c timedConn) Read(p []byte) (int, error) {
	err := c.conn.SetReadDeadline(time.Now().Add(donationTimeout))
	if err != nil {
		return 0, err
	}
	return c.conn.Read(p)
}

func (c timedConn) Write(p []byte) (int, error) {
	err := c.conn.SetWriteDeadline(time.Now().Add(donationTimeout))
	if err != nil {
		return 0, err
	}
	return c.conn.Write(p)
}
