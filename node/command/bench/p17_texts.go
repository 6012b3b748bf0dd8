//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// publishedTexts is how many there are of each kind.
const publishedTexts = 20

// texts is P17: reads of help articles of 2 KB and legal texts of 10 KB of Markdown, in a
// language that falls back twice, from 64 clients. Target: 10,000/s each.
var texts = benchmark{id: "P17", environment: editorialEnvironment, measure: func(ctx context.Context, b *bank) (figures []figure, err error) {
	m := &market{bank: b}
	if err := m.join(ctx); err != nil {
		return nil, err
	}
	const clause = "## Fees\n\nThe **seller** pays the fee, rounded down. See [the list of prices](/prices) for details.\n\n"
	for _, of := range []struct {
		what, kind string
		content    object
	}{
		{"reads of a help article", "help", object{"title": "Fees", "category": "Money", "body": strings.Repeat(clause, 20)}},
		{"reads of a legal text", "legal", object{"title": "Terms", "body": strings.Repeat(clause, 100)}},
	} {
		requests, err := m.publish(ctx, of.kind, of.content)
		if err != nil {
			return nil, err
		}
		p := b.singles()
		p.stream = func() stream {
			return func() ([]byte, string) { return requests[rand.IntN(len(requests))], `"locale":"en"` }
		}
		read, err := b.load(ctx, p)
		if err != nil {
			return nil, err
		}
		figures = append(figures, read.rate(of.what, 10_000)...)
	}
	return figures, nil
}}

// editorialEnvironment makes the first two traders an author and an approver.
var editorialEnvironment = append(slices.Clip(marketEnvironment), "VIRTUOZ_ADMIN_EMAILS="+traderMail(0)+","+traderMail(1))

// publish takes texts through review, and returns the requests that read them.
func (m *market) publish(ctx context.Context, kind string, content object) ([][]byte, error) {
	requests, author, approver := make([][]byte, publishedTexts), m.traders[0], m.traders[1]
	return requests, m.each(ctx, len(requests), func(c *client, i int) (err error) {
		slug := fmt.Sprint("text-", i)
		post := func(token, verb string, body object) {
			if body["slug"], body["locale"] = slug, "en"; err == nil {
				err = c.call("POST", "/api/v1/admin/cms/"+kind+"/"+verb, token, body, new(any))
			}
		}
		post(author, "draft", object{"content": content})
		post(author, "transition", object{"version": 1, "action": "submit"})
		post(approver, "transition", object{"version": 1, "action": "approve"})
		post(approver, "publish", object{"version": 1})
		requests[i] = appendRequest(nil, "GET", "/api/v1/cms/"+kind+"/"+slug+"?vtoz_locale=tr-TR", "", nil)
		return err
	})
}
