package simulate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"coffer/fsm/settings"
	"coffer/http/api/secret"
	"coffer/node"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/offsite"
	"coffer/node/offsite/offsitetest"
	"coffer/node/offsite/place"
	"coffer/node/offsite/shipper"
)

// site is the node, its disks, its secrets and its operators.
type site struct {
	node     *node.Node // nil while none runs
	running  atomic.Pointer[node.Node]
	exitCode atomic.Int64 // with which a node has wanted to end the process
	log      *os.File
	dataDir  string
	names    int // how many directories have been named

	variables map[string]string // beside the data keys and the salt

	inherited     []string // tenants of an earlier release
	isUnfinalized bool
	checkOff      string // see options

	dataKeys []string // the newest first; all but that one are retired
	given    int      // how many of them the node has
	salts    []string

	isArchiveAway bool
	store         *offsitetest.Faulty // nil without an offsite store
	storeDir      string
	isStoreAway   bool

	// first and second are two people if hasTwoOperators says so, and otherwise the same.
	first, second *operator.Operator
	isDual        bool
	backups       []backup
}

func hasTwoOperators() bool { return len(personIDs()) == 2 }

const chainKey = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"

// rateLimits are switched off, because a story makes the requests of a day within a second.
var rateLimits = []string{
	"AEVION_RATE_MONEY", "AEVION_RATE_READ", "AEVION_RATE_STRICT", "AEVION_RATE_WRITE", "AEVION_RATE_PUBLIC", "QASH_RATE_LIMIT_PER_MIN", "VAULTSPAY_RATE_LIMIT_RPM",
	"VIRTUOZ_RATE_MONEY", "VIRTUOZ_RATE_READ", "VIRTUOZ_RATE_STRICT", "VIRTUOZ_RATE_WRITE", "MYPAYVERSE_RATE_LIMIT_PER_MIN",
}

func (w *world) openSite() {
	w.variables = map[string]string{
		"AUTH_JWT_SECRET": "the-key-of-the-tokens-of-the-simulated-year", "COFFER_LOG_KEY": "the-key-of-the-checkpoints-of-the-simulated-year",
		"COFFER_SNAPSHOT_KEY": "the-key-of-the-exports-of-the-simulated-year", "COFFER_PUBLIC_CHAIN": "1",
	}
	for _, name := range rateLimits {
		w.variables[name] = "0"
	}
	var err error
	w.log, err = os.Create(w.path("log"))
	w.must(errors.Join(err, os.Mkdir(w.path("archive"), 0o700), os.Mkdir(w.path("link"), 0o700)))
	w.dataDir = w.newDir("data")
	w.dataKeys = []string{"the-first-data-key-of-the-simulated-year"}
	w.given = 1
	w.salts = []string{"the-first-salt-of-the-simulated-year-of-32"}
	w.clock.OnMove(func() {
		if n := w.running.Load(); n != nil {
			n.ClockMoved()
		}
	})
	w.start()
}

func (w *world) newDir(name string) string {
	w.names++
	return w.path(fmt.Sprint(name, w.names))
}

func (w *world) salt() string { return strings.Join(w.salts, "\nnext: ") }

func (w *world) config() node.Config {
	variables := map[string]string{"VEILNETX_SALT": w.salt(), "COFFER_DATA_KEY": strings.Join(w.dataKeys[:w.given], ",")}
	maps.Copy(variables, w.variables)
	c := node.Config{
		DataDir: w.dataDir, HTTPAddr: "127.0.0.1:0", ArchiveDir: w.path("archive"), LinkDir: w.path("link"), Isolated: true, Version: "simulation", Strict: true,
		FlushBytes: 64 << 20, FlushEvery: time.Second, LogBudget: 1 << 30, TrustProxy: true,
		PasswordCost: secret.Cost{MemoryKiB: 256, Passes: 1, Threads: 1},
		Logger:       slog.New(slog.NewJSONHandler(w.log, nil)),
		Clock:        w.clock.Now,
		Exit:         func(code int) { w.exitCode.Store(int64(code)) },
	}
	w.must(c.Complete(settings.Production, func(name string) (string, bool) { return variables[name], variables[name] != "" }))
	if w.store != nil {
		c.Offsite.URL = "file://" + w.storeDir
		c.Offsite.Address = offsite.Address{Place: w.store, Location: c.Offsite.URL}
		c.Offsite.Timing = shipper.Timing{Segment: 50 * time.Millisecond, Look: 100 * time.Millisecond, Holes: time.Minute, Behind: time.Second}
		c.Backups = node.BackupPlan{Every: 24 * time.Hour, Keep: 7, Weeks: 4, Months: 3}
	}
	return c
}

