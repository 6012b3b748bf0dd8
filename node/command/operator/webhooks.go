package operator

import (
	"cmp"
	"fmt"
	"io"

	"coffer/http/admin"
	"coffer/store/visible"
)

// PrintWebhooks writes the webhooks of a ledger as a table, and what to do about those that have stopped or have no key.
func PrintWebhooks(out io.Writer, all admin.Webhooks) error {
	table := visible.NewTable(out)
	table.Row("ID", "HOST", "KEY", "WAITING", "STATUS")
	for _, w := range all.Items {
		status := "active"
		if w.Stopped {
			status = "stopped"
		}
		table.Row(w.ID, w.Host, cmp.Or(string(w.Key), "none"), fmt.Sprint(w.Waiting), status)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	return printWebhookSteps(out, all.Items)
}

// PrintHandedWebhook confirms that a webhook has a new key.
func PrintHandedWebhook(out io.Writer, w admin.Webhook) error {
	_, err := visible.Fprintf(out, "%s of %s belongs to %s, and sends its events to %s\n", w.ID, w.Ledger, w.Key, w.Host)
	return err
}

// PrintRemovedWebhook confirms that a webhook has ended.
func PrintRemovedWebhook(out io.Writer, w admin.Webhook) error {
	_, err := visible.Fprintf(out, "%s of %s is removed\n", w.ID, w.Ledger)
	return err
}

func printWebhookSteps(out io.Writer, webhooks []admin.Webhook) error {
	for _, w := range webhooks {
		var state string
		switch {
		case w.Stopped:
			state = "has stopped with its key, and its events wait"
		case w.Key == "":
			state = "still gets events, because it is too old for Coffer to know which key added it"
		default:
			continue
		}
		_, err := visible.Fprintf(out, "\nThe webhook %s to %s %s.\n"+
			"  To keep it:   coffer ledger webhook hand-over %s %s --key KEY_ID\n"+
			"  To remove it: coffer ledger webhook remove %s %s\n", w.ID, w.Host, state, w.Ledger, w.ID, w.Ledger, w.ID)
		if err != nil {
			return err
		}
	}
	return nil
}
