package node

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/http/admin"
	"coffer/node/findings"
	"coffer/node/membership"
	"coffer/node/pki"
	"coffer/node/transit"
	"coffer/node/variables"
)

// reportTimeout is how long a node may take to examine itself. It keeps coffer status quick while a disk or a store hangs.
const reportTimeout = 8 * time.Second

// checkup examines a running node for coffer status. See package findings.
type checkup struct {
	node       *Node
	shared     findings.Shared      // as of the start
	missing    []variables.Variable // as of the start
	keyService *transit.Watch       // nil in a rehearsal
	turn       chan struct{}        // allows one examination at a time, so they cannot pile up on a hung disk
}

func newCheckup(n *Node) *checkup {
	shared, _ := n.config.shared(n.salt) // Each examination names the files that cannot be read.
	return &checkup{node: n, shared: shared, missing: n.config.missingSecrets(), turn: make(chan struct{}, 1)}
}

// cluster collects the reports of all members, and returns the findings and to-do items that follow from them.
func (c *checkup) cluster(ctx context.Context, members []admin.Member) (found []admin.Finding, todo []admin.Todo) {
	if left := c.whyLeft(); left != "" {
		return []admin.Finding{{Name: findings.Removed, Node: c.node.dir.Identity.NodeID, Text: left}}, nil
	}
	answers := make([]findings.Answer, len(members))
	var asking sync.WaitGroup
	for i, m := range members {
		asking.Go(func() { answers[i] = findings.Answer{Member: m, Report: c.ask(ctx, m)} })
	}
	asking.Wait()
	for _, a := range answers {
		todo = append(todo, a.Todo...)
	}
	return findings.Of(answers), append(todo, c.secretsToSet()...)
}

// secretsToSet returns a to-do item for each missing secret that keeps a configured API off. It checks only this node,
// because a node with different secrets is already reported as a finding.
func (c *checkup) secretsToSet() (todo []admin.Todo) {
	v := c.node.db.Latest()
	defer v.Close()
	for _, text := range surfacesOff(c.missing, settings.Surfaces.Of(v)) {
		todo = append(todo, admin.Todo{Name: "api-secret", Text: text + ".", Manual: "docs/reference/variables.md"})
	}
	return todo
}

// whyLeft returns a message for the operator if this node was removed, or the cluster was recovered without it. Otherwise it
// returns "".
func (c *checkup) whyLeft() string {
	n := c.node
	register := membership.Register{Latest: n.db.Latest}
	switch {
	case n.exclusion.Survivor() != "":
		return "The cluster was recovered on node " + n.exclusion.Survivor() + ", and this node is no longer part of it. " +
			"Stop this node, and do not recover it. To see the cluster, run coffer status on node " + n.exclusion.Survivor() + "."
	case n.exclusion.IsRemoved() || register.Removed(n.dir.Identity.NodeID):
		return "This node was removed from the cluster. Stop this node, and do not recover it. To see the cluster, run coffer status on one of the remaining nodes."
	}
	return ""
}

func (c *checkup) ask(ctx context.Context, m admin.Member) (report findings.Report) {
	if m.ID == c.node.dir.Identity.NodeID {
		return c.report(ctx)
	}
	if !m.Reachable {
		return report
	}
	ctx, cancel := context.WithTimeout(ctx, reportTimeout+time.Second)
	defer cancel()
	text, err := c.node.cluster.AskReport(ctx, cluster.Member{ID: m.ID, Address: m.Address})
	if err == nil {
		err = json.Unmarshal(text, &report)
	}
	report.Add(findings.Unknown, "The node did not send its health report: %s. Check its log, and try again.", err)
	return report
}

// answer returns this node's report as JSON, for another member that has asked for it.
func (c *checkup) answer(ctx context.Context) ([]byte, error) { return json.Marshal(c.report(ctx)) }

