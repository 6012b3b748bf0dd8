package listen

import "testing"

// TestWhoHasMostConnectionsLosesOne first, and never a busy one.
func TestWhoHasMostConnectionsLosesOne(t *testing.T) {
	room := &connections{open: map[*connection]struct{}{}, sources: map[string]int{}}
	add := func(source string, idle bool) {
		client := &connection{room: room, source: source}
		client.busy.Store(!idle)
		room.open[client] = struct{}{}
		room.sources[source]++
	}
	for range 5 {
		add("busy", false)
	}
	add("customer", true)
	add("crowd", true)
	add("crowd", true)
	for range 50 {
		if client := room.leastMissed(); client == nil || client.source != "crowd" {
			t.Fatalf("it is one of %+v", client)
		}
	}
}
