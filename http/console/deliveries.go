package console

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/store"
)

func (c *Console) deliveryPages() []Page {
	return []Page{
		{Path: "/deliveries", Title: "Mails and webhooks", Menu: Platform, Roles: c.staff(), Show: showDeliveries},
		{Path: "/deliveries/{tenant}/{id}", Title: "Webhook", Under: "/deliveries", Roles: c.staff(), Show: showDelivery},
		{Path: "/mails", Title: "Mails", Under: "/deliveries", Roles: mailReaders, Show: showMails},
		{Path: "/mails/{number}", Title: "Mail", Under: "/deliveries", Roles: mailReaders, Show: showMail},
	}
}

var deliveryStates = []Choice{
	{"", "Any"}, {string(outbox.Dead), "Failed"}, {string(outbox.Retrying), "Retrying"},
	{string(outbox.Pending), "Queued"}, {string(outbox.Delivered), "Delivered"},
}

func showDeliveries(v *Visit) (Content, error) {
	if !v.seesCustomers() && v.Param("tenant") == "" { // Each ledger of the ledger API has a page for its webhooks.
		page := v.deliverySummary(nil)
		if v.Reads(mailReaders...) {
			page.Blocks = append(page.Blocks, v.mailSummary())
		}
		return page, nil
	}
	tenant, err := v.chooseTenant()
	if err != nil {
		return Content{}, err
	}
	state := v.Choose("state", "State", deliveryStates...)
	page := v.deliverySummary(tenant.Choices)
	if v.Reads(mailReaders...) && tenant.Value == mainTenant && state.Value == "" && v.Param("after") == "" {
		page.Blocks = append(page.Blocks, v.mailSummary())
	}
	page.Blocks = append(page.Blocks, v.Deliveries("Webhooks", tenant.Value, tenant))
	return page, nil
}

// Deliveries lists the webhooks of a tenant that the reader sees. Its filter has these fields, and one for the state.
func (v *Visit) Deliveries(title, tenant string, fields ...Field) Section {
	state := v.Choose("state", "State", deliveryStates...)
	return Section{Title: title, Note: "Newest first", Blocks: []Block{
		v.Filter(append(fields, state)...), v.deliveryTable(tenant, outbox.Status(state.Value)),
	}}
}

// deliverySummary says what has not arrived, for all tenants together.
func (v *Visit) deliverySummary(tenants []Choice) Content {
	page := Content{Headline: "No webhook is queued or has failed"}
	var dead, waiting int64
	for _, tenant := range tenants {
		counts := webhook.WithBacklogs(v.View, outbox.CountsOf(v.View, tenant.Value))
		dead, waiting = dead+counts.Dead, waiting+counts.Waiting
		list := OfTenant("deliveries", tenant.Value)
		page.Lead += undelivered(tenant.Label, list, list+"&state=dead", counts)
	}
	ledgers := v.troubledLedgers(tenants)
	for i, counts := range ledgers {
		dead, waiting = dead+counts.Dead, waiting+counts.Waiting
		if i < ledgersInSummary {
			list := Path("ledgers", counts.Tenant, "keys")
			page.Lead += undelivered("Ledger "+counts.Tenant, list, list+"?state=dead", counts)
		}
	}
	if len(ledgers) > ledgersInSummary {
		page.Lead += Text("And %v.", Link(Path("ledgers"), Count(len(ledgers)-ledgersInSummary, "more ledger", "more ledgers")))
	}
	switch {
	case dead > 0:
		page.Headline = Count(dead, "webhook", "webhooks") + " could not be delivered"
	case waiting > 0:
		page.Headline = Count(waiting, "webhook has", "webhooks have") + " not been delivered yet"
	case v.console.NoMail && v.Reads(mailReaders...) && outbox.MailsWaiting(v.View) > 0:
		page.Headline = Count(outbox.MailsWaiting(v.View), "mail", "mails") + " cannot be sent"
	}
	return page
}

// undelivered says what one tenant's receivers have not got, with links to all its deliveries and to those given up.
func undelivered(label, all, givenUp string, counts outbox.Counts) (words HTML) {
	if counts.Dead+counts.Waiting > 0 {
		words = Text("%v: %v, %v queued. ", Link(all, label), Link(givenUp, Number(counts.Dead)+" failed"), Number(counts.Waiting))
	}
	if counts.Refused > 0 {
		words += Text("%v: %v, because the webhook queue was full. ", label, Look(Count(counts.Refused, "webhook was", "webhooks were")+" never sent"))
	}
	return words
}

// ledgersInSummary is how many ledgers the summary names. It counts the webhooks of all.
const ledgersInSummary = 20

