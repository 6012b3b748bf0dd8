package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"coffer/http/api/egress"
	"coffer/http/api/secret"
	"coffer/node"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/snapshot/audit"
	"coffer/store/visible"
)

// offsiteStore is the argument that names the offsite store on which a command works.
type offsiteStore struct {
	URL string `arg:"" name:"url" help:"The offsite store: file:///DIR, or s3://BUCKET/PREFIX?region=R&endpoint=URL."`
}

// addressOf parses the URL of an offsite store. For S3 it takes the credentials and the proxy from the environment, as
// a node does.
func addressOf(url string) (offsite.Address, error) {
	var unreadable error
	variable := func(name string) string {
		if unreadable != nil {
			return ""
		}
		var text string
		text, unreadable = keystore.LookupSecret(os.LookupEnv, name)
		return text
	}
	proxy, badProxy := egress.NewProxy(variable)
	transport := egress.NewTransport(egress.Options{Private: func() bool { return true }, Proxy: proxy})
	address, err := offsite.Parse(url, place.Options{
		Variable:  variable,
		Reread:    func(name string) (string, error) { return keystore.LookupSecret(os.LookupEnv, name) },
		Transport: transport,
	})
	if unreadable != nil {
		return address, exit.Usage{Err: unreadable}
	}
	err = errors.Join(badProxy, err)
	if err != nil {
		return address, exit.Usage{Err: err}
	}
	return address, nil
}

func readDataKeys() (*secret.DataKeys, error) {
	keys, err := givenDataKeys()
	if err == nil && keys == nil {
		return nil, exit.Usage{Err: errors.New("an offsite store is encrypted: set COFFER_DATA_KEY or COFFER_DATA_KEY_FILE as for the nodes")}
	}
	return keys, err
}

// givenDataKeys returns nil if the environment has none.
func givenDataKeys() (*secret.DataKeys, error) {
	text, err := keystore.ReadSecret(os.LookupEnv, "COFFER_DATA_KEY", "QPAYNET_ENCRYPTION_KEY")
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	if text == "" {
		return nil, nil
	}
	keys, err := secret.NewDataKeys(string(text))
	if err != nil {
		return nil, exit.Usage{Err: fmt.Errorf("COFFER_DATA_KEY: %w", err)}
	}
	return keys, nil
}

// replayFlags collects what is needed to replay the log from an offsite store: its address, the data keys and the salt.
// It also sets the memory limit of the process, as a node does.
func replayFlags(url, saltFile, archiveDir string, retryTimeout time.Duration) (f offline.OffsiteFlags, err error) {
	if retryTimeout < 0 {
		return f, exit.Usage{Err: fmt.Errorf("--retry-timeout %v is negative", retryTimeout)}
	}
	node.LimitMemory()
	f = offline.OffsiteFlags{ArchiveDir: archiveDir, Messages: os.Stderr, RetryTimeout: retryTimeout}
	f.Address, err = addressOf(url)
	if err == nil {
		f.Keys, err = readDataKeys()
	}
	if err == nil {
		f.Salt, err = offline.ReadSalt(saltFile, os.LookupEnv)
	}
	return f, err
}

// adviceOnOffsiteDamage follows every error about a missing or damaged object of an offsite store.
const adviceOnOffsiteDamage = "The other files of the offsite store may be intact, so delete nothing. If you have a good copy of what is named above, put it back and run the command again. " +
	"Otherwise use another backup; if only a log segment or a base backup is affected, a restore to an earlier point with --until may still work."

// offsiteError attaches the matching exit code to an error from an offsite store.
func offsiteError(err error) error {
	switch {
	case offsite.IsDamage(err):
		return coded{offline.VerifyDamaged, errors.Join(err, adviceOnVersions(err), visible.ErrorOfLines(adviceOnOffsiteDamage))}
	case errors.Is(err, context.Canceled):
		return interrupted(err)
	case errors.Is(err, place.ErrUnusable):
		return coded{exit.ExitUnreachable, err}
	case offline.IsInvalidState(err):
		return coded{offline.VerifyCode(err), err}
	}
	return err
}

// adviceOnVersions advises the operator to recover an overwritten S3 object from the bucket's older versions. It
// returns nil if the damaged object is missing or is not in S3.
func adviceOnVersions(err error) error {
	damaged, _ := errors.AsType[*offsite.DamagedError](err)
	isGone := errors.Is(damaged, place.ErrMissing) || errors.Is(damaged, place.ErrHidden)
	if isGone || !strings.HasPrefix(damaged.Path, "s3:") {
		return nil
	}
	return visible.ErrorOfLines("If the bucket has versioning, it still holds the original of the damaged object. Before you accept any loss of data, copy the object's oldest version over it.")
}

