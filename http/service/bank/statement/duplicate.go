package statement

import (
	"regexp"
	"strings"
)

// duplicateWords are ISO's codes for a duplicate, and the stems of "duplicate", "twice", "already" and
// "unique", in lower case. They are wide on purpose: a false match only makes a person look.
var duplicateWords = regexp.MustCompile(strings.Join([]string{
	`dupl|(^|[^a-z])dupe?s?([^a-z]|$)|du0[1-5]|am05|rf01|doubl|dubl|uniq`,
	`already|twice|previous|earlier|before|repeat|resub|re-sub|resent|re-sent|replay|identi[cqs][ahu]|same |cop(y|ie)|exists|reused|in use`,
	`doppel|bereits|schon |mehrfach|zweimal|wiederhol|erneut|eindeutig|kopi`, // German
	`d[eé]j[aà]|deux fois`,                   // French
	`doppi|gi[aà]'? |univoc|due volte|ripet`, // Italian
	`(^| )(ya|j[aá]) |repetid|doble|dos veces|duas vezes|[uú]nic[oa]|anteriormente|previamente`, // Spanish, Portuguese
	`dubbe?l|reeds|eerder|(^| )al (ontvangen|verwerkt|aangeleverd|bestaa)|bestaat al|uniek`,     // Dutch
	`dobbel|redan|allerede|unik|kaksois|tupla|(^| )jo |aiemmin`,                                 // Nordic
	`ju[zż] |powt[oó]rz|podw[oó]jn|ji[zž] |u[zž] |m[aá]r |m[uü]kerrer|zaten|daha [oö]nce`,       // Central European, Turkish
	`дубл|повтор|уже |вже |ранее|уникал|қайтала|διπλ|ήδη|مكرر|تكرار|重复|重複|二重|중복`,
}, "|"))

// saysDuplicate reports whether a code or an explanation may mean that the bank has had the order before.
func saysDuplicate(text string) bool {
	return duplicateWords.MatchString(strings.ToLower(oneLine(text)) + " ")
}

// outrightWords are those of duplicateWords that cannot be about anything else, as "already" is in "already closed".
var outrightWords = regexp.MustCompile(`(?i)dupl|\bdupe?s?\b|du0[1-5]|am05|rf01|doubl|dubl|twice|doppel|zweimal|deux fois|doppi|due volte|doble|dos veces|duas vezes|` +
	`dubbe?l|dobbel|kaksois|tupla|podw[oó]jn|m[uü]kerrer|дубл|διπλ|مكرر|重复|重複|二重|중복`)

func (s *Status) lookForDuplicate(text string) {
	if saysDuplicate(text) {
		s.Duplicate = true
		s.Outright = s.Outright || outrightWords.MatchString(oneLine(text))
	}
}
