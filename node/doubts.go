package node

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"

	"coffer/fsm/settings"
	"coffer/node/keystore"
)

// Doubts returns a message for each configured value that cannot work but does not prevent a start. The configuration must
// already be completed.
func (c *Config) Doubts(lookup func(string) (string, bool)) (found []string) {
	note := func(name string, err error) {
		if err != nil {
			found = append(found, about(name, err).Error())
		}
	}
	for _, name := range []string{settings.FrontendURL.Name, settings.BackendURL.Name} {
		if text := c.Environment[name]; text != "" {
			note(name, checkBaseURL(text))
		}
	}
	if c.Secrets.PIISalt != "" && len(c.Secrets.PIISalt) < keystore.ShortestSecret {
		note("QPAYNET_PII_SALT", fmt.Errorf("needs at least %d characters, because the IP addresses that it hides could otherwise be guessed", keystore.ShortestSecret))
	}
	if file, _ := lookup("SSL_CERT_FILE"); file != "" {
		note("SSL_CERT_FILE", checkAuthorities(file))
	}
	dirs, _ := lookup("SSL_CERT_DIR")
	for _, dir := range filepath.SplitList(dirs) {
		if dir != "" {
			note("SSL_CERT_DIR", checkAuthoritiesIn(dir))
		}
	}
	return found
}

func checkBaseURL(text string) error {
	if u, err := url.Parse(text); err != nil || u.Hostname() == "" || u.Scheme != "https" && u.Scheme != "http" {
		return errors.New("must be a URL that begins with https:// or http://, such as https://bank.example")
	}
	return nil
}

// checkAuthorities returns an error if a file holds no PEM certificate. It parses the file as crypto/x509 does, which would
// silently skip such a file.
func checkAuthorities(file string) error {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() && !info.IsDir() {
		return err // Do not read special files: a pipe can be read only once, and a device may have no end.
	}
	text, err := os.ReadFile(file)
	if err == nil && !x509.NewCertPool().AppendCertsFromPEM(text) {
		return fmt.Errorf("%s holds no certificate in PEM format", file)
	}
	return err
}

func checkAuthoritiesIn(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if checkAuthorities(filepath.Join(dir, entry.Name())) == nil {
			return nil
		}
	}
	return fmt.Errorf("no file in %s holds a certificate in PEM format", dir)
}
