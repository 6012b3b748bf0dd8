package ledgerimport

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/http/service/books"
	"coffer/http/service/latin"
)

// Renaming is an account that has another name in the ledger than in the file.
type Renaming struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// placeOriginal finds an account by its name in the file and its currency, or adds it.
func (r *reader) placeOriginal(line, number int, name, currency string) int {
	key := name + "\x00" + currency
	at, seen := r.named[key]
	if !seen {
		a := Account{Name: key, Original: strings.Clone(name), Currency: currency, line: line}
		a.Type, a.Guessed = r.Options.typeOf(name)
		at = r.place(a)
		r.hledger.firstUse[at] = number
	}
	r.hledger.firstUse[at] = min(r.hledger.firstUse[at], number)
	return at
}

// firstSegments are the words from which hledger itself takes the type of an account.
var firstSegments = map[string]string{
	"asset": "asset", "assets": "asset", "liability": "liability", "liabilities": "liability", "debt": "liability", "debts": "liability", "equity": "equity",
	"income": "revenue", "incomes": "revenue", "revenue": "revenue", "revenues": "revenue", "expense": "expense", "expenses": "expense",
}

// typeOf returns the type that the options give an account or its nearest parent, and otherwise guesses it.
func (o Options) typeOf(name string) (kind string, guessed bool) {
	for {
		if kind, given := o.Types[name]; given {
			return kind, false
		}
		colon := strings.LastIndexByte(name, ':')
		if colon < 0 {
			return firstSegments[strings.ToLower(name)], true
		}
		name = name[:colon]
	}
}

// nameAccounts gives each account its name in the ledger. There an account has one currency, so each
// further commodity gets a subaccount. The earliest keeps the name, which a longer journal does not change.
func (r *reader) nameAccounts() {
	order := make([]int, len(r.Accounts))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(x, y int) int {
		a, b := &r.Accounts[x], &r.Accounts[y]
		return cmp.Or(cmp.Compare(a.Original, b.Original), cmp.Compare(r.hledger.firstUse[x], r.hledger.firstUse[y]), cmp.Compare(a.Currency, b.Currency))
	})
	clear(r.named)
	for i, at := range order {
		a := &r.Accounts[at]
		a.Name = validName(a.Original)
		if i > 0 && r.Accounts[order[i-1]].Original == a.Original {
			a.Name += ":" + a.Currency
		}
		other, taken := r.named[a.Name]
		r.named[a.Name] = at
		switch {
		case !book.IsName(a.Name) || !books.FitsPair("name", a.Original):
			r.refuse(a.line, "the account %.60q would have a name of more than 200 characters: shorten it with hledger's --alias", a.Original)
		case taken:
			r.refuse(a.line, "the accounts %q and %q would both be named %s: rename one, as with hledger's --alias", r.Accounts[other].Original, a.Original, a.Name)
		case a.Name != a.Original:
			r.Renamed = append(r.Renamed, Renaming{From: a.Original, To: a.Name})
		}
	}
	for i := range r.Accounts {
		if a := &r.Accounts[i]; a.Name == a.Original {
			a.Original = ""
			a.KeepsName = true
		}
	}
}

var unfit = regexp.MustCompile(`[^\w.-]+`)

// validName spells each segment in Latin letters, with a dash for all else that a name cannot have.
func validName(original string) string {
	segments := strings.Split(original, ":")
	for i, written := range segments {
		spelt := written
		if unfit.MatchString(written) {
			spelt = strings.Trim(unfit.ReplaceAllString(latin.Spell(written), "-"), "-")
		}
		if i == 0 {
			spelt = strings.TrimLeft(spelt, "_.-")
		}
		segments[i] = cmp.Or(spelt, fmt.Sprintf("x%x", written))
	}
	return strings.Join(segments, ":")
}
