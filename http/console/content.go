package console

import (
	"slices"
	"time"

	"coffer/store"
)

// Content is what a page says. Strings are escaped when they are shown.
type Content struct {
	Headline string // answers the question of the page
	Lead     HTML
	Acts     []Ask // beside the headline
	Blocks   []Block
	Aside    Facts
	// Live is how often the script asks for the page again; never when zero.
	Live time.Duration
	// Door shows the page without a menu, as a narrow column.
	Door bool
	// Redirect is a path that answers the question better, such as an exact hit.
	Redirect string
}

// Block is one component of a page. Its markup is the template of its name.
type Block interface{ name() string }

// Section is blocks under a heading.
type Section struct {
	ID     string // for links to it; may be empty
	Title  string
	Note   HTML // beside the title
	Blocks []Block
}

// Titled is a section with nothing but a title and blocks.
func Titled(title string, blocks ...Block) Section { return Section{Title: title, Blocks: blocks} }

// Paragraph is running text.
type Paragraph HTML

// Markup is shown as it is.
type Markup HTML

// Fact is a label with its value. One without a value is left out.
type Fact struct {
	Label string
	Value HTML
}

// F makes a Fact of any value.
func F(label string, value any) Fact { return Fact{label, Plain(value)} }

// Facts are listed below each other.
type Facts []Fact

// Figures are the key facts of a page, side by side.
type Figures []Fact

// Table has rows in one order.
type Table struct {
	Columns []Column
	Rows    [][]HTML
	Empty   string // what it says without rows
	Older   string // address of the rows behind these
	Next    string // likewise, where the newest rows do not come first
	Asks    []Ask  // of its rows, see Offer
}

// Add appends a row with a value for each column.
func (t *Table) Add(cells ...any) {
	row := make([]HTML, len(cells))
	for i, cell := range cells {
		row[i] = Plain(cell)
	}
	t.Rows = append(t.Rows, row)
}

// Offer puts acts at the end of the latest row. Their questions open below the table.
func (t *Table) Offer(asks ...Ask) {
	if len(asks) == 0 {
		return
	}
	var links HTML
	for _, ask := range asks {
		links += Text(`<a class="plain" href="#%v">%v</a> `, ask.id(), ask.Open)
	}
	t.Asks = append(t.Asks, asks...)
	t.Rows[len(t.Rows)-1] = append(t.Rows[len(t.Rows)-1], links)
}

// Complete is the table with a column for acts, if a row offers any.
func (t Table) Complete() Table {
	if len(t.Asks) == 0 {
		return t
	}
	t.Columns = append(slices.Clip(t.Columns), Column{Head: "Action", Class: "state num"})
	for i, row := range t.Rows {
		t.Rows[i] = append(row, make([]HTML, len(t.Columns)-len(row))...)
	}
	return t
}

// Wide is a table with many amounts. Where they do not fit, it scrolls and the page does not.
type Wide struct{ Table Table }

func (Wide) name() string { return "wide" }

// Column is the head of a column, and how its cells are set.
type Column struct {
	Head    string
	Class   string
	Labeled bool // a narrow screen repeats the head in each row
}

// Main is the column whose words open the row.
func Main(head string) Column { return Column{Head: head, Class: "what free"} }

// Free is a column of text.
func Free(head string) Column { return Column{Head: head, Class: "free", Labeled: true} }

// State is a column of what is only worth knowing, such as times and states.
func State(head string) Column { return Column{Head: head, Class: "state quiet"} }

// Numeric is a column of numbers or further amounts.
func Numeric(head string) Column { return Column{Head: head, Class: "num", Labeled: true} }

// Amounts is the column of the main amount.
func Amounts(head string) Column { return Column{Head: head, Class: "num amount"} }

// Tone is how much attention a notice asks for; none when empty.
type Tone string

// The tones of notices.
const (
	LookAt Tone = "look-at"
	Failed Tone = "failed"
)

// Notice is something that the reader has to know.
type Notice struct {
	Tone  Tone
	Title string
	Text  HTML
}

// Code is text to be copied.
type Code struct {
	Label string // what it is, such as "Request"
	Copy  string // words of its button; "Copy" when empty
	Text  string
}

// Progress says how far work has come that takes a while.
type Progress struct {
	Text        string
	Done, Total uint64
}

// Card is one decision with all facts for it.
type Card struct {
	ID      string
	API     string // that it belongs to; the queue sets it
	Title   HTML
	Asked   HTML // who has asked, when, and how many approvals it takes
	Sum     HTML
	Facts   Facts
	Unusual []HTML  // to be looked at first
	Checked []HTML  // shown when nothing is unusual
	Blocks  []Block // below the facts, as wide as the card
	Acts    []Ask
	OwnActs []Ask // the queue offers these also to a reader who may not decide
	Note    HTML  // what happens without a decision

	Timeline  Timeline // of a payout
	Suggested store.ID // the payee with whom the forms for a bank's credit are filled in
}

