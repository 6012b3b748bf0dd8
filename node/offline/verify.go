package offline

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/snapshot"
	"coffer/snapshot/audit"
	"coffer/store"
)

// The exit codes of verify (audit trail, section 10).
const (
	VerifyOK       = 0
	VerifyUsage    = 1 // usage or I/O
	VerifyPolicy   = 2 // signature or policy
	VerifyTree     = 3
	VerifyChain    = 4 // chain or commitment
	VerifyAccounts = 5
	VerifyDamaged  = 7 // damaged file, row, index or invariant
)

// Verification describes what to verify: the files of a stopped node.
type Verification struct {
	DataDir  string
	Salt     keystore.Secret                        // without it keyed hashes are not checked
	Only     []string                               // names of checks; empty for all
	Progress func(check string, done, total uint64) // may be nil
	Archive  Archive
	Policy   *audit.Policy // without it no signature is checked
	Cores    int           // all when zero
}

// Check is one line of a verification.
type Check struct {
	Name    string  `json:"name"`
	OK      bool    `json:"ok"`
	Rows    uint64  `json:"rows"`
	Seconds float64 `json:"seconds"`
	Note    string  `json:"note,omitempty"`
	Code    int     `json:"-"` // exit code when it fails
	// Skipped says that the check was made only in part. OK is true then, unless that part has failed.
	Skipped bool `json:"skipped,omitzero"`
	// Problems are what is wrong, the first few of them.
	Problems []string `json:"problems,omitempty"`
	// Fault is the first bad entry of the chain.
	Fault *BadEntry `json:"fault,omitempty"`
}

// BadEntry is the first entry of the chain that is not what it must be.
type BadEntry struct {
	Index    uint64             `json:"index"`
	Reason   ledgerchain.Reason `json:"reason"`
	Expected string             `json:"expected"`
	Found    string             `json:"found"`
}

// VerifyReport is the result of a verification.
type VerifyReport struct {
	DataDir  string  `json:"dataDir"`
	NodeID   string  `json:"nodeId"`
	LedgerID string  `json:"ledgerId"`
	Index    uint64  `json:"index"` // log entry whose state the file holds; what follows is replayed
	Entries  uint64  `json:"entries"`
	HeadHash string  `json:"headHash"`
	RootHash string  `json:"rootHash"`
	OK       bool    `json:"ok"`
	ExitCode int     `json:"exitCode"`
	Checks   []Check `json:"checks"`

	NotCovered []rules.Gap `json:"notCovered,omitempty"` // unless a check has failed
}

// Code is the exit code: the first failed check decides.
func (r *VerifyReport) Code() int {
	failed := slices.IndexFunc(r.Checks, func(c Check) bool { return !c.OK })
	if failed < 0 {
		return VerifyOK
	}
	return r.Checks[failed].Code
}

// check is one kind of verification.
type check struct {
	name string
	code int
	run  func(*verifier, *Check) error
}

// checks stand in the order in which they run and decide.
var checks = []check{
	{"pages", VerifyDamaged, (*verifier).pages},
	{"rows", VerifyDamaged, (*verifier).rows},
	{"log", VerifyDamaged, (*verifier).log},
	{"chain", VerifyChain, (*verifier).chain},
	{"tree", VerifyTree, (*verifier).tree},
	{"balances", VerifyAccounts, (*verifier).balances},
	{"invariants", VerifyDamaged, (*verifier).invariants},
}

// checksOfMeaning are those that say whether the rows follow from the chain, whatever file holds them.
var checksOfMeaning = []string{"rows", "chain", "tree", "balances", "invariants"}

// CheckNames lists what can be verified.
func CheckNames() []string {
	names := make([]string, len(checks))
	for i, c := range checks {
		names[i] = c.name
	}
	return names
}

// verifier works on one opened state file.
type verifier struct {
	ctx    context.Context
	given  Verification
	db     *store.DB
	view   *store.View
	salts  *ledgerchain.KeyRing
	report *VerifyReport
	pass   *pass  // see readChain
	signed uint64 // how many entries the policy has accepted

	lacksArchive bool // something was left out that needs the archive

	identity datadir.Identity // as node.json has it
}

// Verify recomputes everything that can be recomputed from the files of a
// stopped node. It changes nothing and refuses a directory in use. Damage is in
// the report; an error means that there was nothing to verify.
func Verify(ctx context.Context, given Verification) (*VerifyReport, error) {
	report := &VerifyReport{DataDir: given.DataDir}
	identity, err := datadir.ReadIdentity(given.DataDir)
	var damaged *exit.RefusedError
	if errors.As(err, &damaged) {
		return report, report.unreadable(err)
	}
	if err != nil {
		return nil, err
	}
	report.NodeID, report.LedgerID = identity.NodeID, identity.LedgerID
	if err := datadir.CheckRelease(given.DataDir); err != nil {
		return nil, err // data that is too old is no finding of damage
	}
	unlock, err := datadir.LockToRead(given.DataDir)
	if err != nil {
		return nil, err
	}
	defer unlock()
	salts, err := keystore.KeyRing(given.Salt)
	if err != nil {
		return nil, err
	}
	if err := missing(given.DataDir, identity); err != nil {
		return report, report.unreadable(err)
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return nil, err
	}
	db, err := store.Inspect(store.Options{Path: filepath.Join(given.DataDir, datadir.StateFile), Schema: schema, Stamp: identity.Stamp()})
	if err != nil {
		return report, report.unreadable(err)
	}
	db.Mount(given.Archive.Dir)
	v := &verifier{ctx: ctx, given: given, db: db, view: db.Latest(), salts: salts, report: report, identity: identity}
	err = v.run()
	v.view.Close()
	if damage, isMarked := datadir.ReadDamage(given.DataDir); isMarked {
		report.Checks = append(report.Checks, Check{Name: "mark", Code: VerifyDamaged, Problems: strings.Split(damage.Err().Error(), "\n")})
	}
	return report, errors.Join(err, db.Close())
}

