package mail

import (
	"encoding/base64"
	"errors"
	"net/mail"
	"strings"
	"unicode/utf8"

	gomail "github.com/wneessen/go-mail"
)

// compose writes a message in MIME, with the two addresses of its envelope. It fails for a
// recipient that is no address.
func (s *Server) compose(m *Message) (out *gomail.Msg, from, to string, err error) {
	out = gomail.NewMsg()
	_, domain, _ := strings.Cut(s.from.Address, "@")
	out.SetMessageIDWithValue(m.ID + "@" + domain) // the same if it is sent twice
	out.SetDate()
	out.SetGenHeader("Auto-Submitted", "auto-generated")
	out.Subject(literal(m.Subject))
	if err := errors.Join(out.FromFormat(s.from.Name, s.from.Address), out.To(m.To)); err != nil {
		return nil, "", "", err
	}
	out.SetBodyString(gomail.TypeTextPlain, m.Text)
	out.AddAlternativeString(gomail.TypeTextHTML, m.HTML)
	envelope := func(a *mail.Address) string { return (&mail.Address{Address: a.Address}).String() }
	return out, envelope(s.from), envelope(out.GetTo()[0]), nil
}

// wordBytes is how much text an encoded word holds, so that a line stays within 76 characters.
const wordBytes = 39

// literal keeps a mail program from decoding a part of a subject that looks like an encoded
// word of RFC 2047. Package mime encodes no ASCII, so such a subject is encoded here.
func literal(subject string) string {
	if !strings.Contains(subject, "=?") {
		return subject
	}
	var words []string
	for rest := strings.ToValidUTF8(subject, "\uFFFD"); rest != ""; {
		end := min(wordBytes, len(rest))
		for end < len(rest) && !utf8.RuneStart(rest[end]) {
			end--
		}
		words, rest = append(words, "=?UTF-8?b?"+base64.StdEncoding.EncodeToString([]byte(rest[:end]))+"?="), rest[end:]
	}
	return strings.Join(words, " ")
}