// interrupted replaces the error of a cancelled command with a plain "interrupted". It keeps any advice about what an
// unfinished restore has left behind.
func interrupted(err error) error {
	plain := errors.New("interrupted")
	unfinished, hasLeft := errors.AsType[*offline.UnfinishedError](err)
	if !hasLeft {
		return plain
	}
	return &offline.UnfinishedError{Cause: plain, Advice: unfinished.Advice}
}

// These timeouts limit how long a request is retried by the commands that have no --retry-timeout. When its timeout
// ends, a standby (coffer backup follow) starts over instead of exiting.
const (
	statusRetryTimeout  = 10 * time.Second
	standbyRetryTimeout = 15 * time.Minute
)

type backupInitCommand struct{ offsiteStore }

func (b *backupInitCommand) Run(ctx context.Context) error {
	address, err := addressOf(b.URL)
	if err != nil {
		return err
	}
	err = offsite.Init(ctx, address)
	if errors.Is(err, place.ErrSilent) {
		err = fmt.Errorf("%w; the offsite store may have been created anyway, so run this command again", err)
	}
	if err != nil {
		return offsiteError(err)
	}
	visible.Println(address.Location, "is an offsite store now")
	printSteps(os.Stderr, []string{
		"Add this to the configuration of every node, and restart the nodes one at a time:\n  COFFER_OFFSITE=" + shellWord(b.URL),
		"Check that the offsite store can be restored from:\n  coffer backup status " + shellWord(b.URL),
	})
	return nil
}

type backupStatusCommand struct {
	offsiteStore
	JSON bool `name:"json" help:"Print the ranges as JSON."`
}

func (b *backupStatusCommand) Run(ctx context.Context) error {
	address, err := addressOf(b.URL)
	if err != nil {
		return err
	}
	keys, err := readDataKeys()
	if err != nil {
		return err
	}
	s, err := offline.OpenOffsite(ctx, offline.OffsiteFlags{Address: address, Keys: keys, Messages: os.Stderr, RetryTimeout: statusRetryTimeout})
	if err != nil {
		return offsiteError(err)
	}
	end, err := s.LastEntry(ctx) // Read before the ranges, so that entries uploaded in between cause no false warning.
	if err != nil {
		return offsiteError(err)
	}
	ranges, err := s.Ranges(ctx)
	if err != nil {
		return offsiteError(err)
	}
	if end.Index > 0 && (len(ranges) == 0 || ranges[len(ranges)-1].To.Compare(end) < 0) {
		visible.Eprintf("warning: the offsite store has writes up to log entry %s, but the newest of them cannot be restored. Unless a base backup is being made right now, a file of the store is lost. To find it, run coffer backup verify URL.\n", end)
	}
	if b.JSON {
		return display.PrintJSON(os.Stdout, map[string][]offsite.Range{"ranges": ranges})
	}
	return printRanges(os.Stdout, ranges)
}

func printRanges(out io.Writer, ranges []offsite.Range) error {
	if len(ranges) == 0 {
		_, err := visible.Fprintln(out, "Nothing can be restored: the offsite store has no intact base backup. A running node with COFFER_OFFSITE set to this store uploads one.")
		return err
	}
	table := visible.NewTable(out)
	table.Row("FROM", "TO", "FROM TIME", "TO TIME")
	for _, r := range ranges {
		table.Printf("%s\t%s\t%s\t%s\n", r.From, r.To, r.FromTime.Format(time.RFC3339Nano), r.ToTime.Format(time.RFC3339Nano))
	}
	return table.Flush()
}

type backupFollowCommand struct {
	offsiteStore
	archived
	DataDir  string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the standby. It must be empty, or have followed this offsite store before."`
	SaltFile string `name:"salt-file" placeholder:"FILE" help:"File with the HMAC key of the hash chain. Default: COFFER_HMAC_KEY."`
}

func (b *backupFollowCommand) Run(ctx context.Context) error {
	f, err := replayFlags(b.URL, b.SaltFile, b.ArchiveDir, standbyRetryTimeout)
	if err != nil {
		return err
	}
	// Promoting the standby to a live node will need the key service, so the token must not expire while the standby runs.
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	defer watching.Wait()
	defer cancel()
	keyService := keystore.WatchKeyService(os.LookupEnv, func(text string) { visible.Eprintln("warning:", text) })
	watching.Go(func() { keyService.Run(ctx) })
	return offsiteError(offline.Follow(ctx, f, b.DataDir, os.Stdout))
}

func (b *backupVerifyCommand) verifyOffsite(ctx context.Context, policy *audit.Policy) error {
	f, err := replayFlags(b.File, b.SaltFile, "", b.RetryTimeout)
	if err != nil {
		return err
	}
	f.Policy = policy
	f.WorkDir = b.WorkDir
	report, err := offline.VerifyOffsite(ctx, f)
	if err != nil {
		return offsiteError(err)
	}
	b.printOffsiteVerdict("verified", &report)
	return b.printReport(os.Stdout, report)
}

