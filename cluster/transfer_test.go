package cluster

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestATransferFailsIfTheNamedNodeLosesItsElection(t *testing.T) {
	t.Parallel()
	g := newGroup(t, 5, nil)
	old := g.leader()
	followers := g.followers(old)
	named := followers[0]
	g.network.isolate(named.id, true, ids(followers[1:])...) // It can get only two votes of five.

	err := old.Transfer(g.within(time.Minute), named.id)
	if !errors.Is(err, ErrNotEligible) || !strings.Contains(err.Error(), named.id) {
		t.Errorf("the transfer to %s ended with %v, and %s leads", named.id, err, g.leader().id)
	}
}
