//go:build rig

package node

import "os"

// eagerRunsVariable names the environment variable with which fault tests make a node use sorted runs even for a small
// ledger.
const eagerRunsVariable = "COFFER_TEST_EAGER_RUNS"

func init() { eagerRuns = os.Getenv(eagerRunsVariable) == "true" }
