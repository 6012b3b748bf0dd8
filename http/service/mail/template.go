package mail

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/http/api/personal"
	"coffer/http/service/markdown"
	"coffer/store"
)

// slugOf names the template of a kind of mails, such as escrow-dispute-rejected.
var slugOf = strings.NewReplacer(".", "-", "_", "-").Replace

// edited words a mail as editors have, in the language of its reader. It is false where the
// built-in text counts: also for a template with an unknown variable, or without its code.
func edited(v *store.View, people *personal.Reader, row outbox.Mail, code string) (markdown.Mail, bool) {
	if row.Kind == content.TrialMail {
		return trial(v, people, row), true
	}
	_, isEvent := eventDrafts[history.Kind(row.Kind)]
	if row.Tenant != identity.VirtuOZ || !isEvent && code == "" {
		return markdown.Mail{}, false
	}
	reader, _ := member.Get(v, row.User)
	e := history.Event{Object: row.User, Status: string(reader.Status)}
	if isEvent {
		e = history.At(v, uint64(row.Number(history.EventFact)))
	}
	values := map[string]string{"name": people.Text(reader.User.Name), "id": string(e.Object), "status": e.Status, "amount": "", "currency": e.Currency, "code": code}
	if e.Currency != "" {
		values["amount"] = asset.Format(ledger.Amount(e.Amount), e.Currency)
	}
	choice := content.Choice{Slug: slugOf(row.Kind), Locales: platform.Fallbacks(reader.Locale), Given: slices.Collect(maps.Keys(values))}
	_, template, err := choice.Template(v)
	if err != nil {
		return markdown.Mail{}, false
	}
	m := markdown.Fill(template, values)
	return m, strings.Contains(m.Subject+m.Text, code)
}

func trial(v *store.View, people *personal.Reader, row outbox.Mail) markdown.Mail {
	template, sealed := content.TrialOf(v, row)
	var values map[string]string
	_ = json.Unmarshal([]byte(people.Text(sealed)), &values) // none are left of a sender who is erased
	template.Title = content.TrialMark + template.Title
	return markdown.Fill(template, values)
}
