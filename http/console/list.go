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

// List describes the transactions that one reader sees in one console. All lists share the same filter form and the same CSV
// export. Its functions are called while a view is open, but an export calls them across many views.
type List[T any] struct {
	Statuses []Choice
	Fields   []Field // filter fields in addition to those that all lists have
	Cursor   string  // the name of the query parameter that holds the cursor of a page
	// Rows iterates over the rows in the selection's period, newest first, each with its cursor. It starts behind after, which
	// is empty or a cursor that Rows has yielded before. It must do little work between two rows, because callers limit the
	// cost of a page by the number of rows that they examine.
	Rows func(s *Selection, after string) iter.Seq2[string, T]
	// Fits reports whether the reader may see a row, and whether the row has the selected status and amount.
	Fits   func(s *Selection, row T) bool
	Record func(T) Record
	// Page renders the matching rows. Its table links to older, the address of the next page, unless older is empty.
	Page func(s *Selection, rows []T, older string) Content
}

// Record describes one transaction for the CSV export and for search results.
type Record struct {
	Path, ID               string
	At                     store.Time
	API, Ledger            string
	Type, Status           string
	Values                 []Value // one for each currency
	Reference, Description string
}

// listPath is the path of the transaction List, relative to the root of each console.
const listPath = "/transactions"

// MaxExamined is the maximum number of rows that one scan examines for one page.
const MaxExamined = 2000

// examineRows calls take for each row, until take has accepted enough rows or MaxExamined rows have been examined. If more rows
// follow, it returns the cursor at which to continue. Otherwise it returns an empty string.
func examineRows[T any](rows iter.Seq2[string, T], enough int, take func(T) bool) (next string) {
	return examineUpTo(MaxExamined, rows, enough, take)
}

// examineUpTo is like examineRows, but examines up to most rows instead of MaxExamined.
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

// Behind adapts a scan of the store for List.Rows or Scan, whose cursors are strings. It encodes the store's cursors in hex. If
// after is malformed, the scan starts from the beginning.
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

// Show implements Page.Show for the list. It renders the filter form, one page of matching rows, and the link to their export.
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
		return Content{Headline: "The filter is not valid", Blocks: []Block{v.Filter(fields...)}}, nil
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
	// Everything that the query asks for is in an unreadable archive file, so there is no partial page to show.
	if unreadable != nil && len(rows) == 0 && v.Request.URL.RawQuery != "" {
		return Content{}, unreadable
	}
	export := Link(WithQuery(home+exportPath, query), "Export as CSV")
	if older != "" {
		if older = v.With(l.Cursor, older); len(rows) < PageRows {
			export += " " + Quiet(Text("One page searches up to %v records, and an export up to %v. Choose “Older” to search further back.", Number(MaxExamined), Number(maxExportExamined)))
		}
	}
	content := l.Page(&s, rows, older)
	content.Blocks = append([]Block{v.Filter(fields...), Paragraph(export)}, content.Blocks...)
	if unreadable != nil {
		content.Blocks = append(content.Blocks, OlderUnavailable)
	}
	return content, nil
}

// filter parses the filter from the query, and returns the fields of its form. The result home is the root path of the console
// that lists the selected API, which may be another console.
func (l List[T]) filter(v *Visit) (s Selection, fields []Field, home string) {
	s, fields = v.selection(l.Statuses)
	choice, home := v.apiField()
	fields = slices.Concat([]Field{choice}, fields, l.Fields)
	// Param returns "" for a value that is too long or malformed. Report such a value, because ignoring it would select more
	// than was asked for.
	for i, f := range fields {
		if f.Label != "" && v.Param(f.Name) == "" && strings.TrimSpace(v.Request.URL.Query().Get(f.Name)) != "" {
			fields[i].Wrong = f.Label + " must be a short text."
		}
	}
	return s, fields, home
}

// wrongOf returns the error message of the first invalid field, or an empty string if all fields are valid.
func wrongOf(fields []Field) (wrong string) {
	for _, f := range fields {
		wrong = cmp.Or(wrong, f.Wrong)
	}
	return wrong
}

// allAPIs is the value of the API filter that selects everything in the main console's list.
const allAPIs = "all"

var apis = []Choice{
	{allAPIs, "All"}, {identity.AEVION, "AEVION"}, {identity.Qash, "Qash"}, {identity.VaultsPay, "VaultsPay"},
	{book.Platform, "Ledger API"}, {identity.VirtuOZ, "VirtuOZ"}, {identity.MyPayVerse, "MyPayVerse"},
}

// apiField returns the filter field that offers each API whose transactions the reader may see in some console. The result home
// is the root path of the console that lists the selected API. If the reader can use an API's own console, that takes
// precedence over an accountant's view of its books in the main console.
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
		f.Wrong = "API must be one of the listed options."
	}
	return f, cmp.Or(homes[f.Value], v.console.root)
}

// Opens reports whether this console currently has a page with the given Page.Path, and the reader's roles allow opening it.
func (v *Visit) Opens(path string) bool {
	p := v.console.pageAt(path)
	return p != nil && v.console.shows(p) && v.Reads(p.Roles...)
}