func (c *checkup) report(ctx context.Context) (report findings.Report) {
	if c.node.credentials.Load() == nil || !c.node.running() {
		report.Say(findings.Unknown, "The node is starting or stopping, so it cannot be checked. Try again in a moment.")
		return report
	}
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	done := make(chan findings.Report, 1)
	select {
	case c.turn <- struct{}{}:
		c.node.beside(func(context.Context) {
			defer func() { <-c.turn }()
			done <- c.examine(ctx)
		})
	case <-ctx.Done():
	}
	select {
	case report = <-done:
	case <-ctx.Done():
		report.Say(findings.Unknown, "The node timed out while reading its own files. Check its disks and mounts.")
	}
	return report
}

func (c *checkup) examine(ctx context.Context) findings.Report {
	n := c.node
	awaitTerm(ctx, n.readiness)
	r := findings.Report{Shared: maps.Clone(c.shared)}
	next := c.examineNextStart(ctx, &r)
	c.examineCertificates(&r, next)
	c.examinePeers(ctx, &r)
	if !n.gate.Rehearsal {
		c.examineBackups(ctx, &r, next)
	}
	for _, a := range n.credentials.Load().Unraised(ctx) {
		r.Say(findings.Credentials, "The node has a problem for which the alarm "+a.Kind+" is not raised yet: "+a.Reason+".")
	}
	if reasons := n.readiness().reasons(coffer.RoleAny); len(reasons) > 0 {
		r.Say(findings.Clients, "The node is not ready to serve requests: "+strings.Join(reasons, "; ")+".")
	}
	if n.db.Scrubbed().IsZero() {
		r.Say(findings.Unknown, "The node is still checking its database (state.db) for damage, as it does after every start. Wait until it has finished.")
	}
	return r
}

// termTimeout is how long a new leader may take to begin its term before the delay is reported as a finding. It is short
// enough to leave the rest of reportTimeout for checking the offsite store.
const termTimeout = 2 * time.Second

// awaitTerm waits up to termTimeout for a newly elected leader to begin its term, because the node is not ready until then.
func awaitTerm(ctx context.Context, look func() readiness) {
	ctx, cancel := context.WithTimeout(ctx, termTimeout)
	defer cancel()
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for now := look(); now.leads && !now.prepared; now = look() {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
	}
}

// formerNodeSilence is how long a former member must go without trying to connect before it counts as stopped. A former
// member that is still running tries every second.
const formerNodeSilence = 5 * time.Second

func (c *checkup) examinePeers(ctx context.Context, r *findings.Report) {
	n := c.node
	for _, m := range n.members.Peers(ctx).Members {
		if !m.Reachable {
			r.Silent = append(r.Silent, m.ID)
		}
		if m.ID == n.dir.Identity.NodeID && n.port != nil && m.Address != n.members.Address {
			r.Say(findings.Silent, "The node is running at "+n.members.Address+", but the cluster lists it at "+m.Address+
				". If the node is also running at the listed address, stop the copy at "+n.members.Address+".")
		}
	}
	v := n.db.Latest()
	defer v.Close()
	epochs := fsm.Epochs(v)
	for _, m := range fsm.Members(v) {
		isLost := m.Removed != 0 && len(epochs) > 0 && m.Removed <= epochs[len(epochs)-1].Time
		if isLost && time.Since(n.cluster.LastRefused(m.ID)) < formerNodeSilence {
			r.Say(findings.FormerNode, "Node "+m.ID+" was left out when the cluster was recovered, but is still running. "+
				"Stop that node, and check whether it has accepted payments since the recovery.")
		}
	}
}

