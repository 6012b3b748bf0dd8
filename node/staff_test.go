package node

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/admin"
	"coffer/http/console"
	"coffer/ledgerchain"
)

func TestTheClusterPageFollowsThreeNodesDownToOne(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t)
	first := nodes["node-1"]
	defer first.end(t)
	c.promoteBoth(nodes)
	saule := newClient(first.URL()).register(t, "saule@example.org", 0)
	if _, err := c.o.ChangeUser(t.Context(), "grant", identity.AEVION, saule.email, identity.OnCall); err != nil {
		t.Fatal(err)
	}
	jar, _ := cookiejar.New(nil)
	browser, address := &http.Client{Jar: jar}, first.URL()+"/console/cluster"
	text := func(r *http.Response, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		page, _ := io.ReadAll(r.Body) // a part lacks what is looked for
		return string(page)
	}
	says := func(texts ...string) {
		t.Helper()
		for _, words := range texts {
			eventually(t, "the page says "+words, func() bool {
				<-time.After(20 * time.Millisecond) // within the rate limit
				return strings.Contains(text(browser.Get(address)), words)
			})
		}
	}
	text(browser.PostForm(first.URL()+"/console/sign-in", url.Values{"email": {saule.email}, "password": {password}}))
	first.sample()
	says("All 3 nodes are healthy", "If 1 node fails, payments continue", "Change leader…", "99th percentile")

	text(browser.PostForm(address, url.Values{"node": {"node-2"}, "reason": {"A new kernel"}}))
	eventually(t, "node-2 leads", func() bool { return first.cluster.Status().Leader == "node-2" })
	first.sample()
	says("leader changes. Latest: node node-2")
	if record := text(browser.Get(first.URL() + "/console/record?q=saule+leader")); !strings.Contains(record, "A new kernel") {
		t.Errorf("the change is not on the record:\n%s", record)
	}

	stream, to := io.Pipe()
	go func() {
		_, err := first.Backup(t.Context(), to, admin.BackupOrder{})
		to.CloseWithError(err)
	}()
	says("<progress")
	nodes["node-3"].end(t)
	says("Only 2 of 3 nodes are healthy", "the cluster loses its majority", "coffer cluster remove node-3")
	if _, err := io.Copy(io.Discard, stream); err != nil {
		t.Error(err)
	}
	first.raiseAlarm(fsm.Diverged, "another digest")
	says("1 alarm is raised", "another digest", "coffer alarm disarm diverged node-1")
	nodes["node-2"].end(t)
	says("This node cannot reach a leader", "node-2 does not answer", "Last completed backup")
}

func TestAVerificationComparesTheRoot(t *testing.T) {
	t.Parallel()
	h := mustHost(t, t.TempDir())
	defer h.end(t)
	c := newClient(h.URL())
	ann := c.register(t, "ann@example.org", 1, "KZT")
	must[struct{}](t, c, "POST", "/api/qpaynet/deposit", ann.token, `{"walletId":"`+ann.purses[0].id+`","amountKzt":5}`)
	v := h.db.Latest()
	end, err := ledgerchain.StateOf(v)
	if v.Close(); err != nil {
		t.Fatal(err)
	}
	end.Tree = ledgerchain.Tree{}
	if scan, err := h.scanUpTo(h.dir.Identity.LedgerID, &end); err != nil || scan.OK || scan.Reason != string(ledgerchain.RootMismatch) {
		t.Errorf("another root gives %+v, %v", scan, err)
	}
}

func TestSamplesKeepTheWritesOfOneHour(t *testing.T) {
	var s samples
	m, now := newMetrics("test"), time.Now()
	for range console.SamplesKept + 5 {
		for range 29 {
			m.answered("aevion", "POST /transfer", 200, time.Millisecond)
		}
		m.answered("qash", "DELETE /key", 503, time.Second)
		m.answered("aevion", "GET /wallets", 200, time.Minute)
		m.answered("console", "POST /console/backup", 200, time.Minute)
		counts, err := m.writes()
		if err != nil {
			t.Fatal(err)
		}
		now = now.Add(console.SampleStep)
		s.add(now, "a", counts)
	}
	list := s.list()
	last := list[len(list)-1]
	if len(list) != console.SamplesKept || !last.At.Equal(now) || now.Sub(list[0].At) != time.Hour-console.SampleStep {
		t.Errorf("%d samples reach from %v to %v", len(list), list[0].At, last.At)
	}
	if last.Rate != 2 || last.Median < 0.0007 || last.Median > 0.002 || last.P99 < 0.4 || last.P99 > 1.2 {
		t.Errorf("the last sample is %+v", last)
	}
}
