// Package transit wraps and unwraps secrets with the transit engine of OpenBao or HashiCorp Vault.
// A wrapped secret is one line, transit:NAME:CIPHERTEXT, where NAME is that of the service's key.
package transit

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"

	"coffer/http/api/egress"
)

// Prefix begins every wrapped secret.
const Prefix = "transit:"

// MaxSecret is the most bytes that a secret may have.
const MaxSecret = 64 << 10

// CallTimeout is how long one call may take. It lets a command that cannot get a secret end within ten seconds.
const CallTimeout = 8 * time.Second

// The variables that name the service.
const (
	URLVariable   = "COFFER_TRANSIT_URL"
	TokenVariable = "COFFER_TRANSIT_TOKEN"
	CAVariable    = "COFFER_TRANSIT_CA_FILE"
)

var (
	keyName    = regexp.MustCompile(`^\w([\w.-]{0,126}\w)?$`)
	ciphertext = regexp.MustCompile(`^[\w:+/=-]+$`)
)

// Service is a transit engine. It is called directly, because the address of a proxy may be wrapped itself.
type Service struct {
	base   string
	token  string
	client *http.Client
}

// New checks how a service is named, and calls nobody. The file of certificate authorities is optional.
func New(address, token, authorities string) (*Service, error) {
	if address == "" {
		return nil, errors.New(URLVariable + " is not set")
	}
	u, err := url.Parse(address)
	if err != nil || u.User != nil || u.RawQuery != "" || !egress.IsConfidential(u) {
		return nil, errors.New(URLVariable + " must have the form https://HOST/v1/transit; plain http is allowed for loopback only")
	}
	token = strings.TrimSpace(token)
	if token == "" {
		return nil, errors.New(TokenVariable + " is not set")
	}
	transport := egress.NewTransport(egress.Options{Private: func() bool { return true }})
	transport.DisableKeepAlives = true
	if authorities != "" {
		roots, err := readAuthorities(authorities)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", CAVariable, err)
		}
		transport.TLSClientConfig = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	}
	client := &http.Client{
		Transport: transport,
		Timeout:   CallTimeout,
		// A redirect would take the token and the secret to an address that the operator has not named.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return &Service{base: strings.TrimRight(address, "/"), token: token, client: client}, nil
}

// Host is the server that is called, for people.
func (s *Service) Host() string {
	u, _ := url.Parse(s.base) // New has parsed it.
	return u.Host
}

func readAuthorities(path string) (*x509.CertPool, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s holds no certificate in PEM format", path)
	}
	return roots, nil
}

// CheckName refuses what cannot be the name of a key.
func CheckName(name string) error {
	if !keyName.MatchString(name) {
		return errors.New("the name of a transit key must consist of up to 128 letters, digits, dots, dashes and underscores")
	}
	return nil
}

// fields are those of requests and answers alike. JSON writes the plaintext in base64, as the service wants it.
type fields struct {
	Plaintext  []byte `json:"plaintext,omitempty"`
	Ciphertext string `json:"ciphertext,omitempty"`
}

// Wrap returns the line that stands for a secret. It has unwrapped that line once, so an operator
// who then deletes the secret can get it back.
func (s *Service) Wrap(ctx context.Context, name string, secret []byte) (string, error) {
	err := CheckName(name)
	if err != nil {
		return "", err
	}
	answer, err := s.post(ctx, "encrypt", name, fields{Plaintext: secret})
	if err != nil {
		return "", err
	}
	line := Prefix + name + ":" + answer.Ciphertext
	back, err := s.Unwrap(ctx, line)
	if err != nil {
		return "", fmt.Errorf("the secret was wrapped, but cannot be unwrapped: %w", err)
	}
	if !bytes.Equal(back, secret) {
		return "", errors.New("the secret was wrapped, but the key service returned a different secret when unwrapping it")
	}
	return line, nil
}

// Unwrap returns the secret of a line that Wrap has printed.
func (s *Service) Unwrap(ctx context.Context, line string) ([]byte, error) {
	name, wrapped, _ := strings.Cut(strings.TrimPrefix(line, Prefix), ":")
	if CheckName(name) != nil || !ciphertext.MatchString(wrapped) {
		return nil, errors.New("the value begins with " + Prefix + ", but is not a wrapped secret; copy the whole line that coffer keys wrap prints")
	}
	answer, err := s.post(ctx, "decrypt", name, fields{Ciphertext: wrapped})
	if err != nil {
		return nil, err
	}
	if len(answer.Plaintext) == 0 {
		return nil, errors.New("the response of the key service holds no secret")
	}
	return answer.Plaintext, nil
}

// retryPauses come between the attempts of a call, so that a second of trouble stops no start.
var retryPauses = []time.Duration{400 * time.Millisecond, 1200 * time.Millisecond}

// post repeats a call that has failed quickly, unless the service has refused it.
func (s *Service) post(ctx context.Context, verb, name string, in fields) (fields, error) {
	ctx, cancel := context.WithTimeout(ctx, CallTimeout)
	defer cancel()
	answer, err := s.postOnce(ctx, verb, name, in)
	for _, pause := range retryPauses {
		if err == nil || errors.Is(err, ErrRefused) {
			break
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return answer, err
		}
		answer, err = s.postOnce(ctx, verb, name, in)
	}
	return answer, err
}

// postOnce makes one call. No error quotes the answer, which might repeat the secret.
func (s *Service) postOnce(ctx context.Context, verb, name string, in fields) (fields, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return fields{}, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, s.base+"/"+verb+"/"+name, bytes.NewReader(body))
	if err != nil {
		return fields{}, errors.New(URLVariable + " is not a valid URL")
	}
	request.Header.Set("X-Vault-Token", s.token)
	request.Header.Set("Content-Type", "application/json")
	response, err := s.client.Do(request)
	if err != nil {
		return fields{}, fmt.Errorf("the key service at %s cannot be reached: %s", request.URL.Host, egress.Reason(err))
	}
	defer func() { _ = response.Body.Close() }() // It was only read.
	if response.StatusCode != http.StatusOK {
		return fields{}, answerError(response.StatusCode, verb+"/"+name, hintFor(response.StatusCode))
	}
	var answer struct{ Data fields }
	err = json.NewDecoder(io.LimitReader(response.Body, 4*MaxSecret)).Decode(&answer)
	if err != nil {
		return fields{}, errors.New("the response does not come from a Vault transit engine: check " + URLVariable)
	}
	return answer.Data, nil
}

func hintFor(status int) string {
	switch status {
	case http.StatusBadRequest:
		return ": the key service has no transit key with the name in that request, or the secret was wrapped with another key"
	case http.StatusForbidden:
		return ": " + TokenVariable + " has expired, or lacks the permission"
	case http.StatusNotFound, http.StatusTemporaryRedirect:
		return ": " + URLVariable + " must point to the mount path of the transit engine on the active server"
	case http.StatusServiceUnavailable:
		return ": the key service may be sealed (locked), so check whether Vault needs to be unsealed"
	}
	return ""
}
