package node

import (
	"bytes"
	"testing"

	"coffer/node/pki"
)

// The key that lets nodes in comes with a vote. A node without one gets a certificate
// in its own name from the others, and nothing more.
func TestTheAuthoritysKeyComesWithAVote(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t)
	for _, h := range nodes {
		defer h.end(t)
	}
	nonvoter := nodes["node-2"]
	before, err := pki.ReadSecret(nonvoter.dir, pki.CertificateFile)
	if err != nil {
		t.Fatal(err)
	}
	if nonvoter.certifier().LacksCertificate() {
		t.Error("a node that has just joined wants another certificate")
	}
	if err := nonvoter.certifier().AskCertificate(); err != nil {
		t.Fatal(err)
	}
	after, err := pki.ReadSecret(nonvoter.dir, pki.CertificateFile)
	if err != nil || bytes.Equal(before, after) {
		t.Errorf("the certificate is the old one, %v", err)
	}
	if expires, err := nonvoter.rotate(); err != nil || !expires.Equal(nonvoter.port.Expiry()) {
		t.Errorf("the new certificate does not hold: %v", err)
	}
	if nonvoter.dir.Has(pki.SecretFile(pki.AuthorityKeyFile)) {
		t.Error("a node without a vote has the authority's key")
	}
	c.promoteBoth(nodes)
	for _, id := range []string{"node-2", "node-3"} {
		eventually(t, id+" can let others in", func() bool {
			_, err := pki.ReadAuthority(nodes[id].dir)
			return err == nil
		})
	}
}