// troubledLedgers lists the ledgers of the ledger API with webhooks that have not arrived, those that have
// given up most first. It leaves out the ones that are counted already, and all if the reader may not see them.
func (v *Visit) troubledLedgers(counted []Choice) (ledgers []outbox.Counts) {
	for _, counts := range outbox.AllCounts(v.View) {
		counts = webhook.WithBacklogs(v.View, counts)
		if counts.Dead+counts.Waiting+counts.Refused == 0 || identity.PlatformOf(v.View, counts.Tenant) != book.Platform {
			continue
		}
		isCounted := slices.ContainsFunc(counted, func(c Choice) bool { return c.Value == counts.Tenant })
		if !isCounted && v.Sees(counts.Tenant) {
			ledgers = append(ledgers, counts)
		}
	}
	slices.SortStableFunc(ledgers, func(a, b outbox.Counts) int { return cmp.Compare(b.Dead, a.Dead) })
	return ledgers
}

func (v *Visit) deliveryTable(tenant string, state outbox.Status) Table {
	var rows []outbox.Delivery
	var next store.Cursor
	if state == "" {
		rows, next = outbox.LatestDeliveries(v.View, tenant, v.After(), PageRows)
	} else {
		rows, next = store.Collect(outbox.DeliveriesIn(v.View, tenant, state, v.After()), PageRows)
	}
	table := Table{
		Columns: []Column{State("Time"), Main("Event"), Free("To"), Free("State"), Numeric("Attempts")},
		Empty:   "No webhooks match this filter. A webhook is sent for each event that has a subscriber.",
	}
	if next != nil {
		table.Older = v.With("after", hex.EncodeToString(next))
	}
	for _, d := range rows {
		s, _ := outbox.GetSubscription(v.View, d.Subscription)
		table.Add(v.Time(d.CreatedAt), Link(Path("deliveries", tenant, d.ID), d.Type), v.Webhook(tenant, &s), v.deliveryState(&d), d.Attempts)
	}
	return table
}

// Receiver is the host of a target. The rest of its address may be a secret.
func (v *Visit) Receiver(s *outbox.Subscription) string {
	target, err := url.Parse(v.People.Text(s.URL))
	if err != nil {
		return ""
	}
	return target.Host
}

// Webhook is Receiver with the id that the ledger API gives a tenant's webhook, which tells two on one host apart.
func (v *Visit) Webhook(tenant string, s *outbox.Subscription) HTML {
	if s.Number == 0 || identity.PlatformOf(v.View, tenant) != book.Platform {
		return Plain(v.Receiver(s))
	}
	return Text("%v <small>%v</small>", v.Receiver(s), webhook.ID(s))
}

func (v *Visit) deliveryState(d *outbox.Delivery) HTML {
	switch d.Status {
	case outbox.Dead:
		return Text("%v <small>%v</small>", Fail("Failed"), d.LastError)
	case outbox.Retrying:
		return Text("%v %v <small>%v</small>", Look("Next attempt"), v.When(d.NextAt), d.LastError)
	case outbox.Pending:
		return Quiet("Queued")
	}
	return Quiet("Delivered")
}

var deliveryOutcomes = map[outbox.Status]string{
	outbox.Pending: "is queued", outbox.Retrying: "has not been delivered yet", outbox.Delivered: "was delivered", outbox.Dead: "could not be delivered",
}

func showDelivery(v *Visit) (Content, error) {
	d, ok := outbox.GetDelivery(v.View, v.Param("tenant"), store.ID(v.Param("id")))
	if !ok || !v.Sees(d.Tenant) {
		return Content{}, ErrNotFound
	}
	s, _ := outbox.GetSubscription(v.View, d.Subscription)
	subscriber := Plain(v.TenantLabel(d.Tenant))
	if s.Owner != "" {
		subscriber = v.Person(d.Tenant, s.Owner)
	}
	page := Content{Headline: "The webhook “" + d.Type + "” " + deliveryOutcomes[d.Status], Blocks: []Block{Facts{
		F("To", v.Webhook(d.Tenant, &s)), F("Subscriber", subscriber), F("Unsubscribed", v.Time(s.RevokedAt)),
		F("Created", v.Time(d.CreatedAt)), F("Delivered", v.Time(d.DeliveredAt)),
		F("Attempts", d.Attempts), F("Last error", d.LastError), F("Next attempt", v.Time(d.NextAt)),
		F("Event id", Mono(d.Letter)), F("Id", Mono(d.ID)),
	}}}
	if !v.console.Production {
		page.Blocks = append(page.Blocks, v.deliveryBody(&s, outbox.LetterOf(v.View, d)))
	}
	if acts := v.support(d.Tenant).Delivery; acts != nil && s.RevokedAt == 0 {
		page.Acts = acts(v, &d)
	}
	return page, nil
}

func (v *Visit) deliveryBody(s *outbox.Subscription, letter outbox.Letter) Section {
	body := v.People.Text(letter.Body)
	if lines, err := json.MarshalIndent(json.RawMessage(body), "", "  "); err == nil {
		body = string(lines)
	}
	return Section{Title: "Body", Note: "Reformatted for reading. Shown in development mode only", Blocks: []Block{Code{Label: "POST " + v.People.Text(s.URL), Text: body}}}
}
