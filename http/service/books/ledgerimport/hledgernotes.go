package ledgerimport

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"coffer/fsm/ledger/book"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
)

// notes are what hledger says of a transaction beside its money: values by the name of their pair.
type notes struct {
	columns, tags map[string][]string
}

// tag is hledger's: a word before a colon, and its value up to a comma or the end of the line.
var tag = regexp.MustCompile(`([^\s:,]+):([^,\n]*)`)

// note keeps the comments, tags and marks of a row.
func (h *hledgerFile) note(id string, in statement.SheetRow) {
	comment, ofPosting := in.Cell("comment"), in.Cell("postingcomment")
	cells := [...][2]string{
		{"code", in.Cell("code")}, {"comment", comment}, {"date2", in.Cell("date2")}, {"status", in.Cell("status")},
		{"postingComments", postingNote(in.Cell("account"), in.Cell("postingstatus"), ofPosting)},
	}
	for _, cell := range cells {
		if cell[1] != "" {
			addValue(h.notesOf(id).columns, cell[0], cell[1])
		}
	}
	for _, found := range tag.FindAllStringSubmatch(comment+"\n"+ofPosting, -1) {
		addValue(h.notesOf(id).tags, found[1], strings.TrimSpace(found[2]))
	}
	if ownDate.MatchString(ofPosting) {
		h.dated.add(in.Line())
	}
}

// ownDate matches both ways in which a comment gives a posting its own date.
var ownDate = regexp.MustCompile(`(^|[\s,])date:|\[\d[\d./-]+(=[\d./-]+)?\]`)

func postingNote(account, status, comment string) string {
	text := strings.TrimSpace(status + " " + comment)
	if text == "" {
		return ""
	}
	return account + ": " + text
}

func (h *hledgerFile) notesOf(id string) *notes {
	if h.notes[id] == nil {
		h.notes[id] = &notes{columns: map[string][]string{}, tags: map[string][]string{}}
	}
	return h.notes[id]
}

// addValue keeps the values of a name sorted and without repetitions, so the order of the rows does not matter.
func addValue(values map[string][]string, name, value string) {
	value = strings.ReplaceAll(strings.ToValidUTF8(value, "\uFFFD"), "\x00", "")
	at, found := slices.BinarySearch(values[name], value)
	if !found {
		values[strings.Clone(name)] = slices.Insert(values[name], at, strings.Clone(value))
	}
}

// metadataOf returns the pairs of a transaction. The columns come first, since the comments have the tags too.
func (h *hledgerFile) metadataOf(id string, line int) map[string]string {
	n := h.notes[id]
	if n == nil {
		return nil
	}
	pairs := map[string]string{}
	whole := true
	for _, name := range slices.Sorted(maps.Keys(n.columns)) {
		whole = addPair(pairs, name, strings.Join(n.columns[name], "\n")) && whole
	}
	for _, name := range slices.Sorted(maps.Keys(n.tags)) {
		_, isColumn := pairs[name]
		if !isColumn && utf8.RuneCountInString(name) <= books.MaxPairName && !strings.ContainsRune(name, 0) {
			whole = addPair(pairs, name, strings.Join(n.tags[name], ", ")) && whole
		}
	}
	if !whole {
		h.overfull.add(line)
	}
	return pairs
}

// addPair continues a long value under NAME.2, NAME.3 and so on. It is false if not all of it fits.
func addPair(pairs map[string]string, name, value string) bool {
	left := []rune(value)
	for part, key := 1, name; ; {
		size := min(len(left), books.MaxPairValue)
		if len(pairs) == book.MaxPairs || !books.FitsPair(key, "") {
			return false
		}
		pairs[key] = string(left[:size])
		left = left[size:]
		if len(left) == 0 {
			return true
		}
		part++
		key = name + "." + strconv.Itoa(part)
	}
}
