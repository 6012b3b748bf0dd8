package mail

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	gomail "github.com/wneessen/go-mail"
)

// login is how this node proves itself to the server.
type login struct {
	user      string              // empty for no login
	password  func() string       // hidden from fmt and encoders
	mechanism gomail.SMTPAuthType // empty to choose among those that the server offers
	tokens    *tokens             // nil without OAuth
}

// mechanisms are the values of SMTP_AUTH.
var mechanisms = []gomail.SMTPAuthType{
	gomail.SMTPAuthPlain, gomail.SMTPAuthLogin, gomail.SMTPAuthXOAUTH2, gomail.SMTPAuthCramMD5, gomail.SMTPAuthNTLM,
	gomail.SMTPAuthSCRAMSHA1, gomail.SMTPAuthSCRAMSHA256, gomail.SMTPAuthSCRAMSHA1PLUS, gomail.SMTPAuthSCRAMSHA256PLUS,
}

// newLogin reads SMTP_USER, SMTP_PASS, SMTP_AUTH and the variables of OAuth.
func newLogin(lookup func(name string) string) (l login, err error) {
	password := lookup("SMTP_PASS")
	l = login{user: lookup("SMTP_USER"), password: func() string { return password }, mechanism: gomail.SMTPAuthType(strings.ToUpper(lookup("SMTP_AUTH")))}
	if l.tokens, err = newTokens(lookup); err != nil {
		return l, err
	}
	if l.tokens != nil {
		l.mechanism = cmp.Or(l.mechanism, gomail.SMTPAuthXOAUTH2)
	}
	switch {
	case l.mechanism == "":
	case !slices.Contains(mechanisms, l.mechanism):
		err = fmt.Errorf("SMTP_AUTH %q must be one of %v", l.mechanism, mechanisms)
	case (l.mechanism == gomail.SMTPAuthXOAUTH2) != (l.tokens != nil):
		err = errors.New("SMTP_OAUTH_TOKEN_URL and SMTP_AUTH=XOAUTH2 belong together: set both, or neither")
	case l.user == "":
		err = fmt.Errorf("a login by %s needs SMTP_USER", l.mechanism)
	}
	return l, err
}

// options make a client log in. PLAIN and LOGIN come first, because servers also offer
// mechanisms that work for few accounts, as Exchange does with NTLM. Only a server on
// loopback gets a password without TLS.
func (l login) options(ctx context.Context, loopback bool) ([]gomail.Option, error) {
	if l.user == "" {
		return nil, nil
	}
	usable := func(mechanism gomail.SMTPAuthType) gomail.SMTPAuthType {
		if loopback && (mechanism == gomail.SMTPAuthPlain || mechanism == gomail.SMTPAuthLogin) {
			return mechanism + "-NOENC"
		}
		return mechanism
	}
	choice := gomail.WithSMTPAuth(usable(l.mechanism))
	if l.mechanism == "" {
		choice = gomail.WithOpportunisticSMTPAuth(usable(gomail.SMTPAuthPlain), usable(gomail.SMTPAuthLogin))
	}
	secret := l.password()
	if l.tokens != nil {
		var err error
		if secret, err = l.tokens.access(ctx); err != nil {
			return nil, fmt.Errorf("get a token from SMTP_OAUTH_TOKEN_URL: %w", err)
		}
	}
	return []gomail.Option{choice, gomail.WithUsername(l.user), gomail.WithPassword(secret)}, nil
}

// forgetToken makes the next login fetch a new token: this one may have been revoked.
func (l login) forgetToken() {
	if l.tokens != nil {
		l.tokens.latest.Store(nil)
	}
}
