package node

import (
	"crypto/tls"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"coffer/node/pki"
)

// reloadEvery is how often a node looks whether its certificates have changed.
const reloadEvery = 2 * time.Second

// reloadable is something that a running node takes anew from its files.
type reloadable struct {
	what    string
	files   []string
	load    func() (expires time.Time, err error)
	expires func() time.Time
	seen    []os.FileInfo // the files when they were last read, nil for a missing one
	isEarly bool          // they hold a certificate that is not valid yet, and are tried again
}

// watchFiles makes a running node take something anew when its files change. It
// must be called before they are read for the first time.
func (n *Node) watchFiles(r reloadable) {
	r.seen = r.look()
	n.reloadables = append(n.reloadables, &r)
}

// look is how the files are now.
func (r *reloadable) look() []os.FileInfo {
	all := make([]os.FileInfo, len(r.files))
	for i, name := range r.files {
		if info, err := os.Stat(name); err == nil {
			all[i] = info
		}
	}
	return all
}

// untouched tells that a file was neither written nor replaced between two looks.
func untouched(before, now os.FileInfo) bool {
	if before == nil || now == nil {
		return before == nil && now == nil
	}
	return os.SameFile(before, now) && before.Size() == now.Size() && before.Mode() == now.Mode() && before.ModTime().Equal(now.ModTime())
}

// changed tells once of every change.
func (r *reloadable) changed() bool {
	now := r.look()
	if slices.EqualFunc(r.seen, now, untouched) {
		return false
	}
	r.seen = now
	return true
}

// hearHangups makes SIGHUP a word to this node, instead of the end of it, from
// the first moment of its start.
func (n *Node) hearHangups() { signal.Notify(n.hangups, syscall.SIGHUP) }

// reload takes certificates anew at SIGHUP and when their files have changed,
// until the node stops. The old ones stay if the new ones do not hold.
func (n *Node) reload() {
	ticker := time.NewTicker(reloadEvery)
	defer ticker.Stop()
	for {
		asked := false
		select {
		case <-n.hangups:
			asked = true
		case <-ticker.C:
		case <-n.stopping:
			return
		}
		n.reloadOnce(asked)
	}
}

// reloadOnce takes what has changed, or everything if somebody asks for it.
func (n *Node) reloadOnce(asked bool) {
	if asked {
		n.logger.Info("asked to read certificates again", "count", len(n.reloadables))
	}
	for _, r := range n.reloadables {
		if changed := r.changed(); changed || asked || r.isEarly {
			n.take(r)
		}
	}
}

// take loads once. What changes while it is read is read again at the next look.
func (n *Node) take(r *reloadable) {
	expires, err := r.load()
	wasEarly := r.isEarly
	r.isEarly = errors.Is(err, pki.ErrNotYetValid)
	if wasEarly && r.isEarly {
		return
	}
	if err != nil && !slices.EqualFunc(r.seen, r.look(), untouched) {
		return
	}
	if err != nil {
		n.logger.Error("new credentials are not taken", "of", r.what, "err", err)
		return
	}
	n.logger.Info("new credentials are in use", "of", r.what, "expires", expires)
}

// watchPeerCredentials is about what this node shows to its peers.
func (n *Node) watchPeerCredentials() {
	names := []string{pki.AuthorityFile, pki.NodeKeyFile, pki.NextKeyFile, pki.CertificateFile}
	for i, name := range names {
		names[i] = n.dir.File(pki.SecretFile(name))
	}
	n.watchFiles(reloadable{what: "cluster", files: names, load: n.rotate, expires: func() time.Time { return n.port.Expiry() }})
}

// rotate takes the credentials in the data directory for new connections.
func (n *Node) rotate() (expires time.Time, err error) {
	files, err := pki.ReadCredentials(n.dir)
	if err != nil {
		return expires, err
	}
	credentials, err := files.Credentials(time.Now())
	if err != nil {
		return expires, err
	}
	return credentials.Expiry(), n.port.Rotate(credentials)
}

// watchPublicCredentials loads the certificate of the public API, if it has one.
func (n *Node) watchPublicCredentials() error {
	if n.config.TLSCert == "" {
		return nil
	}
	n.watchFiles(reloadable{
		what: "api", files: []string{n.config.TLSCert, n.config.TLSKey}, load: n.loadPublic,
		expires: func() time.Time { return n.public.Load().Leaf.NotAfter },
	})
	_, err := n.loadPublic()
	return err
}

// loadPublic takes the certificate of the public API for new connections.
func (n *Node) loadPublic() (expires time.Time, err error) {
	certificate, err := n.config.loadKeyPair()
	if err != nil {
		return expires, fmt.Errorf("load certificate: %w", err)
	}
	if inUse := n.public.Load(); inUse != nil {
		if err := n.config.checkReplacement(inUse, &certificate); err != nil {
			return expires, fmt.Errorf("load certificate: %w", err)
		}
	}
	n.public.Store(&certificate)
	return certificate.Leaf.NotAfter, nil
}

// checkReplacement keeps a certificate that clients would refuse from replacing the one in use.
func (c *Config) checkReplacement(inUse, next *tls.Certificate) error {
	if pki.CheckServer(inUse, "", time.Now()) != nil { // If its clients take it all the same, they must still get a renewal.
		return pki.CheckPeriod(next.Leaf, time.Now())
	}
	host := c.clientHost(inUse)
	if inUse.Leaf.VerifyHostname(host) != nil {
		host = "" // Its clients use another name.
	}
	text, err := os.ReadFile(c.TLSCert)
	if err == nil {
		_, err = pki.ParseChain(text)
	}
	if err == nil {
		err = pki.CheckServer(next, host, time.Now())
	}
	if err == nil && pki.CheckServer(inUse, c.clientHost(inUse), time.Now()) == nil {
		err = pki.CheckSuccessor(inUse, next)
	}
	return err
}

// publicTLS shows the newest certificate to each new client.
func (n *Node) publicTLS() *tls.Config {
	return &tls.Config{
		MinVersion:     tls.VersionTLS12,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return n.public.Load(), nil },
	}
}