// Acts is a row of buttons, each with its question.
type Acts []Ask

// Form is fields that are always shown. It goes to Page.Do, or with Get to Page.Show.
type Form struct {
	ID     string // for inputs that stand elsewhere on the page; may be empty
	Path   string
	Get    bool
	Fields []Field
	Button string
	// Preview makes it an editor of long texts, with a second button that sends "preview" too.
	Preview bool
	// IsJournal sets the fields in rows of three: an account, a debit and a credit.
	IsJournal bool
}

// Field is one input. In an Ask it becomes a member of the request, unless it stays empty.
type Field struct {
	Name     string // "a.b" is the member b of the object a
	Label    string
	Hint     string   `json:",omitzero"`
	Value    string   `json:",omitzero"`
	Type     string   `json:",omitzero"` // of HTML, or "textarea"; text when empty
	Complete string   `json:",omitzero"` // autocomplete of HTML; off when empty
	Choices  []Choice `json:",omitzero"`
	Currency string   `json:",omitzero"` // it is typed as a decimal and sent in minor units
	Flag     bool     `json:",omitzero"` // it is sent as whether its value is "true"
	List     bool     `json:",omitzero"` // it is sent as the list of its words
	Suffix   string   `json:",omitzero"` // is sent behind the text, such as the time of a date
	Optional bool     `json:",omitzero"`
	Multiple bool     `json:",omitzero"` // it takes several files
	Wrong    string   `json:"-"`         // why the value was refused

	Options []string `json:"-"`         // are offered while it is typed
	Ticks   []Tick   `json:",omitzero"` // it is sent as the list of those that are ticked
	InRow   bool     `json:",omitzero"` // it takes half the width, beside the next such field
	// Fold hides a field that few need behind these words, together with the following fields that have the same Fold.
	Fold string `json:",omitzero"`
	// After is the code of a refusal. The form of an Ask shows the field only once it has been refused with that code.
	After string `json:",omitzero"`

	CurrencyIn string `json:",omitzero"` // names the field in which the Currency of this one is chosen
	Decimal    bool   `json:",omitzero"` // an amount is sent as a text such as "12.50", not in minor units
}

// Tick is one box of a field.
type Tick struct {
	Value         string
	Label, Amount HTML
	Units         int64 // of the amount, which the script adds up
	On            bool
	IsSure        bool `json:"-"` // one click may choose it
}

// Tabs lead to the other pages about the same subject.
type Tabs []Tab

// Tab is one of Tabs.
type Tab struct {
	Title, Path string
	IsCurrent   bool
}

func (Tabs) name() string { return "tabs" }

// Fold is blocks that few need, behind a summary that opens them.
type Fold struct {
	Summary string
	IsOpen  bool
	Blocks  []Block
}

func (Fold) name() string { return "fold" }

// fieldGroup is fields that follow each other in a form, and have the same Fold.
type fieldGroup struct {
	Fold   string
	IsOpen bool // one of them is filled in or refused
	Fields []Field
}

// Groups arranges the fields of a form for its template. It leaves out those that wait for a refusal.
func (scope) Groups(fields []Field) (groups []fieldGroup) {
	for _, f := range fields {
		if f.After != "" {
			continue
		}
		if len(groups) == 0 || groups[len(groups)-1].Fold != f.Fold {
			groups = append(groups, fieldGroup{Fold: f.Fold})
		}
		last := &groups[len(groups)-1]
		isChosen := f.Value != "" && (len(f.Choices) == 0 || f.Value != f.Choices[0].Value)
		last.IsOpen = last.IsOpen || isChosen || f.Wrong != ""
		last.Fields = append(last.Fields, f)
	}
	return groups
}

// Sides are two columns of blocks. A narrow screen has one below the other.
type Sides struct{ Left, Right []Block }

func (Sides) name() string { return "sides" }

// AllActs are the card's buttons.
func (c Card) AllActs() []Ask { return slices.Concat(c.Acts, c.OwnActs) }

// Choice is one value that a field may have.
type Choice struct{ Value, Label string }

func (Section) name() string   { return "section" }
func (Paragraph) name() string { return "paragraph" }
func (Markup) name() string    { return "markup" }
func (Facts) name() string     { return "facts" }
func (Figures) name() string   { return "figures" }
func (Table) name() string     { return "table" }
func (Notice) name() string    { return "notice" }
func (Code) name() string      { return "code" }
func (Progress) name() string  { return "progress" }
func (Card) name() string      { return "card" }
func (Acts) name() string      { return "acts" }
func (Form) name() string      { return "form" }

// HTML is the text for templates.
func (p Paragraph) HTML() HTML { return HTML(p) }

// HTML is the markup for templates.
func (m Markup) HTML() HTML { return HTML(m) }
