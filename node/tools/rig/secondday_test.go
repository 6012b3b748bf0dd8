//go:build linux

package rig

import (
	"bytes"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/datadir"
)

// leaveBehind stops c, lets the other two take a payment, and kills them. With a store, that has the payment.
func leaveBehind(t *testing.T, hasStore bool) (a, b, c *machine) {
	s := newInstallation(t, "a b c", hasStore)
	for _, h := range s.machines {
		h.set("COFFER_OFFSITE_WAIT", strconv.FormatBool(hasStore))
	}
	s.up()
	a, b, c = s.machines[0], s.machines[1], s.machines[2]
	c.pay()
	c.stop()
	a.pay()
	c.expect(3, "--ignore-peers", c.recovering()...)
	a.kill()
	c.expect(3, "--ignore-peers", c.recovering()...)
	b.kill()
	return a, b, c
}

func checkSuperseded(a, b *machine) {
	a.launch()
	b.launch()
	Eventually(a.t, "the lost nodes stop", func() bool {
		raised, _ := operator.NewOperator(a.data()).Alarms(a.t.Context()) // It is asked again.
		return slices.ContainsFunc(raised.Alarms, func(alarm admin.Alarm) bool { return alarm.Kind == fsm.Superseded })
	})
	status, answer := a.try("/ledger/v1/transactions", a.key, a.nextPayment())
	if status != http.StatusServiceUnavailable {
		a.t.Errorf("a lost node answers a payment with %d %s", status, answer)
	}
}

func TestRecoverReplaysTheStoreAndShutsTheLostNodesOut(t *testing.T) {
	t.Parallel()
	a, b, c := leaveBehind(t, true)
	before := c.must("recover", "--inspect")
	c.expect(0, "The offsite store has writes that this node lacks", c.recovering("--dry-run")...)
	if after := c.must("recover", "--inspect"); after != before {
		t.Errorf("a dry run has changed %s to %s", before, after)
	}
	c.expect(0, `"storeTo"`, c.recovering()...)
	b.expect(3, "has already taken over (as epoch 2)", b.recovering()...)
	checkSuperseded(a, b)
	a.kill()
	b.kill()
	c.must("check")
	c.launch()
	c.pay()
	c.await("not_signing")
	c.must("audit", "begin-origin")
	c.awaitWell()
}

func TestARecoveryWithoutTheStoreRaisesAnAlarmForWhatThatHas(t *testing.T) {
	t.Parallel()
	_, _, c := leaveBehind(t, true)
	check(t, os.Rename(c.dir+"/store", c.dir+"/away"))
	c.expect(0, "Could not ask the offsite store", c.recovering()...)
	c.restart()
	check(t, os.Rename(c.dir+"/away", c.dir+"/store"))
	c.await("ALARM unrecovered epoch-2: the recovery continued from entry 1:")
}

func TestLostNodesStopWhenTheyReachTheSurvivor(t *testing.T) {
	t.Parallel()
	a, b, c := leaveBehind(t, false)
	c.expect(0, "Could not ask node a", c.recovering()...)
	c.paid--
	c.launch()
	c.pay()
	b.expect(3, "was already recovered, and is running", b.recovering()...)
	checkSuperseded(a, b)
	a.await("recovered on node c, and this node is no longer part")
	a.expect(3, "This alarm cannot be cleared", "alarm", "disarm", fsm.Superseded, a.clusterID())
	c.await("Node a was left out when the cluster was recovered")
	c.pay()
}

func TestOneNodeBecomesThreeAndEachIsReplaced(t *testing.T) {
	t.Parallel()
	s := newInstallation(t, "", false).up()
	a, b, c := s.machines[0], s.newMachine("b", s.nextIP()), s.newMachine("c", s.nextIP())
	a.expect(2, "--cluster-addr", "cluster", "add", b.named())
	a.expect(3, "--recovery DIR", "cluster", "add", b.named(), "--cluster-addr", a.address())
	a.add([]*machine{b, c}, "--cluster-addr", a.address(), "--recovery", s.safe())
	b.launch()
	a.restart()
	c.launch()
	c.awaitWell()
	if bytes.Equal(s.read(b.home+"/etc/api.key"), s.read(c.home+"/etc/api.key")) {
		t.Error("two machines have the same key")
	}
	s.runCopyOf(b)

	// A dead machine is replaced at its address, and a running one without the recovery folder.
	c.kill()
	b.pay()
	d, e := s.newMachine("d", c.ip), s.newMachine("e", s.nextIP())
	b.expect(3, "--replaces c", "cluster", "add", d.named(), "--recovery", s.safe(), "--out", "added")
	b.add([]*machine{d}, "--replaces", "c", "--recovery", s.safe())
	d.launch()
	d.awaitWell()
	d.add([]*machine{e}, "--replaces", "a", "--new-authority")
	s.trusted.AppendCertsFromPEM(s.read(e.home + "/etc/ca.pem"))
	e.launch()
	e.awaitWell()
	a.await("This node was removed")
	a.stop()
	a.expect(3, "--ignore-peers", a.recovering()...)

	d.moveTo(s.nextIP())
	d.await("clients would reject the node's TLS certificate")
	d.expect(0, "run this again with --recovery DIR", "cert", "renew")
	d.must("cert", "renew", "--recovery", s.safe())
	d.restart()
	d.awaitWell()
	b.kill()
	d.pay()
	e.pay()
}

