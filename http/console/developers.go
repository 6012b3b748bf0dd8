package console

import (
	"cmp"
	"errors"
	"iter"
	"maps"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api"
)

// developerPages are written from the tables of routes and codes, so they cannot go stale.
func developerPages() []Page {
	return []Page{
		{Path: "/start", Title: "Quickstart", Public: true, Show: start},
		{Path: "/developers", Title: "Quickstart", Menu: Build, Public: true, Show: quickstart},
		{Path: "/developers/reference", Title: "API reference", Menu: Build, Public: true, Serve: toAPIBrowser},
		{Path: "/developers/openapi", Title: "API reference", Public: true, Serve: toAPIBrowser},
		{Path: "/developers/errors", Title: "Error codes", Menu: Build, Public: true, Show: errorCodes},
		{Path: "/developers/webhooks", Title: "Webhooks", Menu: Build, Public: true, Show: webhookGuide},
		{Path: "/developers/limits", Title: "Rate limits", Menu: Build, Public: true, Show: rateLimits},
		{Path: "/developers/changelog", Title: "Changelog", Menu: Build, Public: true, Show: changelog},
	}
}

func toAPIBrowser(*Visit) (api.Responder, error) { return Redirect("/docs"), nil }

// start is what a browser gets at /. A developer needs no sign-in to begin.
func start(v *Visit) (Content, error) {
	if v.name != "" || v.console.Production {
		return Content{Redirect: Prefix}, nil
	}
	content, err := quickstart(v)
	content.Blocks = slices.Insert(content.Blocks, 0, Block(developersWay))
	return content, err
}

func quickstart(v *Visit) (Content, error) {
	c := v.console
	content := Content{Headline: "This node is ready for your first call", Lead: Text(
		"Coffer %v keeps a provable double-entry ledger for any product. Try every call in the %v.", programName(fsm.ReleaseOf(fsm.NewestVersion), c.Version), Link("/docs", "API reference"))}
	reasons := c.Reasons()
	if len(reasons) > 0 {
		content.Headline = "This node runs, but is not ready"
	}
	for _, reason := range slices.Concat(reasons, c.Off()) {
		content.Blocks = append(content.Blocks, Notice{Tone: LookAt, Title: reason})
	}
	apis := Table{Columns: []Column{Main("API"), Free("To build"), Free("OpenAPI documents")}}
	var tours []Block
	for _, s := range c.Surfaces() {
		var links []HTML
		for _, d := range s.Documents {
			links = append(links, Link(d.Path, d.Title))
		}
		apis.Add(s.Title, s.Purpose, Dotted(links))
		if len(s.Tour) == 0 {
			continue
		}
		example, err := v.example(s.Tour)
		if err != nil {
			return content, err
		}
		tours = append(tours, example)
		if s.Tour[0].As == api.LedgerKeyName {
			tours = append(tours, clientGuide)
		}
	}
	content.Blocks = append(append(content.Blocks, Titled("What each API is for", apis)), tours...)
	return content, nil
}

var clientGuide = Titled("A client that retries safely", Code{
	Label: "Coffer includes clients for Go, TypeScript and Python. Each command writes one to a directory and prints how to install it",
	Text:  "coffer client go coffer-ledger\ncoffer client typescript coffer-ledger\ncoffer client python coffer-ledger",
})

// Dotted sets parts in one line.
func Dotted(parts []HTML) (line HTML) {
	for i, part := range parts {
		if i > 0 {
			line += " · "
		}
		line += part
	}
	return line
}

// published visits the routes that a surface documents.
func published(s *api.Surface) iter.Seq2[*api.Area, api.Route] {
	return func(yield func(*api.Area, api.Route) bool) {
		for i := range s.Areas {
			for _, route := range s.Areas[i].Routes {
				if !route.Spec.Hidden && !yield(&s.Areas[i], route) {
					return
				}
			}
		}
	}
}

func routeName(area *api.Area, route api.Route) string {
	return route.Method + " " + area.Prefix + route.Pattern
}

// RouteSummaries says what each documented route of a surface does, under names such as "GET /api/health".
func (v *Visit) RouteSummaries(surface string) map[string]string {
	summaries := map[string]string{}
	for _, s := range v.console.Surfaces() {
		if s.Name != surface {
			continue
		}
		for area, route := range published(s) {
			summaries[routeName(area, route)] = route.Spec.Summary
		}
	}
	return summaries
}

// bySurface is a page with a section for one surface, and links to the others.
func (v *Visit) bySurface(content Content, blocks func(*api.Surface) ([]Block, error)) (Content, error) {
	all := v.console.Surfaces()
	if len(all) == 0 {
		return content, nil
	}
	chosen := all[max(0, slices.IndexFunc(all, func(s *api.Surface) bool { return s.Name == v.Param("api") }))]
	var others []HTML
	for _, s := range all {
		if s != chosen {
			others = append(others, Link(v.With("api", s.Name), s.Title))
		}
	}
	shown, err := blocks(chosen)
	content.Blocks = []Block{Section{Title: chosen.Title, Note: Dotted(others), Blocks: shown}}
	return content, err
}

