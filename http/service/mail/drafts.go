package mail

import (
	"bytes"
	"cmp"
	"fmt"
	html "html/template"
	"net/url"
	"strings"
	"text/template"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/service/notice"
)

// draft is what the mails of one kind say around their link.
type draft struct {
	Subject string // the same for everybody: nobody can write into a header
	Before  string
	Button  string
	After   string
	link    func(token, address string) string // below the frontend; nil for a mail without
	code    bool                               // six digits stand in place of a link
}

// drafts are the kinds of mails that tell of no event.
var drafts = map[string]draft{
	outbox.NewsMail: {
		Subject: "You have new notifications",
		After:   "You can choose which notifications you get, and how, in your notification settings.",
	},
	identity.EmailCode: {
		Subject: "Your code to confirm your e-mail address",
		Before:  "Somebody has opened an account with this address. If it was you, confirm it with this code within 30 minutes:",
		After:   "If it was not you, do nothing.",
		code:    true,
	},
	identity.PasswordCode: {
		Subject: "Your code for a new password",
		Before:  "Somebody has asked for a new password for your account. If it was you, choose one with this code within 30 minutes:",
		After:   "If it was not you, do nothing: your password stays as it is.",
		code:    true,
	},
	content.TrialMail: {Subject: "A test of a template"},
	member.ClosedMail: {
		Subject: "Your account was closed",
		Before:  "Your account was closed, and nobody can sign in to it any more.",
		After:   "If you did not expect this, contact support.",
	},
	identity.VerifyAddress: {
		Subject: "Confirm your e-mail address",
		Before:  "Somebody has opened an account with this address. If it was you, confirm it within 24 hours:",
		Button:  "Confirm the address",
		After:   "If it was not you, do nothing.",
		link:    func(token, _ string) string { return "/auth/verify?token=" + url.QueryEscape(token) },
	},
	identity.ResetPassword: {
		Subject: "Choose a new password",
		Before:  "Somebody has asked for a new password for your account. If it was you, choose one within an hour:",
		Button:  "Choose a new password",
		After:   "If it was not you, do nothing: your password stays as it is.",
		link: func(token, address string) string {
			return "/auth/reset?token=" + url.QueryEscape(token) + "&email=" + url.QueryEscape(address)
		},
	},
}

// Subject is the built-in one of a kind of mails. It holds no secret.
func Subject(kind string) string {
	return cmp.Or(drafts[kind].Subject, eventDrafts[history.Kind(kind)].Subject)
}

var textPart = template.Must(template.New("text").Parse(`{{.Draft.Before}}
{{with or .Link .Code}}
{{.}}
{{end}}
{{.Draft.After}}
`))

var htmlPart = html.Must(html.New("html").Parse(`<!doctype html>
<html lang="en"><meta charset="utf-8"><title>{{.Draft.Subject}}</title>
<body style="font:16px/1.5 sans-serif;max-width:36em;margin:2em auto;padding:0 1em">
<p style="white-space:pre-line">{{.Draft.Before}}</p>
{{if .Link}}<p><a href="{{.Link}}" style="display:inline-block;padding:.6em 1.2em;background:#14532d;color:#fff;border-radius:.3em;text-decoration:none">{{.Draft.Button}}</a></p>
<p style="color:#555;word-break:break-all">{{.Link}}</p>
{{end}}{{with .Code}}<p style="font:bold 24px monospace">{{.}}</p>
{{end}}<p>{{.Draft.After}}</p>
</body></html>
`))

// fill makes both parts of a mail.
func (d draft) fill(link, code string) (text, page string, err error) {
	data := struct {
		Draft      draft
		Link, Code string
	}{d, link, code}
	var plain, marked bytes.Buffer
	if err := textPart.Execute(&plain, data); err != nil {
		return "", "", fmt.Errorf("write %q as text: %w", d.Subject, err)
	}
	if err := htmlPart.Execute(&marked, data); err != nil {
		return "", "", fmt.Errorf("write %q as HTML: %w", d.Subject, err)
	}
	return plain.String(), marked.String(), nil
}

// news is what a mail says of the things that its reader has not seen yet, a line each.
func news(list []outbox.Notice) string {
	lines := make([]string, len(list))
	for i := range list {
		title, body := notice.Text(&list[i])
		lines[i] = title + ": " + body
	}
	return strings.Join(lines, "\n")
}
