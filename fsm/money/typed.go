package money

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

var (
	// ambiguous is a thousand in one country and one in another.
	ambiguous = regexp.MustCompile(`^(0*[1-9]\d{0,2})[.,](\d{3})$`)
	// amountForms capture the whole units and the decimals. The mark between thousands is the
	// same throughout, and is never the mark before the decimals.
	amountForms = []*regexp.Regexp{
		regexp.MustCompile(`^(\d*)(?:[.,](\d+))?$`),
		regexp.MustCompile(`^([1-9]\d{0,2}(?: \d{3})+)(?:[.,](\d+))?$`),
		regexp.MustCompile(`^([1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$`),
		regexp.MustCompile(`^([1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$`),
	}
	apostrophes = strings.NewReplacer("'", " ", "’", " ")
	groupMarks  = strings.NewReplacer(" ", "", ",", "", ".", "")
)

// ReadAmount reads an amount as people type it into a form, and returns minor units. It takes
// "1250.5", "1 250,50", "1,250.50" and "1.250,50", also with the code of the currency. It never
// rounds and never guesses: "1.000" and "2,500" are refused in every currency. The text of the
// error continues a sentence that begins with the name of the field.
func ReadAmount(text, currency string) (int64, error) {
	return ReadAmountWith(text, currency, Decimals(currency))
}

// ReadAmountWith is ReadAmount for a currency whose decimals the caller knows, such as a ledger's own.
func ReadAmountWith(text, currency string, decimals int) (int64, error) {
	text = strings.TrimPrefix(strings.TrimSuffix(plain(text), currency), currency)
	text = apostrophes.Replace(strings.TrimSpace(text))
	if parts := ambiguous.FindStringSubmatch(text); parts != nil {
		advice := "is ambiguous: write " + parts[1] + parts[2] + " if you mean thousands"
		if units, ok := ParseDecimal(parts[1]+"."+parts[2], decimals); ok && decimals == Decimals(currency) {
			advice += ", or " + Editable(units, currency) + " if you mean decimals"
		}
		return 0, errors.New(advice)
	}
	for _, form := range amountForms {
		parts := form.FindStringSubmatch(text)
		if parts == nil || text == "" {
			continue
		}
		// Zeros beyond the minor unit may be thousands, as in "1000.000", unless there are at most
		// two decimals or Editable writes them.
		written := len(parts[2])
		fits := written <= max(decimals, 2) || decimals == 3 && written == 4
		if !fits || len(strings.TrimRight(parts[2], "0")) > decimals {
			return 0, fmt.Errorf("has too many decimals: %s has %d", currency, decimals)
		}
		if units, ok := ParseDecimal("0"+groupMarks.Replace(parts[1])+"."+parts[2], decimals); ok {
			return units, nil
		}
		return 0, errors.New("is too large")
	}
	return 0, errors.New("must be an amount such as " + FormatDecimal(125050, min(decimals, 2)))
}

// Editable writes an amount for a field of a form, so that ReadAmount reads it back. Where three
// decimals would be ambiguous it adds a zero: 1.250 KWD is "1.2500".
func Editable[U ~int64](units U, currency string) string {
	text := Format(units, currency)
	if ambiguous.MatchString(text) {
		return text + "0"
	}
	return text
}

// plain returns typed or pasted text in upper case, with one ordinary space between its words and
// without the invisible marks that copying brings along.
func plain(text string) string {
	visible := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return unicode.ToUpper(r)
	}, text)
	return strings.Join(strings.Fields(visible), " ")
}
