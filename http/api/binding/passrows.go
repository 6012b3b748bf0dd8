package binding

import (
	"slices"
	"strings"
)

// rowKeyTag marks the member that makes a row of a list a request of its own, as in `rowkey:"true"`.
const rowKeyTag = "rowkey"

// MayHaveKeyedRows reports whether a Pass over a body may find rows with a key of their own.
// It finds them only if it writes the canonical form.
func (p *Plan) MayHaveKeyedRows(body string) bool {
	for i := range p.Steps {
		rows := p.Steps[i].nested
		if rows != nil && rows.rowKey != "" && strings.Contains(body, rows.rowKey) {
			return true
		}
	}
	return false
}

// keepRow notes the canonical form of a row without its key, if it has one. Its members are not sorted yet.
func (p *Pass) keepRow(plan *Plan, members []span) {
	sorted := make([]span, 0, usualMembers)
	hasKey := false
	for _, m := range members {
		if m.name != plan.rowKey {
			sorted = append(sorted, m)
		} else if p.Canonical[m.end-1] == '"' { // It is not null.
			hasKey = true
		}
	}
	if !hasKey {
		return
	}
	if p.rows == nil {
		p.rows = make([]byte, 0, len(p.Body))
	}
	slices.SortFunc(sorted, byName)
	start := len(p.rows)
	p.rows = append(p.rows, '{')
	for i, m := range sorted {
		if i > 0 {
			p.rows = append(p.rows, ',')
		}
		p.rows = append(p.rows, p.Canonical[m.start:m.end]...)
	}
	p.rows = append(p.rows, '}')
	p.KeyedRows = append(p.KeyedRows, p.rows[start:])
}
