package pagetest

import (
	"net/http"
	"testing"
	"time"

	"coffer/node"
	"coffer/node/tools/testenv"
)

// In is the same node for a subtest, which its failures then belong to.
func (b *Bank) In(t *testing.T) *Bank {
	same := *b
	same.T = t
	return &same
}

// OpenPair starts a cluster of a leader and a follower. Both have the variables.
func OpenPair(t *testing.T, variables ...string) (leader, follower *Bank) {
	t.Helper()
	first := configure(t, nil, append(variables, Secrets()...))
	second := first
	first.Cluster, second.Cluster, second.DataDir = testenv.Address(t), testenv.Address(t), t.TempDir()
	if _, err := node.Init(node.InitFlags{DataDir: first.DataDir}); err != nil {
		t.Fatal(err)
	}
	leader = start(t, first).ready()
	token, err := leader.Operator.NewToken(t.Context(), "follower", time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	join := node.JoinFlags{DataDir: second.DataDir, Token: token, Peer: first.Cluster, Advertise: second.Cluster, NodeID: "follower", Secrets: second.Secrets}
	if _, err := node.Join(t.Context(), join); err != nil {
		t.Fatal(err)
	}
	return leader, start(t, second).ready()
}

// ready waits for a node with peers, whose start does not.
func (b *Bank) ready() *Bank {
	b.T.Helper()
	for end := time.Now().Add(patience); ; time.Sleep(20 * time.Millisecond) {
		status, err := b.Operator.Status(b.T.Context())
		if err == nil && len(status.Reasons) == 0 {
			return b
		}
		if time.Now().After(end) {
			b.T.Fatalf("the node is not ready: %q, %v", status.Reasons, err)
		}
	}
}

// At is the same client, with its cookies, as a load balancer leads it to another node.
func (c *Client) At(b *Bank) *Client { return &Client{b, c.http} }

// Once is the same client, with its cookies, which follows no redirect.
func (c *Client) Once() *Client {
	once := *c.http
	once.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Client{c.bank, &once}
}
