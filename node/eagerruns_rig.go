//go:build rig

package node

import "os"

// eagerRunsVariable makes a node of a test of faults store even a small ledger in sorted runs.
const eagerRunsVariable = "COFFER_TEST_EAGER_RUNS"

func init() { eagerRuns = os.Getenv(eagerRunsVariable) == "true" }