func errorCodes(v *Visit) (Content, error) {
	content := Content{Headline: "Error codes are stable, but messages may change", Lead: Text("The %v lists the error codes that each route can return.", Link("/docs", "API reference"))}
	return v.bySurface(content, func(s *api.Surface) ([]Block, error) {
		table, known := v.console.codeTables.Load(s.Name)
		if !known {
			made, err := codeTable(s)
			if err != nil {
				return nil, err
			}
			table, _ = v.console.codeTables.LoadOrStore(s.Name, made)
		}
		return []Block{table.(Table)}, nil
	})
}

func codeTable(s *api.Surface) (Table, error) {
	var all []api.Answer
	for area, route := range published(s) {
		answers, err := area.Answers(route)
		if err != nil {
			return Table{}, err
		}
		all = append(all, answers...)
	}
	slices.SortFunc(all, func(a, b api.Answer) int {
		return cmp.Or(cmp.Compare(a.Status, b.Status), cmp.Compare(a.Code, b.Code), cmp.Compare(a.Message, b.Message))
	})
	table := Table{Columns: []Column{Main("Code"), Numeric("Status"), State("Message")}}
	for _, a := range slices.Compact(all) {
		table.Add(Mono(a.Code), a.Status, a.Message)
	}
	return table, nil
}

func webhookGuide(v *Visit) (Content, error) {
	sendsWebhooks := false
	content, err := v.bySurface(Content{Headline: "Webhooks"}, func(s *api.Surface) ([]Block, error) {
		sendsWebhooks = len(s.Webhooks.Types) > 0
		if !sendsWebhooks {
			return []Block{Paragraph("This API sends no webhooks. To learn of changes, poll the API.")}, nil
		}
		const key = "whsec_ZXhhbXBsZS1zZWNyZXQtb2YtY29mZmVy"
		letter := api.Letter{ID: "evt_1", Type: s.Webhooks.Types[0], At: v.Now(), Data: struct{}{}}
		body, err := s.Webhooks.Write(letter)
		header, text := http.Header{}, new(strings.Builder)
		s.Webhooks.Sign(header, api.Signing{ID: letter.ID, Type: letter.Type, At: v.Call.Time(), Secrets: []string{key}, Body: body})
		err = errors.Join(err, header.Write(text))
		return []Block{
			Paragraph(Plain(cmp.Or(s.Webhooks.Retries, "This payment API sends a failed event again with growing delays, by default for three days. After the last retry it gives that event up and raises an alarm. To end the retries of one event sooner, respond with status 410."))),
			Paragraph(Plain(cmp.Or(s.Webhooks.Signature, "The signature is HMAC-SHA-256 with your secret over the timestamp, a dot and the raw body."))),
			Code{Label: "A sample webhook with an empty event, for testing your signature check. It is signed with the secret " + key, Text: text.String() + "\n" + string(body)},
			Code{Label: "Types of events", Text: strings.Join(s.Webhooks.Types, "\n")},
		}, err
	})
	if sendsWebhooks {
		content.Headline = "Every event arrives at least once, signed"
		content.Lead = "Respond with a status of 2xx, or the event is sent again. Ignore an event whose id you have already seen."
	}
	return content, err
}

func rateLimits(v *Visit) (Content, error) {
	return v.bySurface(Content{
		Headline: "Rate limits apply per minute, on each node", Lead: "These are the current limits. A request over a limit gets HTTP status 429 with a Retry-After header.",
	}, func(s *api.Surface) ([]Block, error) {
		routes := map[api.Rate][]string{}
		for area, route := range published(s) {
			routes[route.Rate()] = append(routes[route.Rate()], routeName(area, route))
		}
		table := Table{Columns: []Column{Main("Class"), Numeric("With a credential"), Numeric("Without a credential"), Free("Routes")}}
		for _, class := range slices.Sorted(maps.Keys(routes)) {
			table.Add(class, limitOf(s, class, fsm.Key), limitOf(s, class, fsm.Anonymous), routeList(routes[class]))
		}
		return []Block{table}, nil
	})
}

func limitOf(s *api.Surface, class api.Rate, caller fsm.ActorKind) string {
	var limit api.Limit
	if s.Limits != nil {
		limit = s.Limits(class, &fsm.Actor{Kind: caller})
	}
	switch {
	case limit.Requests == 0:
		return "No limit"
	case limit.ByUser && caller != fsm.Anonymous:
		return Number(limit.Requests) + " for each caller"
	}
	return Number(limit.Requests) + " for each IP address"
}

func routeList(routes []string) HTML {
	return Text(`<details><summary>%v</summary><code class="lines">%v</code></details>`, Count(len(routes), "route", "routes"), strings.Join(routes, "\n"))
}
