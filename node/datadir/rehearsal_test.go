package datadir

import "testing"

// Release 55a99afe opens a state only if its stamp is the three ids of node.json.
func TestOnlyARehearsalHasAStampThatOlderReleasesRefuse(t *testing.T) {
	for clusterID, opens := range map[string]bool{RandomHex(16): true, NewRehearsalID(): false} {
		stamp := string(Identity{ClusterID: clusterID, NodeID: "node-1", LedgerID: "bank"}.Stamp())
		if (stamp == clusterID+"/node-1/bank") != opens {
			t.Errorf("cluster %s has the stamp %q", clusterID, stamp)
		}
	}
}