func (w *world) start() {
	n, err := node.Start(w.ctx, w.config())
	w.must(err)
	w.node = n
	w.running.Store(n)
	w.first = w.newOperator(0)
	w.second = w.newOperator(1)
}

func (w *world) newOperator(person int) *operator.Operator {
	o := operator.NewOperator(w.dataDir)
	o.Reason = "as the story says"
	if transport, isOwn := o.Client.Transport.(*http.Transport); isOwn && hasTwoOperators() {
		socket := filepath.Join(w.dataDir, datadir.AdminSocket)
		transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
			return dialAs(ctx, personIDs()[person], socket)
		}
	}
	return o
}

func (w *world) stopNode() error {
	n := w.node
	w.node = nil
	w.running.Store(nil)
	w.first.Client.CloseIdleConnections()
	w.second.Client.CloseIdleConnections()
	publicClient.CloseIdleConnections()
	return n.Stop(context.WithoutCancel(w.ctx))
}

func (w *world) stop() {
	w.must(w.stopNode())
	if code := w.exitCode.Load(); code != 0 {
		w.fail(manualWorks, "the node has wanted to exit with %d", code)
	}
}

func (w *world) abandonNode() {
	if w.node != nil {
		_ = w.stopNode() // The story has its verdict.
	}
	_ = w.log.Close()
}

func (w *world) restart() {
	w.stop()
	w.start()
}

// configure restarts the node with more variables, whose names and values come in turns.
func (w *world) configure(variables ...string) {
	for pair := range slices.Chunk(variables, 2) {
		w.variables[pair[0]] = pair[1]
	}
	w.restart()
}

func (w *world) set(name, value string) {
	w.must(w.together(func(o *operator.Operator) error {
		_, err := o.Change(w.ctx, name, &value)
		return err
	}))
}

// together runs a command that may need a second operator, who approves it by running the very same command.
func (w *world) together(command func(*operator.Operator) error) error {
	err := command(w.first)
	for _, o := range []*operator.Operator{w.second, w.first} {
		if !waitsForApproval(err) {
			break
		}
		err = command(o)
	}
	return err
}

func waitsForApproval(err error) bool { return err != nil && strings.Contains(err.Error(), " apr_") }

// isRefusedAs reports whether the error of a command has one of some codes.
func isRefusedAs(err error, codes ...string) bool {
	return err != nil && slices.ContainsFunc(codes, func(code string) bool { return strings.Contains(err.Error(), "("+code+")") })
}

func (w *world) switchDualControlOn(step) {
	if w.isDual || !hasTwoOperators() {
		return
	}
	w.set("COFFER_DUAL_CONTROL", "1")
	w.isDual = true
}

func (w *world) shipOffsite(step) {
	w.stop()
	w.makeStore()
	w.start()
}

func (w *world) makeStore() {
	w.storeDir = w.newDir("store")
	w.store = &offsitetest.Faulty{Place: place.NewDirectory(w.storeDir)}
	w.isStoreAway = false
	w.must(os.Mkdir(w.storeDir, 0o700))
	w.must(offsite.Init(w.ctx, offsite.Address{Place: w.store, Location: "file://" + w.storeDir}))
}

func (w *world) moveStore(s step) { w.setStoreAway(s.arguments[0] == "away") }

