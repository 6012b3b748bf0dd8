package cluster

import (
	"testing"
	"time"

	"coffer/node/tools/testenv"
)

// Every node gets another address at once, so none finds another by the membership. Each is told one address, that of the
// same node; the others it hears from there.
func TestNodesThatHaveAllMovedFindEachOtherAgain(t *testing.T) {
	t.Parallel()
	var meeting string
	g := newGroup(t, 3, func(cfg *Config) {
		if meeting != "" {
			cfg.Peers = []string{meeting}
		}
	})
	g.leader().propose(t, "once before")
	for _, m := range g.members {
		g.stop(m)
	}
	addresses := map[string]string{}
	for _, m := range g.members {
		m.address = testenv.Address(t)
		addresses[m.id] = m.address
	}
	meeting = g.members[0].address
	for _, m := range g.members {
		g.start(m, false)
	}
	g.leader().propose(t, "once after")
	g.agree()
	for _, m := range g.members {
		eventually(t, m.id+" tells the membership its address", func() bool { return m.ChangeAddress(g.within(5*time.Second), m.address) == nil })
	}
	g.agree()
	for _, m := range g.members {
		for _, known := range m.Membership().Members {
			if at := addresses[known.ID]; known.Address != at {
				t.Errorf("%s knows %s at %s, it is at %s", m.id, known.ID, known.Address, at)
			}
		}
	}
}

// The newest word of a node counts, until the membership has another address or nobody answers.
func TestAnAddressBook(t *testing.T) {
	var b addressBook
	is := func(configured, want string) {
		t.Helper()
		if got := b.find("a", configured).Address; got != want {
			t.Errorf("a is at %s, want %s", got, want)
		}
	}
	is("old", "old")
	b.learn(location{"a", "second", 2}, "old")
	b.learn(location{"a", "first", 1}, "old")
	is("old", "second")
	b.learn(location{"a", "third", 3}, "old")
	is("old", "third")
	is("fourth", "fourth")
	b.learn(location{"a", "fifth", 1}, "fourth") // counted anew: a restored node may start again at one
	is("fourth", "fifth")
	b.forget("a")
	is("fourth", "fourth")
}
