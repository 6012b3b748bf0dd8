package operator

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"coffer/http/admin"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/store/visible"
)

func casePath(id string) string { return screeningPath + "/cases/" + url.PathEscape(id) }

// EachCase visits the cases in a state, or all for "". With unfiled it visits those whose report is a draft.
func (o *Operator) EachCase(ctx context.Context, status string, unfiled bool, visit func(*admin.Case) error) error {
	query := url.Values{"unfiled": {strconv.FormatBool(unfiled)}}
	if status != "" {
		query.Set("status", status)
	}
	for {
		var page admin.Cases
		if err := o.Call(ctx, http.MethodGet, screeningPath+"/cases?"+query.Encode(), nil, &page); err != nil {
			return err
		}
		for i := range page.Cases {
			if err := visit(&page.Cases[i]); err != nil {
				return err
			}
		}
		if page.Next.IsZero() {
			return nil
		}
		query.Set("after", page.Next.Store().String())
	}
}

// ShowCases prints a table of the cases that EachCase visits.
func (o *Operator) ShowCases(ctx context.Context, status string, unfiled bool, out io.Writer) error {
	table := visible.NewTable(out)
	table.Row("ID", "STATUS", "KIND", "TENANT", "SUBJECT", "OPENED", "FOUND")
	err := o.EachCase(ctx, status, unfiled, func(c *admin.Case) error {
		table.Printf("%s\t%s\t%s\t%s\t%s\t%s\t%s\n", c.ID, c.Status, c.Kind, c.Tenant, subjectOf(c), c.OpenedAt.Store(), firstFound(c))
		return nil
	})
	if err != nil {
		return err
	}
	return table.Flush()
}

func subjectOf(c *admin.Case) string { return cmp.Or(c.Account, string(c.Subject)) }

func firstFound(c *admin.Case) string {
	switch {
	case len(c.Hits) > 0:
		return hitText(&c.Hits[0].Hit)
	case len(c.Alerts) > 0:
		return fmt.Sprintf("%s; alerts: %d", ruleText(&c.Alerts[0].Rule), len(c.Alerts))
	}
	return "-"
}

// Case returns one case.
func (o *Operator) Case(ctx context.Context, id string) (c admin.Case, err error) {
	err = o.Call(ctx, http.MethodGet, casePath(id), nil, &c)
	return c, err
}

// DecideCase gives the operator's Reason as that of the decision.
func (o *Operator) DecideCase(ctx context.Context, id string, d admin.CaseDecision) (c admin.Case, err error) {
	err = o.Call(ctx, http.MethodPost, casePath(id)+"/decide", d, &c)
	return c, err
}

// FileReport records that the report of a case has gone to its authority.
func (o *Operator) FileReport(ctx context.Context, id, reference string) (c admin.Case, err error) {
	err = o.Call(ctx, http.MethodPost, casePath(id)+"/report", admin.CaseReport{Reference: reference}, &c)
	return c, err
}

// PrintCase writes a case for people, with both sides of each hit.
func PrintCase(out io.Writer, c *admin.Case) error {
	lines := []string{fmt.Sprintf("%s is %s: %s %s of %s, opened at %s, revision %d", c.ID, c.Status, c.Kind, subjectOf(c), c.Tenant, c.OpenedAt.Store(), c.Revision)}
	if c.Party != "" {
		lines = append(lines, "party: "+c.Party)
	}
	if c.Facts != nil {
		for _, fact := range c.Facts.Lines() {
			lines = append(lines, strings.ToLower(fact.Label)+": "+strings.Join(fact.Texts, "; "))
		}
	}
	for i := range c.Hits {
		lines = append(lines, findingLines(&c.Hits[i])...)
	}
	for _, a := range c.Alerts {
		lines = append(lines, fmt.Sprintf("alert: %s, on %s", ruleText(&a.Rule), strings.Join(a.Transactions, " ")))
	}
	if len(c.Booked) > 0 {
		lines = append(lines, fmt.Sprintf("booked in spite of the case, because the money had already moved outside Coffer: entries %v of the hash chain", c.Booked))
	}
	if c.Omitted > 0 {
		lines = append(lines, fmt.Sprintf("further alerts or bookings: %d", c.Omitted))
	}
	if c.Overtaken {
		lines = append(lines, "the case could not hold the payment: the bank or the blockchain has already paid or rejected it")
	}
	for _, d := range c.Decisions {
		lines = append(lines, fmt.Sprintf("decision: %s at %s by %s: %s", d.Decision, d.At.Store(), joinKnown(" and ", d.By, d.Second), d.Reason))
	}
	if r := c.Report; r != nil {
		lines = append(lines, joinKnown(", ", "report: "+string(r.ID), string(r.Status), "due at "+r.DueAt.Store().String(), r.Reference))
	}
	if r := c.Report; r != nil && r.FiledAt != 0 {
		lines = append(lines, joinKnown(" by ", "recorded as filed at "+r.FiledAt.Store().String(), r.FiledBy))
	}
	for _, w := range c.Waiting {
		lines = append(lines, fmt.Sprintf("pending approval: %s, asked by %s as %s", w.Decision, w.AskedBy, w.Approval))
	}
	if len(c.Takes) > 0 {
		lines = append(lines, "possible decisions: "+strings.Trim(fmt.Sprint(c.Takes), "[]"))
	}
	for i := range lines {
		lines[i] = visible.Text(lines[i])
	}
	_, err := visible.WriteLines(out, strings.Join(lines, "\n")+"\n")
	return err
}

func findingLines(f *screener.Finding) []string {
	ours, theirs := &f.Checked, &f.Listed
	return []string{
		"hit: " + hitText(&f.Hit),
		"  checked: " + joinKnown("; ", ours.Field, ours.Name, ours.Birth, identifierText(ours.Identifiers)),
		"  listed:  " + joinKnown("; ", string(theirs.Type), strings.Join(theirs.Names, " / "), strings.Join(theirs.Births, " / "), identifierText(theirs.Identifiers)),
	}
}

func identifierText(all []list.Identifier) string {
	var texts []string
	for _, id := range all {
		texts = append(texts, id.Text)
	}
	return strings.Join(texts, " / ")
}

func joinKnown(separator string, texts ...string) string {
	var known []string
	for _, text := range texts {
		if text != "" {
			known = append(known, text)
		}
	}
	return strings.Join(known, separator)
}
