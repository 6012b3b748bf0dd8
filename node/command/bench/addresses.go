//go:build measure

package bench

import (
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// maxChoices bounds the options of one field that are tried.
const maxChoices = 12

// typedTexts are tried in every field of text: one that is nowhere, so that a filter reads all that it may,
// a common name, and an amount that nobody has paid.
var typedTexts = []string{"nothing", firstNames[0], "987654.32"}

// typedAddresses begin a walk: the first page, and what a reader asks for that neither a link nor one field of a form leads to.
func typedAddresses() []string {
	addresses := []string{
		"/console", "/console/transactions?min=987654.32&max=987654.32", "/console/ledger/1",
		"/console/books?ledger=bench&depth=0", "/console/books?ledger=bench&depth=2", "/console/books?depth=0&from=&to=",
		"/console/books/periods?ledger=bench&through=" + daysAgo(bookedDays/2),
	}
	for _, text := range []string{
		lastName(0), firstNames[0] + " " + lastName(0), firstNames[0] + " " + firstNames[1], "customer-0@example.org", "LINE-0",
		strings.Repeat("0f", 32), "0f0f0f0f", "****0052", "987654.32 on " + daysAgo(0), "987654.32 on " + daysAgo(bookedDays/2),
	} {
		addresses = append(addresses, "/console/search?q="+url.QueryEscape(text))
	}
	return addresses
}

// objectID matches a word with a digit or a capital, as in ids, dates, cursors and the names of settings.
var objectID = regexp.MustCompile(`[\w-]*[\dA-Z][\w-]*`)

// pageOf is the path of an address, with a star for each id.
func pageOf(address string) string {
	path, _, _ := strings.Cut(address, "?")
	return objectID.ReplaceAllString(path, "*")
}

// kindOf is the same for addresses that differ only in ids.
func kindOf(address string) string { return objectID.ReplaceAllString(address, "*") }

// isPage reports whether an address is of the console, and neither names a file nor begins a sign-in.
func isPage(address string) bool {
	path, query, _ := strings.Cut(address, "?")
	signsIn := strings.HasSuffix(path, "/sign-in") || strings.Contains(path, "/oidc/")
	isFile := strings.Contains(path, ".") || strings.Contains(query, "format=")
	return strings.HasPrefix(path, "/console") && !signsIn && !isFile
}

// filter is a form that is sent with GET.
type filter struct {
	action string
	usual  url.Values // what its fields hold when the page opens
	others url.Values // what to try in each field
}

// linksOf returns the addresses that a page links to, and its filters.
func linksOf(page *html.Node) (links []string, filters []filter) {
	for n := range page.Descendants() {
		switch {
		case isElement(n, "a"):
			address, _, _ := strings.Cut(attribute(n, "href"), "#")
			links = append(links, address)
		case isElement(n, "form") && attribute(n, "method") != "post":
			filters = append(filters, filterOf(n))
		}
	}
	return links, filters
}

func filterOf(form *html.Node) filter {
	f := filter{attribute(form, "action"), url.Values{}, url.Values{}}
	for n := range form.Descendants() {
		switch {
		case isElement(n, "input"):
			f.addInput(n)
		case isElement(n, "option"):
			f.addOption(n)
		}
	}
	return f
}

func (f filter) addInput(input *html.Node) {
	name := attribute(input, "name")
	f.usual.Set(name, attribute(input, "value"))
	switch attribute(input, "type") {
	case "date":
		f.others[name] = []string{daysAgo(bookedDays / 2), daysAgo(1)}
	case "text", "search":
		f.others[name] = typedTexts
	}
}

func (f filter) addOption(option *html.Node) {
	name, value := attribute(option.Parent, "name"), attribute(option, "value")
	selected := slices.ContainsFunc(option.Attr, func(a html.Attribute) bool { return a.Key == "selected" })
	if selected {
		f.usual.Set(name, value)
	} else if len(f.others[name]) < maxChoices {
		f.others.Add(name, value)
	}
}

// addresses are those that the form asks for when one of its fields is changed.
func (f filter) addresses() (addresses []string) {
	for _, name := range slices.Sorted(maps.Keys(f.others)) {
		for _, value := range f.others[name] {
			query := maps.Clone(f.usual)
			query.Set(name, value)
			addresses = append(addresses, f.action+"?"+query.Encode())
		}
	}
	return addresses
}

func isElement(n *html.Node, name string) bool { return n.Type == html.ElementNode && n.Data == name }

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}
