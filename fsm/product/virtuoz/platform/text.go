package platform

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"coffer/fsm"
	"coffer/store"
)

// TextsPurpose is that of a payload for ReloadTexts.
const TextsPurpose = "i18n.reload"

// English is the language of built-in texts, to which all others fall back.
const English = "en"

const (
	maxLocales = 100
	maxTexts   = 10_000 // of all locales together
	maxLetters = 4000   // of one text
)

// Text is one translation. It holds {name} for values.
type Text struct {
	Locale string `cbor:"1,keyasint"`
	Key    string `cbor:"2,keyasint"`
	Words  string `cbor:"3,keyasint"`
}

func (t *Text) key() store.Pair[store.Text, store.Text] {
	return store.PairOf(store.Text(t.Locale), store.Text(t.Key))
}

var (
	texts      = store.NewTable("platform.texts", (*Text).key)
	localeForm = regexp.MustCompile(`^[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3}$`)
	keyForm    = regexp.MustCompile(`^[ -~]{1,120}$`)
)

// Translate finds a text in the first of the Fallbacks of some locales that has it.
func Translate(r store.Reader, key string, locales ...string) (Text, bool) {
	for _, locale := range Fallbacks(locales...) {
		if found, ok := texts.Get(r, (&Text{Locale: locale, Key: key}).key()); ok {
			return found, true
		}
	}
	return Text{}, false
}

// Fallbacks lists where to look for a text: tr-TR falls back to tr, and all to English.
// Locales behind English do not count: its readers have built-in texts.
func Fallbacks(locales ...string) (order []string) {
	for _, wanted := range locales {
		for locale := Canonical(wanted); locale != ""; locale = locale[:max(0, strings.LastIndexByte(locale, '-'))] {
			if locale == English {
				return append(order, English)
			}
			if !slices.Contains(order, locale) {
				order = append(order, locale)
			}
		}
	}
	return append(order, English)
}

// Canonical writes a locale as BCP 47 does, such as zh-Hant-TW. What is none becomes empty.
func Canonical(locale string) string {
	if !localeForm.MatchString(locale) {
		return ""
	}
	parts := strings.Split(strings.ToLower(locale), "-")
	for i, part := range parts[1:] {
		switch len(part) {
		case 2:
			parts[i+1] = strings.ToUpper(part)
		case 4:
			parts[i+1] = strings.ToUpper(part[:1]) + part[1:]
		}
	}
	return strings.Join(parts, "-")
}

// bundles is the body of ReloadTexts.
type bundles struct {
	Bundles      map[string]map[string]string
	Mode, Source string
}

// texts lists what the body brings, in a fixed order.
func (b *bundles) texts() (list []Text, err error) {
	switch {
	case b.Mode != "merge" && b.Mode != "replace":
		return nil, invalid("body.mode", "must be one of merge, replace")
	case b.Source != "inline":
		return nil, invalid("body.source", "must be inline")
	case b.Bundles == nil:
		return nil, invalid("body.bundles", "is required")
	}
	for _, name := range slices.Sorted(maps.Keys(b.Bundles)) {
		locale := Canonical(name)
		if locale == "" {
			return nil, invalid("body.bundles", "must have locales such as tr or tr-TR")
		}
		for _, key := range slices.Sorted(maps.Keys(b.Bundles[name])) {
			words := b.Bundles[name][key]
			if !keyForm.MatchString(key) || words == "" || utf8.RuneCountInString(words) > maxLetters {
				return nil, invalid("body.bundles."+name, fmt.Sprintf("must have keys of 1 to 120 ASCII characters and texts of 1 to %d", maxLetters))
			}
			list = append(list, Text{locale, key, words})
		}
	}
	return list, nil
}

// ReloadTexts adds translations, or puts them in the place of all earlier ones.
var ReloadTexts = fsm.Command[Signed, State]{
	Name: "platform.reload_texts/1", Rejects: signedRejections,
	Words: fsm.Words{Act: "load a signed bundle of texts", Group: "settings"},
}

func reloadTexts(ctx *fsm.Context, c Signed) (State, error) {
	body := bundles{Mode: "merge", Source: "inline"}
	if err := c.redeem(ctx, TextsPurpose, &body, "bundles", "mode", "source"); err != nil {
		return State{}, err
	}
	list, err := body.texts()
	if err != nil {
		return State{}, err
	}
	if body.Mode == "replace" {
		for _, t := range allTexts(ctx) {
			texts.Delete(ctx, t.key())
		}
	}
	for _, t := range list {
		texts.Put(ctx, t)
	}
	all, s := allTexts(ctx), Current(ctx)
	s.Bundle, s.Locales = s.Bundle+1, localesOf(all)
	if len(all) > maxTexts || len(s.Locales) > maxLocales {
		return State{}, invalid("body.bundles", fmt.Sprintf("must leave at most %d texts in %d locales", maxTexts, maxLocales))
	}
	return s.save(ctx, TextsPurpose, fsm.Number("bundle_version", s.Bundle), fsm.Text("key_id", c.Key)), nil
}

// allTexts are at most maxTexts, and those of one payload.
func allTexts(r store.Reader) (all []Text) {
	for _, t := range texts.Scan(r, store.All{}, nil) {
		all = append(all, t)
	}
	return all
}

func localesOf(all []Text) []string {
	locales := []string{English}
	for _, t := range all {
		locales = append(locales, t.Locale)
	}
	slices.Sort(locales)
	return slices.Compact(locales)
}