func (c *checkup) examineBackups(ctx context.Context, r *findings.Report, next *Config) {
	n := c.node
	r.Add(findings.Backups, "The node's scheduled backups have a problem: %s.", n.backups.Check())
	if next.Backups.Dir != n.config.Backups.Dir && next.Backups.Dir != "" {
		r.Add(findings.Backups, "After a restart, the node's scheduled backups would fail: %s.", n.backups.CheckDir(next.Backups.Dir))
	}
	if plain := n.backups.PlainBackups(); len(plain) > 0 {
		r.Todo = append(r.Todo, admin.Todo{
			Name: "plain-backups", Manual: "docs/operate/backups.md",
			Text: fmt.Sprintf("%s on node %s has unencrypted backups, which anybody with the files can read: %d, such as %s. Delete them once you no longer need them.",
				n.config.Backups.Dir, n.dir.Identity.NodeID, len(plain), plain[0]),
		})
	}
	if n.config.Offsite.URL == "" {
		if n.backups.OmitsArchive() {
			r.Todo = append(r.Todo, admin.Todo{
				Name: "archive-backup", Manual: "docs/operate/backups.md#archived-history",
				Text: "Archived history is in no backup of node " + n.dir.Identity.NodeID + ". Set COFFER_OFFSITE, or set COFFER_BACKUP_DIR and finalize any pending upgrade.",
			})
		}
		return
	}
	ctx, cancel := context.WithTimeout(ctx, storeLookTimeout)
	defer cancel()
	id, err := n.site.Check(ctx)
	r.Add(findings.Offsite, "The offsite store, which keeps the backups at another site, has a problem: %s.", err)
	if err != nil {
		return
	}
	r.Shared["the store of COFFER_OFFSITE"] = id
	if n.site.OwesComparison(n.dir) {
		r.Say(findings.Unknown, "The node was recovered, and has not yet checked whether the offsite store has entries that the node lacks. Try again in a moment.")
	}
	if next.Offsite.URL != "" {
		_, err = n.site.Open(ctx, next.Offsite.Address)
		r.Add(findings.Offsite, "After a restart, the node could not use the offsite store: %s. Fix this before you restart the node.", err)
	}
}

func (c *checkup) examineCertificates(r *findings.Report, next *Config) {
	n := c.node
	if trusted, err := pki.Trusted(n.dir); err == nil {
		r.Shared["the cluster's authorities in secrets/ca.crt"] = fmt.Sprintf("%x", sha256.Sum256(bytes.Join(trusted, nil)))
	}
	if n.port != nil && n.dir.Has(pki.SecretFile(pki.AuthorityKeyFile)) {
		_, err := pki.ReadAuthority(n.dir)
		r.Add(findings.Credentials, "The node cannot add nodes or renew certificates, because it cannot use the cluster's certificate authority: %s. "+
			"If secrets/ca.key is the wrong key, move that file away. A voting node then fetches the key again from the other nodes.", err)
	}
	inUse := n.public.Load()
	if inUse == nil {
		return
	}
	const remedy = " Put the correct certificate and key files back, or run coffer cert renew --config FILE --recovery DIR."
	unusable := pki.CheckServer(inUse, n.config.clientHost(inUse), time.Now())
	r.Add(findings.Clients, "Clients reject the node's TLS certificate: %s."+remedy, unusable)
	onDisk, err := next.loadKeyPair()
	if err != nil {
		onDisk = *inUse // examineNextStart has already reported the error.
	}
	if unusable == nil {
		err = cmp.Or(pki.CheckServer(&onDisk, next.clientHost(&onDisk), time.Now()), pki.CheckSuccessor(inUse, &onDisk))
		r.Add(findings.Clients, "After a restart, clients would reject the node's TLS certificate: %s."+remedy, err)
		if err == nil {
			inUse = &onDisk // The node will load the certificate on disk within seconds.
		}
	}
	id := n.dir.Identity.NodeID
	if authority, isOwn := pki.ServerAuthority(inUse); isOwn {
		r.Todo = append(r.Todo, admin.Todo{
			Name: "own-authority", Manual: "docs/operate/keys.md#renew-the-certificates",
			Text: "Node " + id + " has its own certificate authority. Make clients trust the ca.pem in its configuration bundle, " +
				"or run coffer cert renew --config FILE --recovery DIR on that node.",
		})
	} else {
		r.Shared["the authority of the API's certificate"] = authority
	}
	for _, file := range next.Setup.RootKeyFiles() {
		r.Todo = append(r.Todo, admin.Todo{
			Name: "root-key", Manual: "docs/operate/keys.md#renew-the-certificates",
			Text: file + " on node " + id + " is the private key of the certificate authority (ca.pem), which only the recovery folder should hold. " +
				"To remove the key, run coffer cert renew --config FILE --recovery DIR on that node.",
		})
	}
}
