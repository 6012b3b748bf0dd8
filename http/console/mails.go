package console

import (
	"strconv"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/http/service/mail"
	"coffer/store"
)

// mailReaders are the staff of the platforms whose users get mails.
var mailReaders = []string{identity.MoneyAdmin}

// mailsInSummary is how many mails stand above the webhooks.
const mailsInSummary = 5

func (v *Visit) mailSummary() Section {
	table := v.mailsBefore(outbox.Mails(v.View), mailsInSummary)
	table.Older = ""
	return Section{Title: "Mails", Note: Link(Path("mails"), "All mails"), Blocks: []Block{Paragraph(v.mailState()), table}}
}

func (v *Visit) mailState() HTML {
	count := outbox.MailsWaiting(v.View)
	waiting := Link(Path("mails")+"?which=waiting", Count(count, "mail is queued", "mails are queued"))
	switch {
	case v.console.Rehearsal:
		return Text("%v this node was started as a test of a restore, so it sends nothing. %v.", Look("Mail is off:"), waiting)
	case v.console.NoMail:
		return Text("%v no mail server is configured in SMTP_HOST. %v.", Look("Mail is off:"), waiting)
	case !v.console.Production:
		return "Open a mail to read it. Mails are sent only if SMTP_HOST is set."
	case count > 0:
		return Text("%v for the mail server. A mail that is still unsent after %v days is dropped.", waiting, outbox.MailLife/store.Day)
	}
	return "No mail is queued for the mail server."
}

func showMails(v *Visit) (Content, error) {
	which := v.Choose("which", "Mails", Choice{"all", "All, newest first"}, Choice{"waiting", "The next " + Number(PageRows) + " in the queue"})
	total := outbox.Mails(v.View)
	page := Content{Headline: Count(total, "mail was", "mails were") + " created", Lead: v.mailState(), Blocks: []Block{v.Filter(which)}}
	if which.Value == "waiting" {
		page.Blocks = append(page.Blocks, v.waitingMails())
		return page, nil
	}
	before, err := strconv.ParseUint(v.Param("before"), 10, 64)
	if err != nil {
		before = total
	}
	page.Blocks = append(page.Blocks, v.mailsBefore(min(before, total), PageRows))
	return page, nil
}

func (v *Visit) mailsBefore(before, most uint64) Table {
	table := Table{Columns: []Column{State("Time"), Main("Subject"), Free("To")}, Empty: "No mail has been created."}
	first := before - min(before, most)
	for number := before; number > first; number-- {
		v.addMail(&table, number-1)
	}
	if first > 0 {
		table.Older = v.With("before", strconv.FormatUint(first, 10))
	}
	return table
}

func (v *Visit) waitingMails() Table {
	due, _ := store.Collect(outbox.MailsDue(v.View), PageRows)
	table := Table{Columns: []Column{State("Time"), Main("Subject"), Free("To"), Free("Due"), Numeric("Postponed")}, Empty: "No mail is queued."}
	for _, w := range due {
		v.addMail(&table, w.Number, v.Time(w.Due), Count(w.Attempts, "time", "times"))
	}
	return table
}

// addMail appends the row of a mail, if the reader sees whom it is for.
func (v *Visit) addMail(table *Table, number uint64, more ...any) {
	m := outbox.MailAt(v.View, number)
	if !v.Sees(m.Tenant) {
		return
	}
	subject := Plain(mail.Subject(m.Kind))
	if !v.console.Production {
		subject = Link(Path("mails", number), subject)
	}
	table.Add(append([]any{v.Time(m.At), subject, v.Person(m.Tenant, m.User)}, more...)...)
}

// showMail is for development only: whoever has the link of a mail has the account.
func showMail(v *Visit) (Content, error) {
	number, err := strconv.ParseUint(v.Param("number"), 10, 64)
	if v.console.Production || err != nil || number >= outbox.Mails(v.View) || !v.Sees(outbox.MailAt(v.View, number).Tenant) {
		return Content{}, ErrNotFound
	}
	office := mail.Office{Personal: v.console.Personal, Link: v.console.Link}
	m, ok, err := office.Written(v.Call, v.View, number)
	if !ok {
		return Content{Headline: "The text of this mail is no longer available", Lead: "The recipient’s account was deleted, or the recipient has already read everything that the mail was about."}, err
	}
	page := Content{
		Headline: m.Subject, Lead: Text("To %v, %v. Shown in development mode only.", m.To, v.When(m.At)),
		Blocks: []Block{Code{Label: "Text", Text: m.Text}},
	}
	if m.Link != "" {
		page.Blocks = append(page.Blocks, Paragraph(Link(m.Link, "Open the link in this mail")))
	}
	return page, err
}
