package binding

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/idna"
	"golang.org/x/text/secure/precis"
)

// maxMail is the longest e-mail address (RFC 5321, section 4.5.3.1.3).
const maxMail = 254

// domains maps and checks host names. The canonical form is ASCII.
var domains = idna.New(idna.MapForLookup(), idna.BidiRule(), idna.StrictDomainName(true), idna.VerifyDNSLength(true))

// CanonicalMail returns the one form in which an e-mail address is stored and
// compared: PRECIS UsernameCaseMapped before the @ (RFC 8265), IDNA behind it
// (RFC 5891). The tables of both change with their libraries, so this is for the
// door only: nothing below the log may call it.
func CanonicalMail(text string) (canonical string, ok bool) {
	canonical, ok = foldMail(strings.TrimSpace(text))
	if !ok {
		return "", false
	}
	again, ok := foldMail(canonical)
	return canonical, ok && again == canonical // a few letters fold twice
}

func foldMail(text string) (folded string, ok bool) {
	local, domain, _ := strings.Cut(text, "@")
	if !utf8.ValidString(text) || strings.ContainsFunc(text, invisible) {
		return "", false
	}
	local, err := precis.UsernameCaseMapped.String(local)
	if err != nil || local == "" || strings.ContainsAny(local, specials) {
		return "", false
	}
	domain, err = domains.ToASCII(domain)
	if err != nil || !strings.Contains(domain, ".") || strings.HasSuffix(domain, ".") {
		return "", false
	}
	folded = local + "@" + domain
	return folded, len(folded) <= maxMail
}

// specials mean something else in headers and lists (RFC 5322, section 3.2.3).
const specials = "()<>[]:;@\\,\""

// invisible letters would let two addresses look the same. IDNA drops some of
// them silently, PRECIS allows some in some scripts.
func invisible(letter rune) bool {
	return unicode.In(letter, unicode.C, unicode.Z, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// IsMail tells whether text is an e-mail address in its canonical form. The tag
// mod:"mail" brings one into it.
func IsMail(text string) bool {
	canonical, ok := CanonicalMail(text)
	return ok && canonical == text
}

// canonicalMail only trims what is no address: a rule refuses it.
func canonicalMail(text string) string {
	if canonical, ok := CanonicalMail(text); ok {
		return canonical
	}
	return strings.TrimSpace(text)
}
