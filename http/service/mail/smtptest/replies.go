package smtptest

import (
	"strings"

	"github.com/emersion/go-smtp"
)

// Policy is a reason for which a server refuses its client, whoever the recipient is.
type Policy int

// The policies. As Postfix does by default (smtpd_delay_reject), the server says at RCPT what
// it has against client or sender, and its words quote an address.
const (
	Open          Policy = iota
	NoRelay              // reject_unauth_destination
	DeferRelay           // defer_unauth_destination, the default of smtpd_relay_restrictions
	UnknownSender        // reject_unlisted_sender
	NoSenderHost         // reject_unknown_sender_domain, set to refuse permanently
	LoginFirst           // RFC 4954, section 6
	BareRefusal          // of a server without enhanced status codes
	NoSendAs             // Microsoft 365, after the text
	NoSender             // at MAIL, as without smtpd_delay_reject
)

func reply(code, subject, detail int, text string) *smtp.SMTPError {
	return &smtp.SMTPError{Code: code, EnhancedCode: smtp.EnhancedCode{code / 100, subject, detail}, Message: text}
}

// atRcpt is the refusal of a recipient under a policy, or nil.
func (p Policy) atRcpt(from, to string) error {
	switch p {
	case NoRelay:
		return reply(554, 7, 1, "<"+to+">: Relay access denied")
	case DeferRelay:
		return reply(454, 7, 1, "<"+to+">: Relay access denied")
	case UnknownSender:
		return reply(550, 1, 0, "<"+from+">: Sender address rejected: User unknown")
	case NoSenderHost:
		return reply(550, 1, 8, "<"+from+">: Sender address rejected: Domain not found")
	case LoginFirst:
		return reply(530, 7, 0, "Authentication required")
	case BareRefusal:
		return &smtp.SMTPError{Code: 550, EnhancedCode: smtp.NoEnhancedCode, Message: "relay not permitted"}
	}
	return nil
}

// refusal is what the server has against one recipient, or nil.
func (s *session) refusal(to string) error {
	switch local, _, _ := strings.Cut(to, "@"); {
	case !s.utf8 && strings.ContainsFunc(to, func(r rune) bool { return r > '~' }):
		return reply(553, 6, 7, "an address that is not ASCII needs SMTPUTF8") // RFC 6531
	case local == "gone":
		return reply(550, 1, 1, "<"+to+">: Recipient address rejected: User unknown")
	case local == "barred":
		return reply(554, 7, 1, "<"+to+">: Recipient address rejected: Access denied")
	case local == "busy":
		return reply(421, 7, 0, "Error: too many errors")
	case local == "cut":
		return s.conn.Conn().Close()
	case local == "later" && !s.server.put:
		s.server.put = true
		return reply(451, 7, 1, "come back later")
	}
	return s.server.options.Policy.atRcpt(s.from, to)
}
