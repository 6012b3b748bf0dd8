package operator

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/http/admin"
)

// voterWarning returns a line that names the voters which do not answer, and says what that means
// for writes. It is empty while all of them answer.
func voterWarning(members []admin.Member) string {
	var silent []string
	voters := 0
	for _, m := range members {
		if m.Voter {
			voters++
		}
		if m.Voter && !m.Reachable {
			silent = append(silent, m.ID)
		}
	}
	if len(silent) == 0 {
		return ""
	}
	answering := voters - len(silent)
	spare := answering - (voters/2 + 1)
	outlook := fmt.Sprintf("writes go on, even if %d more of them should fail", spare)
	switch {
	case spare < 0:
		outlook = "that is no majority, so this node cannot write"
	case spare == 0:
		outlook = "the next failure stops all writes"
	}
	return fmt.Sprintf("warning: no response from %s. %d of %d voting nodes respond: %s.\n", strings.Join(silent, ", "), answering, voters, outlook)
}

// VotersAt counts the voters of the membership of a log entry. It is 0 if the node does not show that one within a moment.
func (o *Operator) VotersAt(ctx context.Context, index uint64) int {
	const tries, pause = 5, 50 * time.Millisecond
	for range tries {
		all, err := o.Members(ctx)
		if err != nil {
			break
		}
		if all.Index >= index {
			return len(slices.DeleteFunc(all.Members, func(m admin.Member) bool { return !m.Voter }))
		}
		time.Sleep(pause)
	}
	return 0
}
