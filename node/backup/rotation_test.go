package backup

import (
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
)

func TestABackupFollowsTheEndOfARotationOnce(t *testing.T) {
	s := newSite(t, 0)
	s.host.Clock = func() time.Time { return s.now }
	s.useKey(s.newKey)
	s.pass(time.Second)
	early := s.newest()
	s.Equal(s.host.CheckRotation() == nil, false) // Personal data in that backup needs the old key.

	rewrapped := identity.Rewrapped{Keys: []identity.WrappedKey{{ID: "key", Version: 2, Wrapped: []byte{2}}}}
	s.AsNode(func() { fsmtest.Must(s.Machine, identity.RewrapDataKeys, rewrapped) })
	s.Equal(s.host.CheckRotation() == nil, false)
	s.pass(time.Second)
	fresh := s.newest()
	s.Equal([]bool{fresh != early, s.host.CheckRotation() == nil}, []bool{true, true})

	s.schedule = s.host.newSchedule() // The node restarts.
	s.pass(time.Second)
	s.Equal(s.newest(), fresh)
}
