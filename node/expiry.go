package node

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"time"

	"coffer/node/alarm"
	"coffer/node/transit"
)

// watchCredentials starts watching all credentials that can expire. A rehearsal node does not watch or renew the token of
// the key service, because that token belongs to production.
func (n *Node) watchCredentials() {
	watcher := n.expiryWatcher()
	if !n.gate.Rehearsal {
		keyService := n.config.Secrets.WatchKeyService(func(text string) { n.logger.Warn(text) })
		watcher.Sources = append(watcher.Sources, func(context.Context) []alarm.Credential { return tokenCredential(keyService.Status()) })
		watcher.Sources = append(watcher.Sources, func(context.Context) []alarm.Credential { return signingCredential(n.keys.SigningFailure()) })
		n.checkup.keyService = keyService
		n.beside(keyService.Run)
	}
	n.credentials.Store(watcher)
	n.beside(watcher.Run)
}

// expiryWatcher returns a watcher for this node's certificates and OpenPGP keys. It uses the system clock rather than
// Config.Clock, because other parties check these credentials against real time.
func (n *Node) expiryWatcher() *alarm.ExpiryWatcher {
	sources := []alarm.Source{n.certificates, n.linkKeys}
	return &alarm.ExpiryWatcher{Alarms: n.raiser, Sources: sources, Leads: n.leads, Alert: n.alert, Clock: time.Now}
}

// tokenCredential describes the token of the key service for the expiry watcher. It returns nil if the token works and never
// expires.
func tokenCredential(s transit.Status) []alarm.Credential {
	if s.Token.Expires.IsZero() && s.Failure == nil {
		return nil
	}
	return []alarm.Credential{{
		Name:    "transit-token",
		What:    "the token of the key service, " + transit.TokenVariable + ", without which this node cannot start again,",
		Issued:  s.Token.Expires.Add(-s.Token.Lifetime),
		Expires: s.Token.Expires,
		Failure: s.Failure,
	}}
}

// signingCredential describes a failure of the signing keys for the expiry watcher. It returns nil if they work, because
// these keys never expire.
func signingCredential(failure error) []alarm.Credential {
	if failure == nil {
		return nil
	}
	return []alarm.Credential{{Name: "signing-keys", Failure: failure, Signs: true}}
}

func (n *Node) certificates(context.Context) (all []alarm.Credential) {
	if public := n.public.Load(); public != nil {
		all = append(all, firstToExpire(public))
	}
	if n.port != nil {
		all = append(all, alarm.Credential{Name: "cluster-certificate", What: "the certificate of the cluster port", Expires: n.port.Expiry()})
	}
	return all
}

// firstToExpire returns the certificate in the API's chain that expires first. It includes the issuers, because clients also
// reject a chain with an expired issuer.
func firstToExpire(public *tls.Certificate) alarm.Credential {
	first := alarm.Credential{Name: "api-certificate", What: "the certificate of --tls-cert", Issued: public.Leaf.NotBefore, Expires: public.Leaf.NotAfter}
	for _, raw := range public.Certificate[1:] {
		issuer, err := x509.ParseCertificate(raw)
		if err == nil && issuer.NotAfter.Before(first.Expires) {
			first.What = "the certificate of an issuer in --tls-cert"
			first.Issued = issuer.NotBefore
			first.Expires = issuer.NotAfter
		}
	}
	return first
}

func (n *Node) linkKeys(context.Context) (all []alarm.Credential) {
	v := n.db.Latest()
	defer v.Close()
	for _, key := range n.linkMachine().ExpiringKeys(v) {
		c := alarm.Credential{Name: "link-key", What: "the OpenPGP key with which this node signs payouts", Expires: key.Expires}
		if key.Tenant != "" {
			c = alarm.Credential{Name: "bank-key", Tenant: key.Tenant, What: "the bank's OpenPGP key, without which no payout file can be sent,", Expires: key.Expires}
		}
		all = append(all, c)
	}
	return all
}