// missing reports files that must be there once a node has run.
func missing(dir string, i datadir.Identity) error {
	for _, name := range []string{datadir.StateFile, datadir.LogFile} {
		_, err := os.Stat(filepath.Join(dir, name))
		if errors.Is(err, os.ErrNotExist) && i.Started {
			return exit.Refused("%s has vanished from %s", name, dir)
		}
		if err != nil {
			return fmt.Errorf("open data directory: %w", err)
		}
	}
	return nil
}

// unreadable notes damage that keeps the files from being verified at all. What
// the system refuses is no damage but an error.
func (r *VerifyReport) unreadable(err error) error {
	var system *fs.PathError
	if errors.As(err, &system) || errors.Is(err, store.ErrInUse) || errors.As(err, new(*store.TooNewError)) {
		return err
	}
	r.Checks = []Check{{Name: "open", Code: VerifyDamaged, Problems: []string{err.Error()}}}
	return nil
}

func (v *verifier) run() error {
	v.describe()
	v.lacksArchive = v.skipsArchive() && slices.ContainsFunc(archive.Histories(), func(h store.History) bool { return h.Journal.First(v.view) > 0 })
	wanted := slices.DeleteFunc(slices.Clone(checks), func(c check) bool { return !v.wanted(c.name) })
	if v.given.Policy != nil {
		wanted = slices.Insert(wanted, 0, check{"checkpoint", VerifyPolicy, (*verifier).signatures})
	}
	for _, c := range wanted {
		v.progress(c.name, 0, 0)
		done := Check{Name: c.name, OK: true, Code: c.code}
		started := time.Now()
		err := v.judge(&done, catch(func() error { return c.run(v, &done) }))
		done.Seconds = time.Since(started).Seconds()
		if err != nil {
			return err
		}
		done.OK = len(done.Problems) == 0
		v.report.Checks = append(v.report.Checks, done)
	}
	if v.ctx.Err() != nil || v.report.Code() != VerifyOK {
		return v.ctx.Err()
	}
	return catch(func() error {
		v.report.NotCovered = v.notCovered()
		return nil
	})
}

// describe fills in what the file says about itself, as far as it can be read;
// what cannot is for the checks to report.
func (v *verifier) describe() {
	v.report.Index = v.view.Index()
	defer func() { _ = recover() }()
	v.report.Entries = ledgerchain.Size(v.view)
	if state, err := ledgerchain.StateOf(v.view); err == nil {
		v.report.HeadHash, v.report.RootHash = state.Head.Chain.String(), state.Tree.Root().String()
	}
}

func (v *verifier) wanted(name string) bool {
	return len(v.given.Only) == 0 || slices.Contains(v.given.Only, name)
}

// judge notes what a part of a check has found. It returns the errors that leave the files without a verdict.
func (v *verifier) judge(done *Check, err error) error {
	if found, ok := errors.AsType[finding](err); ok {
		done.add(found)
		return nil
	}
	if lacking, ok := errors.AsType[*store.ArchiveError](err); ok {
		return v.lacks(lacking, done)
	}
	return err
}

const shownProblems = 20

func (c *Check) addFault(f *ledgerchain.Fault) {
	c.Fault = &BadEntry{Index: f.Index, Reason: f.Reason, Expected: f.Expected, Found: f.Found}
	c.add(f)
}

func (c *Check) addNote(note string) { c.Note = strings.TrimPrefix(c.Note+"; "+note, "; ") }

func (c *Check) add(err error) {
	if len(c.Problems) < shownProblems {
		c.Problems = append(c.Problems, err.Error())
	}
}

func (v *verifier) progress(name string, done, total uint64) {
	if v.given.Progress != nil {
		v.given.Progress(name, done, total)
	}
}

func (v *verifier) pages(done *Check) error {
	v.view.CheckPages(func(err error) { done.add(err) })
	return nil
}

func (v *verifier) rows(done *Check) error {
	parts := v.view.CheckParts(func(p store.Problem) { done.add(p) })
	results := make([]Check, len(parts))
	var tasks []func() error
	for i, part := range parts {
		tasks = append(tasks, func() error {
			results[i].Rows = part(func(p store.Problem) { results[i].add(p) }).Rows
			return nil
		})
	}
	err := v.sideBySide(done, tasks)
	for _, result := range results {
		done.Rows += result.Rows
		for _, problem := range result.Problems {
			done.add(errors.New(problem))
		}
	}
	return err
}

// log reads raft.db: that it belongs to the node and the state, and that every
// entry is as it was written.
func (v *verifier) log(done *Check) error {
	applied := v.view.Applied()
	held, err := cluster.Verify(cluster.Config{
		NodeID: v.identity.NodeID, ClusterID: v.identity.ClusterID, Dir: v.given.DataDir,
		State: cluster.State{Index: applied.Index, Term: applied.Term, Installed: applied.Installed},
	}, snapshot.NewExchange(snapshot.Config{DB: v.db}))
	var refused *cluster.Refused
	switch {
	case errors.As(err, &refused):
		done.add(err)
	case err != nil:
		return err
	case held.Torn:
		done.Note = "the last write to the log was interrupted, as by a power cut; the next start discards it"
	case held.Last > applied.Index:
		done.Note = fmt.Sprintf("%d entries are newer than the state that is verified; the next start applies those that are committed", held.Last-applied.Index)
	}
	if held.Last > 0 {
		done.Rows = held.Last - held.First + 1
	}
	v.progress(done.Name, done.Rows, done.Rows)
	return nil
}