func (w *world) setStoreAway(isAway bool) {
	if w.store == nil {
		return
	}
	w.isStoreAway = isAway
	w.store.Set(offsitetest.Sound)
	if isAway {
		w.store.Set(offsitetest.Down)
		w.meetings.noteOnAllOpen(offsiteCopy)
	}
}

func (w *world) moveArchiveDisk(s step) { w.setArchiveAway(s.arguments[0] == "away") }

func (w *world) setArchiveAway(isAway bool) {
	from, to := w.path("archive"), w.path("archive.away")
	if isAway == w.isArchiveAway {
		return
	}
	if !isAway {
		from, to = to, from
	}
	w.must(os.Rename(from, to))
	w.isArchiveAway = isAway
	w.meetings.noteOnAllOpen(archive)
}

// crash goes on with the files as they were at one moment. The store, the blockchain and the receiver see nothing of the old node after that moment.
func (w *world) crash(step) {
	if w.store != nil {
		w.store.Set(offsitetest.Down)
	}
	if t := w.tenantOf(myPayVerse); t != nil {
		blockchain := t.api.(*myPayVerseAPI).chain
		defer blockchain.setAway(blockchain.isAway)
		blockchain.setAway(true)
	}
	if t := w.tenantOf(ledgerName); t != nil {
		r := t.api.(*shop).receiver
		defer r.setState(r.state)
		r.setState(receiverDown)
	}
	var image map[string][]byte
	w.await(manualWorks, func() error {
		before := image
		image = w.readFiles(w.dataDir)
		if !maps.EqualFunc(before, image, bytes.Equal) {
			return errors.New("the node's files never stand still")
		}
		return nil
	})
	w.stop()
	w.must(os.RemoveAll(w.dataDir))
	for path, content := range image {
		w.must(os.MkdirAll(filepath.Dir(path), 0o700))
		w.must(os.WriteFile(path, content, 0o600))
	}
	w.setStoreAway(w.isStoreAway)
	w.start()
	w.meetings.noteOnAllOpen(crashes)
}

// readFiles returns the regular files below a directory, by their paths. It leaves out one that vanishes meanwhile.
func (w *world) readFiles(dir string) map[string][]byte {
	files := map[string][]byte{}
	w.must(filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			files[path], err = os.ReadFile(path)
		}
		if errors.Is(err, fs.ErrNotExist) {
			delete(files, path)
			return nil
		}
		return err
	}))
	return files
}

// rotate follows the manual's steps for the data key or the salt.
func (w *world) rotate(s step) {
	w.meetings.noteOnAllOpen(keys)
	if s.arguments[0] == "data-key" {
		w.dataKeys = slices.Insert(w.dataKeys, 0, fmt.Sprint("the-data-key-of-the-simulated-year-of-step-", w.steps))
		w.given++
		w.restart()
		w.retireDataKeys()
		return
	}
	w.salts = append(w.salts, fmt.Sprint("the-salt-of-the-simulated-year-of-step-", w.steps))
	w.restart()
	w.await(manualWorks, func() error {
		return w.together(func(o *operator.Operator) error {
			_, err := o.RotateSalt(w.ctx)
			return err
		})
	})
}

// retireDataKeys leaves the old keys with the node while the offsite store cannot get the new one, or anything else needs them.
func (w *world) retireDataKeys() {
	err := operator.RotateKeys(w.ctx, w.dataDir, io.Discard)
	if !isRefusedAs(err, "data_key_in_use") {
		w.must(err)
	}
	if w.isStoreAway {
		return
	}
	newest, err := secret.NewDataKeys(w.dataKeys[0])
	w.must(err)
	w.await(manualWorks, func() (err error) {
		if w.store != nil {
			_, err = offsite.Open(w.ctx, offsite.Address{Place: w.store, Location: "file://" + w.storeDir}, newest)
		}
		return err
	})
	needs, err := w.first.KeyNeeds(w.ctx) // It has the node encrypt its copies of bank files anew.
	w.must(err)
	if len(needs.Needs) > 0 {
		return
	}
	w.given = 1
	w.restart()
}
