package bench

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/prometheus/procfs"
)

// patience is how long anything may take that is no load: a start, a stop, an
// election, the way back of a node.
const patience = 3 * time.Minute

// node is one directory and mostly a process.
type node struct {
	id, dir string
	address string // host:port of the public API, behind tlsScheme if it is served
	flags   []string
	running *process // nil for a server that is not ours
}

type process struct {
	*exec.Cmd
	log    string
	exited chan struct{}
}

// unlimited leaves a load to itself: rate classes are off, caps are out of reach.
// Nodes of a cluster soon get their vote.
var unlimited = []string{
	"COFFER_PROBATION=1s",
	"AEVION_RATE_READ=0", "AEVION_RATE_WRITE=0", "AEVION_RATE_STRICT=0", "AEVION_RATE_MONEY=0", "AEVION_RATE_PUBLIC=0",
	"QPAYNET_DAILY_DEPOSIT_CAP=9000000000000", "QPAYNET_MAX_TRANSFER=9000000000000", "QPAYNET_KYC_THRESHOLD=9000000000000",
}

// command is a verb of the program with the environment of its nodes.
func (c *cluster) command(ctx context.Context, arguments ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, c.program, arguments...)
	command.Env = slices.Concat(os.Environ(), unlimited, c.environment)
	command.SysProcAttr = attributes()
	return command
}

// start executes `dev` or `serve` on the node's directory; it may not be ready at once.
func (c *cluster) start(n *node) error {
	verb := "dev"
	if c.served {
		verb = "serve"
	}
	address := strings.TrimPrefix(n.address, tlsScheme)
	p := &process{
		Cmd: c.command(context.Background(), append([]string{verb, "--data-dir", n.dir, "--http-addr", address}, n.flags...)...),
		log: filepath.Join(c.dir, n.id+".log"), exited: make(chan struct{}),
	}
	log, err := os.Create(p.log)
	if err != nil {
		return err
	}
	defer log.Close() // the process has its own handle
	p.Stdout, p.Stderr = log, log
	if err := p.Start(); err != nil {
		return err
	}
	n.running = p
	go func() {
		_ = p.Wait() // its log says why it ended
		close(p.exited)
	}()
	return nil
}

// pid is the id of the process; for a server that is not ours one that no process has.
func (n *node) pid() int {
	if n.running == nil {
		return -1
	}
	return n.running.Process.Pid
}

// await repeats a question until it is answered without an error.
func (n *node) await(ctx context.Context, question func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	running := cmp.Or(n.running, new(process)) // which never exits, and has no log
	for {
		err := question(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-time.After(5 * time.Millisecond):
		case <-running.exited:
			return fmt.Errorf("%s has ended: %s", n.id, running.tail())
		case <-ctx.Done():
			return fmt.Errorf("%s: %w: %s", n.id, err, running.tail())
		}
	}
}

// ready waits until the node serves.
func (n *node) ready(ctx context.Context) error {
	return n.await(ctx, func(ctx context.Context) error { return ask(ctx, n.address, "/readyz", new(any)) })
}

// stop asks the process to end in good order and waits for it; one that does not is killed.
func (n *node) stop() error {
	defer time.AfterFunc(patience, n.kill).Stop()
	if err := n.running.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	<-n.running.exited
	if !n.running.ProcessState.Success() {
		return fmt.Errorf("%s: %v: %s", n.id, n.running.ProcessState, n.running.tail())
	}
	return nil
}

// kill ends the process as a power cut would, and waits for it.
func (n *node) kill() {
	if n.running != nil {
		_ = n.running.Process.Kill() // it may have ended before
		<-n.running.exited
	}
}

// tail is the end of what the process has written.
func (p *process) tail() string {
	text, _ := os.ReadFile(p.log)
	return string(bytes.TrimSpace(text[max(0, len(text)-2000):]))
}

// status is what a node says on its admin socket.
type status struct {
	Leader                     string
	LogFirst, LogLast          uint64
	AppliedIndex, FlushedIndex uint64
}

func (n *node) status(ctx context.Context) (s status, err error) {
	err = ask(ctx, filepath.Join(n.dir, "admin.sock"), "/admin/v1/status", &s)
	return s, err
}

// flushed waits until state.db has all that the node has applied.
func (n *node) flushed(ctx context.Context) error {
	return n.await(ctx, func(ctx context.Context) error {
		s, err := n.status(ctx)
		if err == nil && s.FlushedIndex < s.AppliedIndex {
			err = fmt.Errorf("state.db has entry %d of %d", s.FlushedIndex, s.AppliedIndex)
		}
		return err
	})
}

// processorSeconds that a process has used so far; zero where the system does not tell.
func processorSeconds(pid int) float64 {
	if p, err := procfs.NewProc(pid); err == nil {
		if s, err := p.Stat(); err == nil {
			return s.CPUTime()
		}
	}
	return 0
}

// memory is the anonymous memory of a process in bytes; zero where the system does not tell.
func memory(pid int) uint64 {
	if p, err := procfs.NewProc(pid); err == nil {
		if s, err := p.NewStatus(); err == nil {
			return s.RssAnon
		}
	}
	return 0
}

// stateBytes is the disk space of state.db after a pause for its next flush, which is cut short in a short run.
func (n *node) stateBytes(ctx context.Context, run time.Duration) int64 {
	pause(ctx, min(run, 1500*time.Millisecond))
	info, err := os.Stat(filepath.Join(n.dir, "state.db"))
	if err != nil {
		return 0
	}
	return allocated(info)
}
