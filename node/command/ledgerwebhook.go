package command

import (
	"context"
	"net/url"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store"
)

type ledgerWebhookCommand struct {
	List     ledgerWebhookListCommand     `cmd:"" help:"List the webhooks of a ledger, with their keys and backlogs."`
	HandOver ledgerWebhookHandOverCommand `cmd:"" help:"Give a webhook to another API key. A stopped webhook then delivers its backlog."`
	Remove   ledgerWebhookRemoveCommand   `cmd:"" help:"Remove a webhook. The events that wait for it are not sent."`
}

func webhooksPath(ledger string) string {
	return "/admin/v1/ledgers/" + url.PathEscape(ledger) + "/webhooks"
}

type ledgerWebhookListCommand struct {
	Ledger string `arg:"" help:"Name of the ledger."`
}

func (c ledgerWebhookListCommand) Run(ctx context.Context, l *ledgerCommand) error {
	return showAs(l, operator.PrintWebhooks)(operator.Get[admin.Webhooks](ctx, l.operator(), webhooksPath(c.Ledger)))
}

type ledgerWebhookHandOverCommand struct {
	Ledger string `arg:"" help:"Name of the ledger."`
	ID     string `arg:"" help:"Id of the webhook, as coffer ledger webhook list shows it."`
	Key    string `required:"" placeholder:"KEY_ID" help:"Id of the key with which the webhook will stop. It needs the scope read, and the scope screening if the webhook gets events of screening."`
}

func (c ledgerWebhookHandOverCommand) Run(ctx context.Context, l *ledgerCommand) error {
	path := webhooksPath(c.Ledger) + "/" + url.PathEscape(c.ID) + "/hand-over"
	handed, err := operator.Post[admin.Webhook](ctx, l.operator(), path, admin.NewWebhookKey{Key: store.ID(c.Key)})
	return showAs(l, operator.PrintHandedWebhook)(handed, err)
}

type ledgerWebhookRemoveCommand struct {
	Ledger string `arg:"" help:"Name of the ledger."`
	ID     string `arg:"" help:"Id of the webhook, as coffer ledger webhook list shows it."`
}

func (c ledgerWebhookRemoveCommand) Run(ctx context.Context, l *ledgerCommand) error {
	path := webhooksPath(c.Ledger) + "/" + url.PathEscape(c.ID) + "/remove"
	removed, err := operator.Post[admin.Webhook](ctx, l.operator(), path, struct{}{})
	return showAs(l, operator.PrintRemovedWebhook)(removed, err)
}