func (b *backupRestoreCommand) restoreOffsite(ctx context.Context, from *sources) (err error) {
	f := offline.OffsiteRestore{DataDir: b.DataDir, TakeOver: b.TakeOver, Advertise: b.Advertise, DiskReserve: b.DiskReserve}
	f.Until, err = b.checkOffsiteFlags()
	if err != nil {
		return exit.Usage{Err: err}
	}
	archiveDir := b.ArchiveDir
	if archiveDir != "" && b.keepsOwnArchive(from) {
		archiveDir = filepath.Join(b.DataDir, datadir.RestoredArchiveDir)
	}
	f.OffsiteFlags, err = replayFlags(b.File, b.SaltFile, archiveDir, b.RetryTimeout)
	if err != nil {
		return err
	}
	folder, err := setupFolder()
	if err != nil {
		return err
	}
	f.BeginsOrigin = folder != nil && b.TakeOver && b.Until == nil && !b.NoOrigin
	before, unknown := datadir.ReadIdentity(b.DataDir)
	report, err := offline.RestoreOffsite(ctx, f)
	if _, isRefused := errors.AsType[*exit.RefusedError](err); isRefused && unknown == nil {
		return fmt.Errorf("%w. The directory holds node %s of the cluster %s, and nothing has changed. If an earlier restore created it, that restore is complete: start the node with coffer serve%s",
			err, before.NodeID, before.LedgerID, from.nodeFlags(b.DataDir))
	}
	if err != nil {
		return offsiteError(err)
	}
	b.printOffsiteVerdict("restored to "+b.DataDir, &report)
	if report.WithoutArchives && b.ArchiveDir == "" {
		visible.Eprintln("  Without --archive-dir the archive was not fetched, so old history cannot be read.")
	}
	_, _ = visible.WriteLines(os.Stderr, b.whatItIs(&report)+"\n")
	explainUpgrade(b.DataDir)
	if folder != nil && b.TakeOver {
		printSteps(os.Stderr, b.finishWith(folder, from, true, report.Complete))
	} else {
		printSteps(os.Stderr, b.stepsAfterOffsite(from, report.Complete))
	}
	return b.printReport(os.Stdout, report)
}

func (b *backupRestoreCommand) checkOffsiteFlags() (offsite.Point, error) {
	switch {
	case b.SameCluster || b.Epoch > 0:
		return offsite.Point{}, errors.New("--same-cluster and --epoch are for a backup file: leave them out when you restore from an offsite store")
	case b.Until == nil:
		return offsite.Point{}, nil
	}
	until, err := offsite.ParsePoint(*b.Until)
	if err != nil {
		return until, fmt.Errorf("--until: %w", err)
	}
	return until, nil
}

func (d detailed) printOffsiteVerdict(verdict string, r *offline.OffsiteReport) {
	d.printCoverage(os.Stderr, &r.BackupReport)
	visible.Eprintf("%s: %s\n  cluster name: %s\n  state of:     %s, entry %s\n  entries:      %d\n", r.File, verdict, r.LedgerID, r.AtTime.Format(time.RFC3339Nano), r.At, r.Entries)
}

func (b *backupRestoreCommand) whatItIs(r *offline.OffsiteReport) string {
	switch {
	case b.Rehearsal:
		return b.whomItCalls()
	case r.Complete:
		return "The move is complete: the old site has handed over its whole log, and no data is lost."
	}
	return "The old site is locked out of the offsite store. Any write that it made after entry " + r.At.String() + " is lost."
}

// stepsAfterOffsite returns the steps after a restore from an offsite store. After a take-over, they end with a node
// that uploads its log to the same store.
func (b *backupRestoreCommand) stepsAfterOffsite(from *sources, complete bool) []string {
	if b.Rehearsal {
		return b.stepsAfterRestore(from)
	}
	ship := "Configure the node with the same offsite store:\n  COFFER_OFFSITE=" + shellWord(b.File)
	if !complete {
		return append([]string{"Make sure that no node of the old site runs or starts again, and that no client reaches it.", ship}, b.stepsAfterRestore(from)...)
	}
	dir := from.nodeFlags(b.DataDir)
	steps := []string{ship, "Copy the old log.key and snapshot.key into a new folder secrets/ (mode 0700) in the data directory, so that checkpoints are signed as before."}
	if b.Advertise != "" {
		steps = append(steps, "Prepare the node so that other nodes can join:\n  coffer init"+dir)
		dir += " --cluster-addr " + shellWord(b.Advertise)
	}
	return append(steps, "Start it with the old AUTH_JWT_SECRET, COFFER_HMAC_KEY and COFFER_DATA_KEY:\n  coffer serve"+dir)
}
