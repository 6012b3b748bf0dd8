package screening

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
)

// whyWords says in plain words what the matcher's reasons mean.
var whyWords = map[string]string{
	"exact":        "the names are the same",
	"identifier":   "an identifier, such as a document number, BIC or crypto address, is the same",
	"alias":        "the name matches an alias, and not the main listed name",
	"weak_alias":   "the name matches an alias that the list marks as weak",
	"order":        "the words are in a different order",
	"spelling":     "a word is transliterated differently",
	"consonants":   "a word differs, but has the same consonants as a word of the listed name",
	"typo":         "a word differs by what may be a typo",
	"initial":      "an initial stands for a word",
	"missing_word": "the screened name lacks a word of the listed name",
	"extra_word":   "the screened name has an extra word",
	"joined":       "words are joined or split",
	"cut":          "the screened name seems to be cut off",
	"address":      "an address seems to follow the name",
	"joint":        "the name matches one of several joint account holders",
	"in_text":      "the name appears within a longer text",
	"same_birth":   "the dates of birth agree",
	"other_birth":  "the dates of birth differ",
	"other_type":   "only one of the screened party and the listed party is a natural person",
}

// fieldWords say what a checked name is to its subject.
var fieldWords = map[string]string{
	"name": "Name on record", "identity": "Name in the identity check", "document": "Identity document", "payee": "Payee", "payer": "Payer",
	"bank": "Payee’s bank", "provider": "Counterparty’s provider", "identifier": "Account, BIC or document", "address": "Crypto address", "text": "Text of the payment",
}

var identifierWords = map[string]string{list.Address: "Crypto address", list.BIC: "BIC", list.Document: "Number"}

// why is one sentence. A reason without words of its own appears as its code.
func why(f *screener.Finding) string {
	if len(f.Why) == 0 {
		return ""
	}
	reasons := make([]string, len(f.Why))
	for i, code := range f.Why {
		reasons[i] = cmp.Or(whyWords[code], strings.ReplaceAll(code, "_", " "))
	}
	sentence := strings.Join(reasons, "; ")
	return strings.ToUpper(sentence[:1]) + sentence[1:] + "."
}

// lines isolates each text, so that none from right to left changes the order of its neighbours.
func lines(texts ...string) (all console.HTML) {
	for _, text := range texts {
		if text != "" {
			all += console.Text("<div><bdi>%v</bdi></div>", text)
		}
	}
	return all
}

func identifierLines(identifiers []list.Identifier) (all console.HTML) {
	for _, id := range identifiers {
		if id.Text != "" {
			all += console.Text("<div>%v %v</div>", console.Quiet(identifierWords[id.Kind]), console.Mono(id.Text))
		}
	}
	return all
}

func typeWords(t list.Type) console.HTML {
	if t == list.Any {
		return ""
	}
	return console.Plain(console.Words(t))
}

func fieldOf(f *screener.Finding) string {
	return cmp.Or(fieldWords[f.Checked.Field], console.Words(f.Checked.Field))
}

// side is one of two columns of equal width.
func side(head string) console.Column {
	return console.Column{Head: head, Class: "free side-by-side", Labeled: true}
}

// hitSection puts all that is known of both sides of a hit next to each other.
func hitSection(f *screener.Finding) console.Section {
	table := console.Table{Columns: []console.Column{{Head: "Compared", Class: "state quiet"}, side("Screened"), side("On the list")}}
	add := func(label string, ours, listed console.HTML) {
		if ours != "" || listed != "" {
			table.Add(label, cmp.Or(ours, console.Quiet("Not known")), cmp.Or(listed, console.Quiet("Not stated")))
		}
	}
	table.Add("Name", console.Text("<b><bdi>%v</bdi></b><small>%v</small>", f.Checked.Name, fieldOf(f)), console.Text("<b><bdi>%v</bdi></b>", f.Name))
	if others := slices.DeleteFunc(slices.Clone(f.Listed.Names), func(name string) bool { return name == f.Name }); len(others) > 0 {
		table.Add("Other\u00a0names", "", lines(others...))
	}
	add("Type", typeWords(f.Checked.Type), typeWords(f.Listed.Type))
	add("Born", lines(f.Checked.Birth), lines(f.Listed.Births...))
	add("Identifiers", identifierLines(f.Checked.Identifiers), identifierLines(f.Listed.Identifiers))
	verdict := console.Text("<b>Score %v of 100.</b> %v", f.Score, why(f))
	if f.Effect != screening.Stop {
		verdict += " Hits on this list open a case for review, but do not hold payments."
	}
	return console.Section{
		Title: "Hit on the list " + f.List, Note: console.Text("Entry %v, version %v", f.Entry, f.Version),
		Blocks: []console.Block{console.Paragraph(verdict), table},
	}
}

// bestFirst sorts the hits of a case by their scores.
func bestFirst(hits []screener.Finding) []screener.Finding {
	return slices.SortedStableFunc(slices.Values(hits), func(a, b screener.Finding) int { return b.Score - a.Score })
}

// hitsOnCard is how many hits a card of the queue shows.
const hitsOnCard = 5

// hitSummary has a row for each of the best hits, and says if the case has more.
func hitSummary(hits []screener.Finding) []console.Block {
	if len(hits) == 0 {
		return nil
	}
	table := console.Table{Columns: []console.Column{side("Screened"), side("On the list"), console.Numeric("Score")}}
	for _, f := range bestFirst(hits)[:min(len(hits), hitsOnCard)] {
		ours := console.Text("<b><bdi>%v</bdi></b>%v<small>%v%v</small>", f.Checked.Name, identifierLines(f.Checked.Identifiers), fieldOf(&f), born(f.Checked.Birth))
		listed := console.Text("<b><bdi>%v</bdi></b><small>List %v%v</small><small>%v</small>", f.Name, f.List, born(f.Listed.Births...), why(&f))
		table.Add(ours, listed, f.Score)
	}
	if len(hits) <= hitsOnCard {
		return []console.Block{table}
	}
	return []console.Block{table, console.Paragraph(console.Look("Open the case to see " + console.Count(len(hits)-hitsOnCard, "more hit.", "more hits.")))}
}

func born(births ...string) string {
	all := strings.Join(births, " or ")
	if all == "" {
		return ""
	}
	return ", born " + all
}
