package operator

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"coffer/http/admin"
	"coffer/node/adminsocket"
	"coffer/node/display"
	"coffer/store/visible"
)

// Members returns all nodes of the cluster as a node sees them.
func (o *Operator) Members(ctx context.Context) (m admin.Members, err error) {
	return m, o.Call(ctx, http.MethodGet, "/admin/v1/cluster", nil, &m)
}

// ChangeMembers promotes, demotes or removes nodes and returns the index of the
// new membership. It happens only to that of a log entry, 0 for the one that the
// leader has: the node that is asked may be a moment behind.
func (o *Operator) ChangeMembers(ctx context.Context, verb string, previous int64, nodes ...string) (index uint64, err error) {
	var done admin.MemberChanged
	err = o.Call(ctx, http.MethodPost, "/admin/v1/cluster/"+verb, admin.MemberChange{Nodes: nodes, PrevIndex: previous}, &done)
	return done.Index, err
}

// TransferLeadership lets another voter lead; without a name the cluster chooses.
func (o *Operator) TransferLeadership(ctx context.Context, node string) error {
	return o.Call(ctx, http.MethodPost, "/admin/v1/cluster/transfer", admin.Transfer{Node: node}, &struct{}{})
}

// FinalizeUpgrade puts a state-machine version in force.
func (o *Operator) FinalizeUpgrade(ctx context.Context, wanted admin.Finalize) error {
	return o.Call(ctx, http.MethodPost, "/admin/v1/cluster/finalize-upgrade", wanted, &struct{}{})
}

// Alarms lists what is raised.
func (o *Operator) Alarms(ctx context.Context) (a admin.Alarms, err error) {
	return a, o.Call(ctx, http.MethodGet, "/admin/v1/alarms", nil, &a)
}

// Disarm ends an alarm.
func (o *Operator) Disarm(ctx context.Context, kind, node string) error {
	return o.Call(ctx, http.MethodPost, "/admin/v1/alarms/disarm", admin.Disarm{Kind: kind, Node: node}, &struct{}{})
}

// Backup writes a hot copy of the node's state. What was written must be thrown
// away after an error.
func (o *Operator) Backup(ctx context.Context, to io.Writer, order admin.BackupOrder, progress func(received int64)) (sum string, err error) {
	response, err := o.stream(ctx, http.MethodGet, "/admin/v1/backup?"+order.Query().Encode(), nil)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	hash := sha256.New()
	if _, err := io.Copy(io.MultiWriter(to, hash, &counter{progress: progress}), response.Body); err != nil {
		return "", fmt.Errorf("receive backup: %w", err)
	}
	sum = hex.EncodeToString(hash.Sum(nil))
	if told := response.Trailer.Get(backupTrailer); told != sum {
		return "", fmt.Errorf("the backup arrived incomplete or damaged: its SHA-256 is %s, but the node reports %q. Create the backup again", sum, told)
	}
	return sum, nil
}

// stream asks for an answer of any length, whose body the caller closes.
func (o *Operator) stream(ctx context.Context, method, path string, body io.Reader) (*http.Response, error) {
	if err := o.caller().CheckReason(); err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, method, "http://admin"+path, body)
	if err != nil {
		return nil, err
	}
	o.caller().Sign(request)
	response, err := o.streaming.Do(request)
	if err != nil {
		return nil, o.caller().Unreachable(err)
	}
	if response.StatusCode >= http.StatusMultipleChoices {
		text, err := io.ReadAll(io.LimitReader(response.Body, 1<<16))
		return nil, errors.Join(adminsocket.Refusal(response.StatusCode, text), err, response.Body.Close())
	}
	return response, nil
}

const backupTrailer = "Coffer-Backup-Sha256"

// counter counts what passes.
type counter struct {
	progress func(int64)
	passed   int64
}

func (c *counter) Write(p []byte) (int, error) {
	c.passed += int64(len(p))
	if c.progress != nil {
		c.progress(c.passed)
	}
	return len(p), nil
}

// ShowCluster prints the members as a table.
func ShowCluster(ctx context.Context, dataDir string, out io.Writer) error {
	o := NewOperator(dataDir)
	m, err := o.Members(ctx)
	if err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("NODE", "ADDRESS", "VOTE", "STATE", "TERM", "LAST", "APPLIED", "LAG", "DIGEST", "RTT", "CLOCK", "DISK FREE", "MACHINE", "VERSION", "ALARMS")
	var newest uint64
	for _, one := range m.Members {
		newest = max(newest, one.LastIndex)
	}
	for _, one := range m.Members {
		vote := map[bool]string{true: "voter", false: "-"}[one.Voter]
		if !one.Reachable {
			table.Printf("%s\t%s\t%s\tunreachable: %s\n", one.ID, one.Address, vote, one.Problem)
			continue
		}
		table.Printf("%s\t%s\t%s\t%s\t%d\t%d\t%d\t%d\t%s\t%.1f ms\t%+.1f ms\t%.1f GiB\t%s\t%s\t%s\n", one.ID, one.Address, vote,
			one.State, one.Term, one.LastIndex, one.Applied, newest-min(newest, one.Applied), digestLabel(one), one.RoundTrip, one.Offset,
			float64(one.DiskFree)/(1<<30), one.Machine, one.Version, display.OrDash(strings.Join(one.Alarms, ", ")))
	}
	table.Printf("membership of entry %d, leader %s\n", m.Index, display.OrDash(m.Leader))
	if m.Rehearsal {
		table.Row("this node is a test restore: it contacts no outside service, and never becomes a live node")
	}
	if err := table.Flush(); err != nil {
		return err
	}
	if _, err := visible.WriteLines(out, voterWarning(m.Members)); err != nil {
		return err
	}
	return showUpgrade(ctx, o, out)
}

func digestLabel(m admin.Member) string {
	if len(m.Digest) < 8 {
		return "-"
	}
	return fmt.Sprintf("%s@%d", m.Digest[:8], m.DigestAt)
}

// ShowMembers prints one line per member: id, address, voter or not.
func ShowMembers(ctx context.Context, dataDir string, out io.Writer) error {
	m, err := NewOperator(dataDir).Members(ctx)
	if err != nil {
		return err
	}
	for _, one := range m.Members {
		if _, err := visible.Fprintf(out, "%s %s %s\n", one.ID, one.Address, roleOf(one, m.Leader)); err != nil {
			return err
		}
	}
	return nil
}
