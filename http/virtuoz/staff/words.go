package staff

import (
	"cmp"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/http/console"
	"coffer/store"
)

func nameOf(v *console.Visit, user store.ID) string { return v.Name(identity.VirtuOZ, user) }

// person leads to the page of a user. Nobody is nothing.
func person(v *console.Visit, user store.ID) console.HTML {
	if user == "" {
		return ""
	}
	return console.Link(path("users", user), nameOf(v, user))
}

// linkTo leads to an object of a list by its id. No id is nothing.
func linkTo(list string, id store.ID) console.HTML {
	if id == "" {
		return ""
	}
	return console.Link(path(list, id), console.Mono(id))
}

// state is a status, in amber where somebody has to act.
func state[S ~string](status S) console.HTML {
	switch status {
	case "pending", "disputed", "suspended", "mismatched":
		return console.Look(console.Words(status))
	}
	return console.Plain(console.Words(status))
}

// choices are codes with their words; the empty one is "All".
func choices[S ~string](codes ...S) (all []console.Choice) {
	for _, code := range codes {
		all = append(all, console.Choice{Value: string(code), Label: cmp.Or(console.Words(code), "All")})
	}
	return all
}

// currencies are those of chains, or those of banks.
func currencies(crypto bool) (all []console.Choice) {
	for _, a := range asset.All {
		if a.Crypto() == crypto {
			all = append(all, console.Choice{Value: a.Code, Label: a.Code})
		}
	}
	return all
}

// note is the field for the grounds of a decision.
func note(readers string) console.Field {
	return console.Field{Name: "note", Label: "Note", Hint: readers}
}

// day is an optional field for a date that the API takes as a time.
func day(name, label, hint string) console.Field {
	return console.Field{Name: name, Label: label, Hint: hint, Type: "date", Suffix: "T00:00:00Z", Optional: true}
}

// counted is the headline of a list, as far as one page can count.
func counted(v *console.Visit, rows int, more, one, many string) string {
	headline := console.Count(rows, one, many)
	if user := param(v, "user"); user != "" {
		headline += " of " + nameOf(v, user)
	}
	if more != "" || v.Param("after") != "" || v.Param("cursor") != "" {
		headline += " on this page"
	}
	return headline
}

// filter is the form of a list that stays with its user.
func filter(v *console.Visit, status console.Field) console.Form {
	return v.Filter(status, console.Field{Name: "user", Type: "hidden", Value: v.Param("user")})
}

// newer leads on in a list that has the oldest first.
func newer(address string) console.Block {
	if address == "" {
		return console.Markup("")
	}
	return console.Paragraph(console.Link(address, "Newer"))
}

// agreed says who has sent a decision.
func agreed(v *console.Visit, by []approval.Agreement) (lines console.HTML) {
	for _, a := range by {
		lines += console.Text("<div>%v, %v</div>", person(v, a.User), v.When(a.At))
	}
	return lines
}

// awaitsOthers tells that the reader has agreed, and that is not enough yet.
func awaitsOthers(v *console.Visit, c approval.Count) bool {
	return c.Waits() && slices.ContainsFunc(c.By, func(a approval.Agreement) bool { return v.Is(a.User) })
}

// given is an optional member of the API, or zero.
func given[T any](optional *T) T { return *cmp.Or(optional, new(T)) }