func TestATakeOverGrowsToThreeAndGivesTheRootKeyBack(t *testing.T) {
	t.Parallel()
	s := newInstallation(t, "a", true).up()
	s.machines[0].stop()
	n, b, c := s.newMachine("new", "127.0.0.1"), s.newMachine("b", s.nextIP()), s.newMachine("c", s.nextIP())
	n.install(s.safe())
	n.must("backup", "restore", s.store, "--take-over")
	n.launch()
	n.awaitWell()
	n.await("issuer.key on node")
	n.add([]*machine{b, c}, "--cluster-addr", n.address())
	n.expect(3, "may be the only copy", "cert", "renew", "--recovery", n.home+"/etc")
	n.expect(3, "may be the only copy", "cert", "renew", "--new-authority")
	n.must("cert", "renew", "--recovery", s.safe())
	n.restart()
	b.launch()
	c.launch()
	c.awaitWell()
	for _, h := range []*machine{n, b, c} {
		h.pay()
		if bytes.Equal(s.read(h.home+"/etc/issuer.key"), s.read(s.safe()+"/issuer.key")) || strings.Contains(h.status(), "issuer.key") {
			t.Errorf("%s has the key of ca.pem, or says so", h.name)
		}
	}
}

func TestAJoinTokenAloneYieldsNoSigningKeyAndOutlastsAFailedJoin(t *testing.T) {
	t.Parallel()
	s := newInstallation(t, "a", false)
	a, b := s.machines[0], s.newMachine("b", s.nextIP())
	a.set("COFFER_LOG_KEY_FILE", "")
	a.set("COFFER_SNAPSHOT_KEY_FILE", "")
	a.must("init")
	a.must("audit", "make-keys")
	s.up()
	join := func(token, address string) []string {
		return []string{"join", "--token", token, "--peer", a.address(), "--cluster-addr", address, "--node-id", "b"}
	}
	check(t, os.WriteFile(b.config(), nil, 0o600))
	leaked := a.must("token", "create")
	a.must("token", "revoke", leaked)
	b.expect(3, "token_invalid", join(leaked, b.address())...)

	token := a.must("token", "create")
	b.expect(3, "node a already has the address", join(token, a.address())...)
	b.set("COFFER_DATA_KEY", datadir.RandomHex(32))
	b.expect(3, "with the same token", join(token, b.address())...)
	b.set("COFFER_DATA_KEY", "")
	b.must(join(token, b.address())...)
	key := s.read(a.data() + "/secrets/log.key")
	if exec.Command("grep", "-rqF", "--", string(bytes.TrimSpace(key)), b.data()).Run() == nil {
		t.Error("the token has fetched the key")
	}
	b.install(a.home + "/etc")
	b.moveTo(b.ip)
	b.restart()
	if !bytes.Equal(s.read(b.data()+"/secrets/log.key"), key) {
		t.Error("the node has the secrets, and another key")
	}
}

func TestAFindingChangesTheExitCodeAndNeverReadiness(t *testing.T) {
	t.Parallel()
	a := newInstallation(t, "a", false).up().machines[0]
	check(t, os.WriteFile(a.home+"/etc/data", []byte(datadir.RandomHex(32)), 0o600))
	a.expect(1, "PROBLEM a: The node would fail to restart", "status")
	a.call("/readyz", "", "")
	a.expect(1, `"well": false`, "status", "--json")
	a.install(a.dir + "/site/a")
	check(t, os.Truncate(a.home+"/etc/api.crt", int64(len(a.read(a.home+"/etc/api.crt"))-200)))
	Eventually(t, "the certificate is refused", func() bool { return bytes.Contains(a.read(a.home+"/log"), []byte("cut off or damaged")) })
	a.pay()
	a.await("After a restart, clients would reject the node's TLS certificate")
	a.install(a.dir + "/site/a")
	check(t, os.RemoveAll(a.home+"/backups"))
	a.restart()
	a.await("Fix the scheduled backups")
	a.expect(1, "The node's scheduled backups have a problem", "status")
	check(t, os.Mkdir(a.home+"/backups", 0o700))
	a.awaitWell()

	log, err := os.OpenFile(a.data()+"/raft.db", os.O_WRONLY, 0)
	check(t, err)
	older := a.read(log.Name())
	a.pay()
	_, err = log.Write(older)
	check(t, errors.Join(err, log.Close()))
	if status := a.status(); strings.Contains(status, allIsWell) {
		t.Errorf("with an older raft.db: %s", status)
	}
}

func TestRecoverRefusesANodeWhoseRemovalOnlyTheStoreKnows(t *testing.T) {
	t.Parallel()
	s := newInstallation(t, "a b c", true).up()
	a, b, c := s.machines[0], s.machines[1], s.machines[2]
	c.stop()
	a.pay()
	for _, h := range []*machine{a, b} {
		for _, leaving := range []string{"a", "b"} {
			h.expect(3, "refused as unsafe: remove ["+leaving+"]: too few", "cluster", "remove", leaving)
		}
	}
	a.must("cluster", "remove", "c")
	a.pay()
	a.await("is 0.0 s behind")
	a.stop()
	b.kill()
	c.expect(3, "shows that node c was removed", c.recovering()...)
	c.expect(0, "--ignore-store is given", c.recovering("--ignore-store")...)
}
