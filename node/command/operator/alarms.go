package operator

import (
	"context"
	"io"
	"strings"
	"time"

	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/node/command/help"
	"coffer/node/display"
	"coffer/store/visible"
)

// ShowAlarmsAndRemedies is ShowAlarms, and also prints what to do about them. That goes to
// a writer of its own, because scripts read each line of the table as one alarm.
func ShowAlarmsAndRemedies(ctx context.Context, dataDir string, out, remedies io.Writer, advice help.Completer) error {
	all, err := NewOperator(dataDir).Alarms(ctx)
	if err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("KIND", "NODE", "RAISED", "REASON")
	for _, a := range all.Alarms {
		raised := "-" // The state has no time for its cause.
		if !a.Raised.IsZero() {
			raised = time.UnixMicro(int64(a.Raised)).UTC().Format(time.RFC3339)
		}
		table.Printf("%s\t%s\t%s\t%s\n", a.Kind, display.OrDash(settings.NeutralName(a.Node)), raised, advice.Complete(a.Reason))
	}
	if err := table.Flush(); err != nil {
		return err
	}
	return printRemedies(remedies, all.Alarms, advice)
}

// printRemedies prints each remedy once. A node of an earlier release sends none.
func printRemedies(out io.Writer, alarms []admin.Alarm, advice help.Completer) error {
	var text strings.Builder
	printed := map[string]bool{}
	for _, a := range alarms {
		if a.Remedy == "" || printed[a.Remedy] {
			continue
		}
		printed[a.Remedy] = true
		_, _ = visible.Fprintf(&text, "\nWhat to do about %s: %s\nSee %s.\n", a.Kind, advice.Complete(a.Remedy), a.Manual) // A builder never fails.
	}
	_, err := visible.WriteLines(out, text.String())
	return err
}
