package books

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/console"
)

// keyReaders see how programs are connected to a ledger. That is no part of its books, so accountants do not.
var keyReaders = []string{identity.MoneyAdmin}

// showKeys answers: which programs can call this ledger, and do its events reach them?
func showKeys(v ledgerVisit) (console.Content, error) {
	keys := book.Keys(v.View, v.books)
	page := console.Content{
		Headline: "Keys of " + v.books.Name,
		Lead:     console.Text("API keys give your applications access to the ledger %v. An operator creates and revokes keys with %v.", v.link(), console.Mono("coffer ledger key")),
		Blocks:   []console.Block{keyTable(v, keys)},
	}
	if v.books.BuiltIn() { // It has no webhooks of the ledger API.
		return page, nil
	}
	page.Headline = "Keys and webhooks of " + v.books.Name
	page.Blocks = append(slices.Concat(stoppedNotices(v), failureNotices(v)),
		console.Titled("Keys", page.Blocks...),
		console.Titled("Webhooks", webhookTable(v)),
	)
	if queued, _ := outbox.LatestDeliveries(v.View, v.books.Name, nil, 1); len(queued) > 0 { // Only events from before version 5 have such rows.
		page.Blocks = append(page.Blocks, v.Deliveries("Deliveries", v.books.Name))
	}
	return page, nil
}

func keyTable(v ledgerVisit, keys []identity.Key) console.Table {
	table := console.Table{Empty: "This ledger has no API key.", Columns: []console.Column{
		console.Main("Key"), console.Free("Scopes"), console.Free("Requests a minute"), console.Free("Issued"), console.Free("Last write"), console.State("State"),
	}}
	for _, k := range keys {
		rate, limit := book.RateOf(v.View, k.ID), "No limit"
		if rate > 0 {
			limit = console.Number(rate)
		}
		state := console.HTML("Active")
		if k.RevokedAt != 0 {
			state = console.Text("Revoked %v", v.Time(k.RevokedAt))
		}
		table.Add(console.Mono(k.ID), strings.Join(k.Scopes, ", "), limit, v.Time(k.CreatedAt), cmp.Or(v.Time(k.LastUsed), "Never"), state)
	}
	return table
}

func webhookTable(v ledgerVisit) console.Table {
	table := console.Table{Empty: "This ledger has no webhook. Your application can add one through the ledger API, with a key that has the scopes read and write.", Columns: []console.Column{
		console.Main("To"), console.Free("Added"), console.Free("Last delivered"), console.Free("Last error"), console.Free("Next attempt"), console.Numeric("Queued"),
		console.Free("Key"),
	}}
	for _, s := range outbox.Endpoints(v.View, v.books.Name) {
		waiting := outbox.Backlog(v.View, s.ID)
		next := s.NextAt
		p, readsFeed := webhook.ProgressOf(v.View, s.ID)
		if readsFeed {
			waiting += p.Backlog(v.View).Events
			next = cmp.Or(p.NextRetryAt(v.View), next)
		}
		lastError := console.HTML("None")
		if p.FailedAt != 0 {
			lastError = console.Text("%v <small>%v</small>", p.Failure.Reason, v.Time(p.FailedAt))
		}
		arrived := cmp.Or(v.Time(max(s.TakenAt, p.TakenAt)), "Never")
		attempt := cmp.Or(v.Time(next), "None")
		if s.Stopped(v.View, v.View.Applied().Time) {
			attempt = console.Fail("Stopped")
		}
		key := console.HTML("Not recorded")
		if s.Holder != "" {
			key = console.Mono(s.Holder)
		}
		table.Add(v.Webhook(v.books.Name, &s), v.Time(s.CreatedAt), arrived, lastError, attempt, console.Number(waiting), key)
	}
	return table
}

// stoppedNotices say what to do about each webhook whose key is revoked.
func stoppedNotices(v ledgerVisit) (notices []console.Block) {
	for _, s := range outbox.Endpoints(v.View, v.books.Name) {
		if !s.Stopped(v.View, v.View.Applied().Time) {
			continue
		}
		named := v.books.Name + " " + webhook.ID(&s)
		notices = append(notices, console.Notice{
			Tone: console.Failed, Title: "The webhook " + webhook.ID(&s) + " has stopped, because its key is revoked",
			Text: console.Text("Its events wait. If %v should still get them, an operator runs %v. Otherwise the operator runs %v.",
				v.Receiver(&s), console.Mono("coffer ledger webhook hand-over "+named+" --key KEY_ID"), console.Mono("coffer ledger webhook remove "+named)),
		})
	}
	return notices
}

// failureNotices tell of the events that the ledger's clients have not got and will not get.
func failureNotices(v ledgerVisit) (notices []console.Block) {
	counts := outbox.CountsOf(v.View, v.books.Name)
	if counts.Dead > 0 {
		list := console.Path("ledgers", v.books.Name, "keys") + "?state=" + string(outbox.Dead)
		notices = append(notices, console.Notice{
			Tone: console.Failed, Title: console.Count(counts.Dead, "webhook delivery has", "webhook deliveries have") + " failed permanently",
			Text: console.Text("Coffer no longer retries them. Your application can still read these events through the ledger API. %v", console.Link(list, "Show them")),
		})
	}
	if counts.Refused > 0 {
		notices = append(notices, console.Notice{
			Tone: console.LookAt, Title: console.Count(counts.Refused, "event was", "events were") + " never sent", Text: "The queue of webhook deliveries was full. Your application can still read these events through the ledger API.",
		})
	}
	return notices
}
