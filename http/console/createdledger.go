package console

import (
	"cmp"
	"encoding/json"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
)

// OfCreatedLedger reports whether an entry was written by the ledger API. Such an entry records a transaction or, if it has no
// legs, the opening of an account.
func OfCreatedLedger(f *ledger.Fact) bool { return f.Module == book.Platform }

// BookTexts are the description and the metadata that a client of the ledger API has attached to an account or a transaction.
type BookTexts struct {
	Description string            `json:"description"`
	Metadata    map[string]string `json:"metadata"`
}

// BookTexts decrypts the texts of an account or a transaction.
// They are empty where none were given, and once they are erased.
func (v *Visit) BookTexts(sealed string) (t BookTexts) {
	if json.Unmarshal([]byte(v.People.Text(sealed)), &t) != nil {
		return BookTexts{}
	}
	return t
}

// bookStory returns a one-line summary of an entry of the ledger API: the ledger, and what the entry is for, as in "shop: Order
// 17".
func (v *Visit) bookStory(f *ledger.Fact) string {
	story := f.PrivateText("name")
	if len(f.Legs) > 1 {
		t := book.Heading(v.View, f)
		accounts := v.AccountName(f.Legs[0].Account) + ", " + v.AccountName(f.Legs[1].Account)
		if len(f.Legs) > 2 {
			accounts += " and " + Number(len(f.Legs)-2) + " more"
		}
		story = cmp.Or(Shortened(v.BookTexts(t.Texts).Description), t.Reference, accounts)
	}
	return EntryTenant(v.View, f) + ": " + story
}

// Shortened truncates a description to the length that a table row shows.
func Shortened(text string) string {
	const most = 120
	if letters := []rune(text); len(letters) > most {
		return string(letters[:most]) + "…"
	}
	return text
}

// bookAmounts renders the total that a transaction has credited, with one line for each currency.
func (v *Visit) bookAmounts(f *ledger.Fact) (lines HTML) {
	for _, credit := range credits(f) {
		a, _ := ledger.Get(v.View, credit.Account)
		lines += Text("<div>%v</div>", AmountOn(v.View, &a, credit.Net))
	}
	return lines
}
