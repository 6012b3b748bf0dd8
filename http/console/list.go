package console

import (
	"cmp"
	"encoding/hex"
	"iter"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// List is the transactions that one reader sees in one console. All lists have the same filter and
// the same export. Its functions run within a view, and an export calls them in many views.
type List[T any] struct {
	Statuses []Choice
	Fields   []Field // of the filter, beside those that all lists have
	Cursor   string  // the parameter that holds the place behind which a page begins
	// Rows visits the selection's period newest first, behind a place that it has given before.
	// It does little work between two rows, because callers bound the rows that they look at.
	Rows func(s *Selection, after string) iter.Seq2[string, T]
	// Fits tells whether the reader sees a row, and whether it has the status and the amount.
	Fits   func(s *Selection, row T) bool
	Record func(T) Record
	// Page shows the rows that fit. Its table leads on to older, unless that is empty.
	Page func(s *Selection, rows []T, older string) Content
}

// Record is a transaction in an export, and among the hits of a search.
type Record struct {
	Path, ID               string
	At                     store.Time
	API, Ledger            string
	Type, Status           string
	Values                 []Value // one for each currency
	Reference, Description string
}

// listPath is that of the List in each console.
const listPath = "/transactions"

// MaxExamined bounds the rows that one scan of one page looks at.
const MaxExamined = 2000

// examineRows looks at rows until it has taken enough, or has seen MaxExamined. It returns the place
// behind which more rows follow, if any do.
func examineRows[T any](rows iter.Seq2[string, T], enough int, take func(T) bool) (next string) {
	return examineUpTo(MaxExamined, rows, enough, take)
}

// examineUpTo is examineRows with another bound than MaxExamined.
func examineUpTo[T any](most int, rows iter.Seq2[string, T], enough int, take func(T) bool) (next string) {
	examined, last := 0, ""
	for place, row := range rows {
		if enough == 0 || examined == most {
			return last
		}
		if examined, last = examined+1, place; take(row) {
			enough--
		}
	}
	return ""
}

// Behind makes a scan of the store one of List.Rows or Scan. A damaged place is the beginning.
func Behind[T any](after string, scan func(store.Cursor) iter.Seq2[store.Cursor, T]) iter.Seq2[string, T] {
	return func(yield func(string, T) bool) {
		start, err := hex.DecodeString(after)
		if err != nil {
			start = nil
		}
		for cursor, row := range scan(start) {
			if !yield(hex.EncodeToString(cursor), row) {
				return
			}
		}
	}
}

// Show answers for Page.Show: the filter, a page of the rows that fit it, and the link to their export.
func (l List[T]) Show(v *Visit) (Content, error) {
	s, fields, home := l.filter(v)
	query := url.Values{}
	for _, f := range fields {
		if value := cmp.Or(f.Value, v.Param(f.Name)); value != "" {
			query.Set(f.Name, value)
		}
	}
	if home != v.console.root {
		for _, own := range l.Fields {
			query.Del(own.Name)
		}
		return Content{Redirect: WithQuery(home+listPath, query)}, nil
	}
	if wrongOf(fields) != "" {
		return Content{Headline: "The filter cannot be read", Blocks: []Block{v.Filter(fields...)}}, nil
	}
	var rows []T
	var older string
	unreadable := TryArchive(func() {
		older = examineRows(l.Rows(&s, v.Param(l.Cursor)), PageRows, func(row T) bool {
			fits := l.Fits(&s, row)
			if fits {
				rows = append(rows, row)
			}
			return fits
		})
	})
	if unreadable != nil && len(rows) == 0 && v.Request.URL.RawQuery != "" { // All that was asked for is unavailable.
		return Content{}, unreadable
	}
	export := Link(WithQuery(home+exportPath, query), "Export as CSV")
	if older != "" {
		if older = v.With(l.Cursor, older); len(rows) < PageRows {
			export += " " + Quiet(Text("A page looks at %v records, and an export at %v. “Older” goes on.", Number(MaxExamined), Number(maxExportExamined)))
		}
	}
	content := l.Page(&s, rows, older)
	content.Blocks = append([]Block{v.Filter(fields...), Paragraph(export)}, content.Blocks...)
	if unreadable != nil {
		content.Blocks = append(content.Blocks, OlderUnavailable)
	}
	return content, nil
}

// filter reads the query. Home is the root of the console that lists the API which it asks for.
func (l List[T]) filter(v *Visit) (s Selection, fields []Field, home string) {
	s, fields = v.selection(l.Statuses)
	choice, home := v.apiField()
	fields = slices.Concat([]Field{choice}, fields, l.Fields)
	for i, f := range fields { // Param drops such a value, which would select more than was asked for.
		if f.Label != "" && v.Param(f.Name) == "" && strings.TrimSpace(v.Request.URL.Query().Get(f.Name)) != "" {
			fields[i].Wrong = f.Label + " must be a short text."
		}
	}
	return s, fields, home
}

// wrongOf is why the first field that cannot be read was refused, if there is one.
func wrongOf(fields []Field) (wrong string) {
	for _, f := range fields {
		wrong = cmp.Or(wrong, f.Wrong)
	}
	return wrong
}

// allAPIs is the choice of all that the main list has.
const allAPIs = "all"

var apis = []Choice{
	{allAPIs, "All"}, {identity.AEVION, "AEVION"}, {identity.Qash, "Qash"}, {identity.VaultsPay, "VaultsPay"},
	{book.Platform, "Ledger API"}, {identity.VirtuOZ, "VirtuOZ"}, {identity.MyPayVerse, "MyPayVerse"},
}

// apiField offers the APIs whose transactions the reader sees in some console, and returns the root of
// the console for the chosen one. An API's own console comes before an accountant's view of its books.
func (v *Visit) apiField() (f Field, home string) {
	homes := map[string]string{}
	for _, o := range v.offices() {
		for _, api := range apis {
			own := !o.console.main() && api.Value == o.console.tenant
			if o.Opens(listPath) && (own || o.console.main() && homes[api.Value] == "" && (api.Value == allAPIs || o.SeesBooks(api.Value))) {
				homes[api.Value] = o.console.root
			}
		}
	}
	usual := v.console.tenant
	if v.console.main() {
		usual = allAPIs
	}
	f = Field{Name: "api", Label: "API", Value: cmp.Or(v.Param("api"), usual)}
	f.Choices = slices.DeleteFunc(slices.Clone(apis), func(api Choice) bool { return homes[api.Value] == "" })
	if homes[f.Value] == "" {
		f.Wrong = "API must be one that this list offers."
	}
	return f, cmp.Or(homes[f.Value], v.console.root)
}

// Opens reports whether the reader's roles open the page that has a Path in this console.
func (v *Visit) Opens(path string) bool {
	p := v.console.pageAt(path)
	return p != nil && v.console.shows(p) && v.Reads(p.Roles...)
}
