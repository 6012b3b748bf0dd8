package secret

import (
	_ "embed"
	"slices"
	"strings"
	"unicode/utf8"
)

//go:embed common_passwords.txt
var commonText string

// common are the passwords that most people choose, in lower case. NOTICE has their
// source and licence.
var common = strings.Fields(commonText)

// Guessable says what makes a text too easy to guess as the password of an e-mail
// address. It is empty for a good one.
func Guessable(password, address string) (reason string) {
	_, first := utf8.DecodeRuneInString(password)
	switch {
	case strings.Trim(password, password[:first]) == "":
		return "must not repeat one character"
	case strings.EqualFold(password, address):
		return "must not be the e-mail address"
	case slices.Contains(common, strings.ToLower(password)):
		return "must not be one of the 10,000 most common passwords"
	}
	return ""
}
