package console

import (
	"net/url"
	"slices"
	"strings"
)

// queueFilter is the filter that the reader has set on the page of pending queue items.
type queueFilter struct {
	Selection
	queues []openQueue // the readable queues that match the selected API and kind
	fields []Field
}

func readQueueFilter(v *Visit) queueFilter {
	queues := readableQueues(v.offices()...)
	var apis, kinds []string
	for _, q := range queues {
		apis = append(apis, q.api)
		kinds = append(kinds, q.kind())
	}
	api, kind := labelField(v, "api", "API", apis), labelField(v, "kind", "Kind", kinds)
	selection, fields := v.selection(nil)
	fields = slices.DeleteFunc(fields, func(f Field) bool { return f.Name == "status" })
	queues = slices.DeleteFunc(queues, func(q openQueue) bool {
		otherAPI := api.Value != "" && api.Value != valueOfLabel(q.api)
		otherKind := kind.Value != "" && kind.Value != valueOfLabel(q.kind())
		return otherAPI || otherKind
	})
	return queueFilter{selection, queues, append([]Field{api, kind}, fields...)}
}

func valueOfLabel(label string) string { return strings.ToLower(strings.ReplaceAll(label, " ", "-")) }

// labelField returns a filter field whose choices are "All" and each distinct label. It sorts and compacts labels in place.
func labelField(v *Visit, name, title string, labels []string) Field {
	f := Field{Name: name, Label: title, Value: v.Param(name), Choices: []Choice{{Label: "All"}}}
	slices.Sort(labels)
	for _, label := range slices.Compact(labels) {
		f.Choices = append(f.Choices, Choice{valueOfLabel(label), label})
	}
	if !slices.ContainsFunc(f.Choices, func(c Choice) bool { return c.Value == f.Value }) {
		f.Wrong = title + " must be one of the listed options."
	}
	return f
}

// narrows reports whether the reader has set any field of the filter.
func (f *queueFilter) narrows() bool {
	return slices.ContainsFunc(f.fields, func(field Field) bool { return field.Value != "" })
}

// fits reports whether a queue item matches the filter's currency and amount. An item without an amount matches only if the
// filter asks for neither.
func (f *queueFilter) fits(it *item) bool {
	if !f.Priced() {
		return true
	}
	value := it.value()
	return value != Value{} && f.Admits(value)
}

// These query parameters hold the cursors of the three lists on the queue's page: the items that are pending for the reader,
// for other people, and for the bank.
const yoursAfter, othersAfter, bankAfter = "after", "others", "bank"

// queueQuery returns the query parameters that hold the reader's filter and cursors. The page of a queue item carries them
// along, so that a decision leads back to the list that the reader came from.
func queueQuery(v *Visit) url.Values {
	kept, query := url.Values{}, v.Request.URL.Query()
	for _, name := range []string{"api", "kind", "currency", "min", "max", "from", "to", yoursAfter, othersAfter, bankAfter} {
		if query.Get(name) != "" {
			kept.Set(name, query.Get(name))
		}
	}
	return kept
}
