package admin

import "fmt"

// RunsRelease returns the error message for an upgrade to a version that a node does not know. It names the node's release and
// the newest version that this release knows. The node and the command line both use it to reject such an upgrade.
func RunsRelease(nodeID, release string, newest uint32) string {
	const text = "Node %s runs release %s, which supports versions up to %d. Restart it on a newer release first."
	return fmt.Sprintf(text, nodeID, release, newest)
}
