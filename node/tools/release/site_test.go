//go:build linux

package release

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"
)

// These files are of the installation that recordSite makes. Releases before a5479d73 have none.
const (
	siteDataFixture    = "site-data.tar.gz"
	siteFoldersFixture = "site-folders.tar.gz"
	siteAnswersFixture = "site-answers.json.gz"
)

// siteACHFixture is the NACHA file that the site has sent. Releases before 6d008242 have none.
const siteACHFixture = "site-payouts.ach"

const staffPassword = "Plum-Orchard-in-May-7"

// siteAnswers is what a release answered about its site, and when.
type siteAnswers struct {
	boundAnswers
	At time.Time `json:"at"`
}

// siteProgram runs with the node's folder below home/site, and the data directory home/data.
func siteProgram(t *testing.T, home string) program {
	return program{t: t}.with(
		"COFFER_CONFIG="+filepath.Join(home, "site", "a", "environment"),
		"COFFER_DATA_DIR="+filepath.Join(home, "data"),
		"COFFER_BACKUP_DIR="+t.TempDir(),
		"QASH_ADMIN_TOKEN=ana:ana-"+qashOperator+",ben:ben-"+qashOperator,
		"VAULTSPAY_CLIENT_ID=operator",
		"VAULTSPAY_CLIENT_SECRET="+vaultsPaySecret,
	)
}

// startedLine is what a node says once it is ready, or knows that it does not serve its data.
var startedLine = regexp.MustCompile(`"msg":"(?:ready|this node serves nothing yet[^"]*)","url":"([^"]+)"`)

// startSite runs the node with a clock that begins at an instant, because requests and certificates expire.
func startSite(p program, home string, at time.Time) *server {
	s := p.with("COFFER_TEST_CLOCK_OFFSET="+time.Until(at).String()).launch("serve", filepath.Join(home, "data"))
	s.url = s.await(startedLine)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(read(p.t, filepath.Join(home, "site", "ca.pem")))
	jar, err := cookiejar.New(nil)
	check(p.t, err)
	trust := &tls.Config{RootCAs: roots, Time: func() time.Time { return at }}
	s.client = &http.Client{Jar: jar, Transport: &http.Transport{TLSClientConfig: trust}}
	return s
}

// serveSite returns a ready node on a release's site. The upgrade is finalized only if its data is not served otherwise.
func serveSite(t *testing.T, folder string) *boundNode {
	n := launchSite(t, folder)
	if !isServed(t, folder) {
		n.expectNothingServed()
		n.finalize()
	}
	return n
}

// launchSite starts today's program on a copy of a release's site, a minute after its recording.
func launchSite(t *testing.T, folder string) *boundNode {
	home := shortDir(t)
	n := &boundNode{folder: folder, dir: filepath.Join(home, "data"), program: siteProgram(t, home)}
	check(t, os.Rename(unpack(t, filepath.Join(folder, siteDataFixture)), n.dir))
	check(t, os.Rename(unpack(t, filepath.Join(folder, siteFoldersFixture)), filepath.Join(home, "site")))
	recorded := decode[siteAnswers](t, read(t, filepath.Join(folder, siteAnswersFixture)))
	n.server = startSite(n.program, home, recorded.At.Add(time.Minute))
	n.kept = recorded.Kept
	n.exchanges = recorded.Exchanges
	return n
}

// credentials are the members of a request that signs one of the staff in.
func credentials(name string) string {
	return fmt.Sprintf(`"email":"%s@example.org","password":%q`, name, staffPassword)
}

func qashStaff(name string) map[string]string {
	return map[string]string{"X-Admin-Token": name + "-" + qashOperator}
}

// resolutionBy signs an officer of VirtuOZ in, and returns their call that refunds the disputed trade.
func (s *server) resolutionBy(name string) call {
	s.send(call{Request: "POST /api/v1/auth/login", Body: `{` + credentials(name) + `}`, Keep: keep("OFFICER", "access_token")})
	return call{Request: "POST /api/v1/escrow/$TRADE/dispute/resolve", Header: bearer("OFFICER"), Body: `{"outcome":"refund_to_buyer","note":"Nothing was sent."}`}
}

// enterVaultsPay signs a credential in, and returns the headers of its calls.
func (s *server) enterVaultsPay(id, secret string) map[string]string {
	device := map[string]string{"X-Device-Os": "SAAS", "X-Device-Id": "17", "X-Enable-Encryption": "false"}
	s.send(call{"POST /as/api/v1/saas-login", device, fmt.Sprintf(`{"clientId":%q,"clientSecret":%q}`, id, secret), keep("APP", "data.accessToken")})
	return merged(device, bearer("APP"))
}
