package pagetest

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Client uses the console without a browser, and so without its script.
type Client struct {
	bank *Bank
	http *http.Client
}

// Stranger is a client that has not signed in.
func (b *Bank) Stranger() *Client {
	jar, _ := cookiejar.New(nil) // never fails
	return &Client{b, &http.Client{Jar: jar}}
}

// Enters signs somebody in to the console.
func (b *Bank) Enters(who Person) *Client {
	b.T.Helper()
	c := b.Stranger()
	c.Get("/console/sign-in").Presses("Sign in", "email", who.Email, "password", Password, "code", who.code()).Reads("Sign out")
	return c
}

// Page is an answer, after all redirects.
type Page struct {
	Status int
	Path   string
	Header http.Header
	Body   string
	Text   string // without markup, with single blanks

	client *Client
	root   *html.Node
}

// Get opens a path.
func (c *Client) Get(path string) *Page {
	c.bank.T.Helper()
	return c.Do(http.MethodGet, path, nil)
}

// Do sends a form, with names and values of headers in turns.
func (c *Client) Do(method, path string, form url.Values, headers ...string) *Page {
	c.bank.T.Helper()
	return c.Sends(method, path, "application/x-www-form-urlencoded", form.Encode(), headers...)
}

// Sends is Do with a body of any media type.
func (c *Client) Sends(method, path, media, content string, headers ...string) *Page {
	t := c.bank.T
	t.Helper()
	request, err := http.NewRequest(method, c.bank.URL+path, strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	for pair := range slices.Chunk(append(headers, "Accept", "text/html", "Content-Type", media), 2) {
		request.Header.Set(pair[0], pair[1])
	}
	response, err := c.http.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	body, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		t.Fatal(err)
	}
	p := &Page{Status: response.StatusCode, Path: response.Request.URL.RequestURI(), Header: response.Header, Body: string(body), client: c}
	if !strings.HasPrefix(p.Header.Get("Content-Type"), "text/html") {
		return p
	}
	if p.root, err = html.Parse(bytes.NewReader(body)); err != nil || strings.Contains(p.Body, Hostile) {
		t.Fatalf("%s has wrong markup: %v\n%s", path, err, body)
	}
	p.Text = words(p.root)
	return p
}

var inline = strings.Fields("a b bdi i code span time")

func text(n *html.Node) string {
	var all strings.Builder
	for part := range n.Descendants() {
		switch {
		case part.Type == html.TextNode:
			all.WriteString(part.Data)
		case !slices.Contains(inline, part.Data):
			all.WriteByte(' ')
		}
	}
	return all.String()
}

func words(n *html.Node) string { return strings.Join(strings.Fields(text(n)), " ") }

func attribute(n *html.Node, name string) string {
	if i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name }); i >= 0 {
		return n.Attr[i].Val
	}
	return ""
}

func elements(below *html.Node, tag string) []*html.Node {
	return slices.DeleteFunc(slices.Collect(below.Descendants()), func(n *html.Node) bool { return n.Type != html.ElementNode || n.Data != tag })
}

// Reads fails unless the page says all texts.
func (p *Page) Reads(texts ...string) *Page {
	p.client.bank.T.Helper()
	for _, text := range texts {
		if !strings.Contains(p.Text, text) {
			p.client.bank.T.Fatalf("%s (%d) does not say %q, but:\n%s", p.Path, p.Status, text, p.Text)
		}
	}
	return p
}

// Lacks fails if the page says one of the texts.
func (p *Page) Lacks(texts ...string) *Page {
	p.client.bank.T.Helper()
	for _, text := range texts {
		if strings.Contains(p.Text, text) {
			p.client.bank.T.Errorf("%s says %q:\n%s", p.Path, text, p.Text)
		}
	}
	return p
}

// Links are where the page leads.
func (p *Page) Links() (paths []string) {
	for _, a := range elements(p.root, "a") {
		paths = append(paths, attribute(a, "href"))
	}
	return paths
}

// Code is what the page offers to copy.
func (p *Page) Code() (texts []string) {
	for _, pre := range elements(p.root, "pre") {
		texts = append(texts, text(pre))
	}
	return texts
}

// Follows opens the first link whose words begin so.
func (p *Page) Follows(link string) *Page {
	p.client.bank.T.Helper()
	for _, a := range elements(p.root, "a") {
		if strings.HasPrefix(words(a), link) {
			return p.client.Get(attribute(a, "href"))
		}
	}
	p.client.bank.T.Fatalf("%s has no link %q:\n%s", p.Path, link, p.Text)
	return nil
}

// Form is the first one whose button begins so, with names and values of fields in turns.
func (p *Page) Form(button string, fields ...string) (path string, values url.Values) {
	p.client.bank.T.Helper()
	for _, form := range elements(p.root, "form") {
		if !slices.ContainsFunc(elements(form, "button"), func(n *html.Node) bool { return strings.HasPrefix(words(n), button) }) {
			continue
		}
		values = url.Values{}
		for _, input := range elements(form, "input") {
			switch name, value := attribute(input, "name"), attribute(input, "value"); {
			case attribute(input, "type") != "checkbox":
				values.Set(name, value)
			case slices.Contains(input.Attr, html.Attribute{Key: "checked"}):
				values.Add(name, value)
			}
		}
		for _, pressed := range elements(form, "button") {
			if name := attribute(pressed, "name"); name != "" && strings.HasPrefix(words(pressed), button) {
				values.Set(name, attribute(pressed, "value"))
			}
		}
		for _, area := range elements(form, "textarea") {
			values.Set(attribute(area, "name"), text(area))
		}
		for _, option := range elements(form, "option") {
			name := attribute(option.Parent, "name")
			if !values.Has(name) || slices.Contains(option.Attr, html.Attribute{Key: "selected"}) {
				values.Set(name, attribute(option, "value"))
			}
		}
		for pair := range slices.Chunk(fields, 2) {
			values.Set(pair[0], pair[1])
		}
		return attribute(form, "action"), values
	}
	p.client.bank.T.Fatalf("%s has no button %q:\n%s", p.Path, button, p.Text)
	return "", nil
}

// Presses posts that form. To do it twice is a double click.
func (p *Page) Presses(button string, fields ...string) *Page {
	p.client.bank.T.Helper()
	path, values := p.Form(button, fields...)
	return p.client.Do(http.MethodPost, path, values)
}

// FollowsPath opens the first link whose address contains a text.
func (p *Page) FollowsPath(part string) *Page {
	p.client.bank.T.Helper()
	for _, path := range p.Links() {
		if strings.Contains(path, part) {
			return p.client.Get(path)
		}
	}
	p.client.bank.T.Fatalf("%s has no link to %q:\n%s", p.Path, part, p.Text)
	return nil
}
