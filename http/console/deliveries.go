package console

import (
	"encoding/hex"
	"encoding/json"
	"net/url"

	"coffer/fsm/identity"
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
	{"", "Any"}, {string(outbox.Dead), "Given up"}, {string(outbox.Retrying), "Will be tried again"},
	{string(outbox.Pending), "On its way"}, {string(outbox.Delivered), "Arrived"},
}

func showDeliveries(v *Visit) (Content, error) {
	tenant, err := v.chooseTenant()
	if err != nil {
		return Content{}, err
	}
	state := v.Choose("state", "State", deliveryStates...)
	page := v.deliverySummary(tenant.Choices)
	if v.Reads(mailReaders...) && tenant.Value == identity.AEVION && state.Value == "" && v.Param("after") == "" {
		page.Blocks = append(page.Blocks, v.mailSummary())
	}
	page.Blocks = append(page.Blocks, Section{Title: "Webhooks", Note: "The newest first", Blocks: []Block{
		v.Filter(tenant, state), v.deliveryTable(tenant.Value, outbox.Status(state.Value)),
	}})
	return page, nil
}

// deliverySummary says what has not arrived, for all tenants together.
func (v *Visit) deliverySummary(tenants []Choice) Content {
	page := Content{Headline: "No webhook waits or was given up"}
	var dead, waiting int64
	for _, tenant := range tenants {
		counts := outbox.CountsOf(v.View, tenant.Value)
		dead, waiting = dead+counts.Dead, waiting+counts.Waiting
		list := OfTenant("deliveries", tenant.Value)
		if counts.Dead+counts.Waiting > 0 {
			page.Lead += Text("%v: %v, %v waiting. ", Link(list, tenant.Label), Link(list+"&state=dead", Number(counts.Dead)+" given up"), Number(counts.Waiting))
		}
		if counts.Refused > 0 {
			page.Lead += Text("%v: %v, since too many waited. ", tenant.Label, Look(Number(counts.Refused)+" never sent"))
		}
	}
	switch {
	case dead > 0:
		page.Headline = Count(dead, "webhook", "webhooks") + " did not arrive"
	case waiting > 0:
		page.Headline = Count(waiting, "webhook has", "webhooks have") + " not arrived yet"
	case v.console.NoMail && v.Reads(mailReaders...) && outbox.MailsWaiting(v.View) > 0:
		page.Headline = Count(outbox.MailsWaiting(v.View), "mail", "mails") + " cannot be sent"
	}
	return page
}

func (v *Visit) deliveryTable(tenant string, state outbox.Status) Table {
	var rows []outbox.Delivery
	var next store.Cursor
	if state == "" {
		rows, next = outbox.LatestDeliveries(v.View, tenant, v.after(), PageRows)
	} else {
		rows, next = store.Collect(outbox.DeliveriesIn(v.View, tenant, state, v.after()), PageRows)
	}
	table := Table{
		Columns: []Column{State("Time"), Main("Event"), Free("To"), Free("State"), Numeric("Attempts")},
		Empty:   "There is no such webhook. One is sent for each event that somebody has subscribed to.",
	}
	if next != nil {
		table.Older = v.With("after", hex.EncodeToString(next))
	}
	for _, d := range rows {
		s, _ := outbox.GetSubscription(v.View, d.Subscription)
		table.Add(v.Time(d.CreatedAt), Link(Path("deliveries", tenant, d.ID), d.Type), v.receiver(&s), v.deliveryState(&d), d.Attempts)
	}
	return table
}

// receiver is the host of a target. The rest of its address may be a secret.
func (v *Visit) receiver(s *outbox.Subscription) string {
	target, err := url.Parse(v.People.Text(s.URL))
	if err != nil {
		return ""
	}
	return target.Host
}

func (v *Visit) deliveryState(d *outbox.Delivery) HTML {
	switch d.Status {
	case outbox.Dead:
		return Text("%v <small>%v</small>", Fail("Given up"), d.LastError)
	case outbox.Retrying:
		return Text("%v %v <small>%v</small>", Look("Next attempt"), v.When(d.NextAt), d.LastError)
	case outbox.Pending:
		return Quiet("On its way")
	}
	return Quiet("Arrived")
}

var deliveryOutcomes = map[outbox.Status]string{
	outbox.Pending: "is on its way", outbox.Retrying: "has not arrived yet", outbox.Delivered: "has arrived", outbox.Dead: "did not arrive",
}

func showDelivery(v *Visit) (Content, error) {
	d, ok := outbox.GetDelivery(v.View, v.Param("tenant"), store.ID(v.Param("id")))
	if !ok || !v.Sees(d.Tenant) {
		return Content{}, ErrNotFound
	}
	s, _ := outbox.GetSubscription(v.View, d.Subscription)
	subscriber := Plain(v.tenantLabel(d.Tenant))
	if s.Owner != "" {
		subscriber = v.Person(d.Tenant, s.Owner)
	}
	page := Content{Headline: "The webhook “" + d.Type + "” " + deliveryOutcomes[d.Status], Blocks: []Block{Facts{
		F("To", v.receiver(&s)), F("Subscriber", subscriber), F("Unsubscribed", v.Time(s.RevokedAt)),
		F("Written", v.Time(d.CreatedAt)), F("Arrived", v.Time(d.DeliveredAt)),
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
	return Section{Title: "Body", Note: "Indented here, and shown in development only", Blocks: []Block{Code{Label: "POST " + v.People.Text(s.URL), Text: body}}}
}
