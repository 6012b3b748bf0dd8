package cluster

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// seekEvery is how often a node that hears no leader asks the others where everybody is.
const seekEvery = 250 * time.Millisecond

// location is where a node is reached, as it has said itself at one of its starts, or as the membership says.
type location struct {
	ID      string
	Address string
	Boot    uint64 `json:",omitempty"` // number of the start; 0 for what the membership says
}

// directory is what a node knows of where the others are.
type directory struct {
	Index uint64 // of the membership
	Nodes []location
}

// addressBook holds the addresses that nodes have told while no leader could write them into the membership: when all have
// moved at once, none finds another by it. A node must prove its name wherever it is called, so a wrong address costs time
// and nothing else.
type addressBook struct {
	mu    sync.Mutex
	known map[string]learned
}

type learned struct {
	location
	instead string // address in the membership then; another one there is newer
}

// learn keeps an address unless a later one is known.
func (b *addressBook) learn(l location, configured string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if before, known := b.known[l.ID]; known && before.instead == configured && before.Boot >= l.Boot {
		return
	}
	if b.known == nil {
		b.known = map[string]learned{}
	}
	b.known[l.ID] = learned{l, configured}
}

// find returns what counts now for a node that has an address in the membership.
func (b *addressBook) find(id, configured string) location {
	b.mu.Lock()
	defer b.mu.Unlock()
	if l, known := b.known[id]; known && l.instead == configured {
		return l.location
	}
	return location{ID: id, Address: configured}
}

// forget drops an address that nobody answers at.
func (b *addressBook) forget(id string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.known, id)
}

// seekPeers finds the other members while this node hears no leader: it tells them, and whoever answers at the addresses of
// Config.Peers, where it is, and takes from them where the others are.
func (c *Cluster) seekPeers() {
	for c.backOff(context.Background(), seekEvery) {
		if _, leader := c.raft().LeaderWithID(); leader != "" {
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		var asking sync.WaitGroup
		for _, peer := range c.candidates() {
			asking.Go(func() { c.exchangeAddresses(ctx, peer) })
		}
		asking.Wait()
		cancel()
	}
}

// candidates are all members but this node, and the addresses that the operator has named.
func (c *Cluster) candidates() []peerLane {
	var all []peerLane
	for _, s := range c.servers() {
		if s.ID != c.id {
			all = append(all, peerLane{string(s.ID), string(s.Address), laneQuick})
		}
	}
	for _, address := range c.cfg.Peers {
		if address != c.port.cfg.Advertise {
			all = append(all, peerLane{"", address, laneQuick})
		}
	}
	return all
}

func (c *Cluster) exchangeAddresses(ctx context.Context, peer peerLane) {
	own, err := json.Marshal(c.directory())
	if err != nil {
		return
	}
	f, err := c.callers.call(ctx, peer, askAddresses, own)
	if err != nil || f.kind != replyDone {
		return // it is asked again soon
	}
	c.readDirectory(f.body)
}

// answerAddresses takes what a member knows and returns what this node knows.
func (c *Cluster) answerAddresses(body []byte) ([]byte, error) {
	c.readDirectory(body)
	return json.Marshal(c.directory())
}

// directory is what this node can say of all members.
func (c *Cluster) directory() directory {
	d := directory{Index: c.machine.membership.Load()}
	for _, s := range c.servers() {
		if s.ID == c.id {
			d.Nodes = append(d.Nodes, location{string(c.id), c.port.cfg.Advertise, c.boot()})
			continue
		}
		d.Nodes = append(d.Nodes, c.port.book.find(string(s.ID), string(s.Address)))
	}
	return d
}

// boot counts the starts of this node.
func (c *Cluster) boot() uint64 {
	if c.cfg.Announce == nil {
		return 1
	}
	return c.cfg.Announce().Boot
}

// readDirectory learns where members are. Of the membership a peer may know an older one.
func (c *Cluster) readDirectory(body []byte) {
	var d directory
	if json.Unmarshal(body, &d) != nil {
		return
	}
	servers := c.servers()
	for _, l := range d.Nodes {
		at := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == l.ID && s.ID != c.id })
		if at < 0 || l.Boot == 0 && d.Index <= c.machine.membership.Load() {
			continue
		}
		m := Member{ID: l.ID, Address: string(servers[at].Address)}
		isNews := l.Address != m.Address && l.Address != c.port.book.find(m.ID, m.Address).Address
		if isNews && c.staysAt(context.Background(), m, 2*seekEvery) {
			continue
		}
		c.port.book.learn(l, m.Address)
	}
}
