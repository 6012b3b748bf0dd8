package console

import (
	"cmp"
	"fmt"
	"html/template"
	"math/big"
	"strings"
	"time"
	"unicode/utf8"

	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/store"
)

// HTML is markup that is safe to show. Write it as a constant or make it with Text; never
// convert a variable.
type HTML = template.HTML

// literal is a text of the program: other packages can pass only constants.
type literal string

// Text puts values into markup, each in place of a %v. All but HTML are escaped.
func Text(format literal, values ...any) HTML {
	escaped := make([]any, len(values))
	for i, value := range values {
		if _, safe := value.(HTML); !safe {
			value = template.HTMLEscapeString(fmt.Sprint(value))
		}
		escaped[i] = value
	}
	return HTML(fmt.Sprintf(string(format), escaped...))
}

// Plain is a value as text.
func Plain(value any) HTML { return Text("%v", value) }

// Link leads to a path of this server.
func Link(path string, words any) HTML { return Text(`<a href="%v">%v</a>`, path, words) }

// Quiet is what is only worth knowing.
func Quiet(words any) HTML { return Text(`<span class="quiet">%v</span>`, words) }

// Look is what needs a person.
func Look(words any) HTML { return Text(`<span class="look">%v</span>`, words) }

// Fail is what has failed.
func Fail(words any) HTML { return Text(`<span class="fail">%v</span>`, words) }

// Typed is a long text that somebody has written, with its lines. An empty one is nothing.
func Typed(text string) HTML {
	if text == "" {
		return ""
	}
	return Text(`<span class="typed">%v</span>`, text)
}

// Hash shows the beginning of a hash; find and copy get all of it.
func Hash(value any) HTML { return Text(`<code class="hash">%v</code>`, value) }

// Mono shows a hash, an id or a command in full.
func Mono(value any) HTML { return Text(`<code class="hash full">%v</code>`, value) }

// Words turns a code such as "kyc_required" into "Kyc required".
func Words[T ~string](code T) string {
	text := strings.ToLower(separators.Replace(string(code)))
	_, first := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:first]) + text[first:]
}

var separators = strings.NewReplacer("_", " ", "-", " ", ".", " ")

type integer interface{ ~int | ~int64 | ~uint64 }

// Number writes an integer in groups of three digits.
func Number[N integer](n N) string { return Decimal(fmt.Sprintf("%d", n), 0) }

// Count is a number with its noun, such as "1 entry" or "2 entries".
func Count[N integer](n N, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return Number(n) + " " + many
}

// Units are whole minor units of a currency.
type Units interface{ ~int64 | *big.Int }

// Sum is an amount within a sentence, exact at any size: "1,201.20 KZT".
func Sum[U Units](units U, currency string) string {
	return major(units, currency) + "\u00a0" + currency
}

// Amount is an amount in a column or as a key figure.
func Amount[U Units](units U, currency string) HTML {
	return AmountWith(units, currency, money.Decimals(currency))
}

// AmountWith is Amount for a currency whose decimals the caller knows. Units are an integer or a *big.Int.
func AmountWith(units any, currency string, decimals int) HTML {
	return Text("%v <i>%v</i>", Decimal(fmt.Sprintf("%d", units), decimals), currency)
}

// Change is an amount in a column of changes, which has its sign.
func Change[U ~int64](units U, currency string) HTML {
	if units > 0 {
		return "+" + Amount(units, currency)
	}
	return Amount(units, currency)
}

func major(units any, currency string) string {
	return Decimal(fmt.Sprintf("%d", units), money.Decimals(currency))
}

// Decimal sets point, commas and a real minus sign into the digits of an integer.
func Decimal(digits string, decimals int) string {
	digits, negative := strings.CutPrefix(digits, "-")
	digits = strings.Repeat("0", max(0, decimals+1-len(digits))) + digits
	point := len(digits) - decimals
	if decimals > 0 {
		digits = digits[:point] + "." + digits[point:]
	}
	digits = money.Grouped(digits)
	if negative {
		return "−" + digits
	}
	return digits
}

// When is a time within a sentence: "today at 14:02", "on 14 December, 18:21".
func (v *Visit) When(t store.Time) HTML {
	at, now := t.Std().In(v.zone), v.Call.Time().In(v.zone)
	switch {
	case at.Year() != now.Year():
		return v.TimeAs(t, "on 2 January 2006, 15:04")
	case at.YearDay() != now.YearDay():
		return v.TimeAs(t, "on 2 January, 15:04")
	}
	return v.TimeAs(t, "today at 15:04")
}

// Time is a time in a column: "14 Dec, 18:21".
func (v *Visit) Time(t store.Time) HTML {
	if t.Std().In(v.zone).Year() != v.Call.Time().In(v.zone).Year() {
		return v.TimeAs(t, "2 Jan 2006, 15:04")
	}
	return v.TimeAs(t, "2 Jan, 15:04")
}

// Day is a date: "3 March 2026".
func (v *Visit) Day(t store.Time) HTML { return v.TimeAs(t, "2 January 2006") }

// TimeAs is a time in the reader's zone, in a layout of package time. Zero is nothing.
func (v *Visit) TimeAs(t store.Time, layout string) HTML {
	if t == 0 {
		return ""
	}
	at := t.Std().In(v.zone)
	return Text(`<time datetime="%v">%v</time>`, at.Format(time.RFC3339), at.Format(layout))
}

// Now is this node's clock when the request came.
func (v *Visit) Now() store.Time { return store.TimeOf(v.Call.Time()) }

// Name is what a user is called: the name, else the address, else the id. An accountant gets the id.
func (v *Visit) Name(tenant string, user store.ID) string {
	if v.OnlyBooks(tenant) {
		return string(user)
	}
	return v.colleague(tenant, user)
}

// colleague is Name for a member of staff, whose name accountants may know too.
func (v *Visit) colleague(tenant string, user store.ID) string {
	u, _ := identity.Get(v.View, tenant, user)
	if name := v.People.Text(u.Name); name != "" {
		return name
	}
	p := v.ProfileOf(&u)
	return cmp.Or(p.Name, p.Email, string(user))
}

// Colleague is the name of a member of this console's staff.
func (v *Visit) Colleague(user store.ID) string { return v.colleague(v.console.tenant, user) }

// Person is the name of a user, which leads to their page if the reader may open it.
func (v *Visit) Person(tenant string, user store.ID) HTML {
	if _, known := identity.Get(v.View, tenant, user); !known || !v.Sees(tenant) || !v.console.main() {
		return Plain(v.Name(tenant, user))
	}
	return Link(Path("customers", user), v.Name(tenant, user))
}
