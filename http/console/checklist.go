package console

import (
	"crypto/rand"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// Checklist is a table whose rows offer one request each. The button of its Ask sends the requests of all rows that are ticked
// or filled in, and the button of a row sends only that row's request.
type Checklist struct {
	Ask   Ask  // Tick and Input add its Items
	Hint  HTML // stands beside the Ask's button
	Table Table

	options []namedOptions
}

type namedOptions struct {
	ID     string
	Values []string
}

func (Checklist) name() string { return "checklist" }

// These are the parameters of a checklist's form. Each holds or ends with the number of an item.
const (
	tickedParameter = "ticked"
	onlyParameter   = "only"
	typedParameter  = "typed."
)

// Tick adds an item, and returns its box with a label.
func (c *Checklist) Tick(item Item, label HTML, isTicked bool) HTML {
	var checked HTML
	if isTicked {
		checked = " checked"
	}
	c.Ask.Items = append(c.Ask.Items, item)
	return Text(`<label class="pick"><input type="checkbox" name="%v" value="%v"%v><span>%v</span></label>`, tickedParameter, len(c.Ask.Items)-1, checked, label)
}

// Input adds an item whose request lacks one member, and returns the input for that member. The field gives the member's
// name, the label that a screen reader says, a placeholder as its Hint, and the options.
func (c *Checklist) Input(item Item, f Field) HTML {
	item.Typed = f.Name
	c.Ask.Items = append(c.Ask.Items, item)
	at := slices.IndexFunc(c.options, func(o namedOptions) bool { return slices.Equal(o.Values, f.Options) })
	if at < 0 {
		at = len(c.options)
		c.options = append(c.options, namedOptions{"options-" + strconv.Itoa(at), f.Options})
	}
	const input = `<input name="%v%v" aria-label="%v" placeholder="%v" list="%v" autocomplete="off" data-in-row>`
	return Text(input, typedParameter, len(c.Ask.Items)-1, f.Label, f.Hint, c.options[at].ID)
}

// Button returns the button that sends only the item which was added last. A screen reader says the subject behind its words.
func (c *Checklist) Button(words, subject string) HTML {
	return Text(`<button class="button" name="%v" value="%v" aria-label="%v: %v">%v</button>`, onlyParameter, len(c.Ask.Items)-1, words, subject, words)
}

// Options lets the template list what the inputs offer.
func (c Checklist) Options() []namedOptions { return c.options }

// ChecklistAct signs the items of a checklist for its form.
func (s scope) ChecklistAct(c Checklist) question {
	return s.v.question(act{Ask: c.Ask, Key: rand.Text(), Back: s.v.Request.URL.RequestURI(), IsChecklist: true})
}

// choose keeps the items that a checklist's form has chosen, and completes their requests. The act can then be shown
// again as a plain question, for example to ask for a second factor.
func (a *act) choose(form url.Values) {
	var chosen []Item
	for i, item := range a.Items {
		number := strconv.Itoa(i)
		typed := strings.TrimSpace(form.Get(typedParameter + number))
		isChosen := slices.Contains(form[tickedParameter], number) || item.Typed != "" && typed != ""
		if form.Has(onlyParameter) {
			isChosen = form.Get(onlyParameter) == number
		}
		if !isChosen {
			continue
		}
		if item.Typed != "" {
			item.Request.Body = maps.Clone(item.Request.Body)
			item.Request.Body[item.Typed] = typed
		}
		item.Row = "row-" + number
		chosen = append(chosen, item)
	}
	a.Items = chosen
	a.IsChosen = true
}
