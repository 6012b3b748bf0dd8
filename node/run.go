package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"syscall"
	"time"

	"coffer/fsm/settings"
	"coffer/http/api/egress"
	"coffer/http/service/mail"
	"coffer/http/service/oidc"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/setup"
)

// stopLimit is how long a graceful stop may take behind its drain delay.
const stopLimit = 30 * time.Second

// Run starts a node, lets it serve until the context ends, and stops it
// gracefully. Serving is called once the node is ready; it may be nil. The second
// signal to stop ends the process at once: nothing acknowledged is lost by that.
func Run(ctx context.Context, c Config, serving func(ctx context.Context, n *Node) error) error {
	defer c.exitAtSecondSignal()()
	addProcessor()
	preferHugePages(min(1<<30, availableMemory()/8))
	if !c.Pprof {
		runtime.MemProfileRate = 0 // nobody can ask for that profile
	}
	n, err := Start(ctx, c)
	if ctx.Err() != nil && errors.Is(err, ctx.Err()) {
		return nil // told to stop before it was ready, and stopped
	}
	if err != nil {
		return err
	}
	if serving != nil {
		err = whenServed(ctx, n, serving)
	}
	if ctx.Err() != nil {
		err = nil // what was cut short was told to end
	}
	if err == nil {
		select {
		case <-ctx.Done():
		case err = <-n.ended:
		}
	}
	limit := stopLimit + c.DrainDelay
	defer time.AfterFunc(limit+time.Second, func() { c.exit(exit.ExitFailed) }).Stop()
	stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()
	return errors.Join(err, n.Stop(stopping))
}

// whenServed calls serving, on data that is not served only once the upgrade is finalized.
func whenServed(ctx context.Context, n *Node, serving func(ctx context.Context, n *Node) error) error {
	applied, stop := n.machine.Watch()
	defer stop()
	for n.barrier.Reason() != "" {
		select {
		case <-applied:
		case err := <-n.ended:
			return err
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return serving(ctx, n)
}

// exitAtSecondSignal counts signals until it is cancelled. It does not leave the
// second one to the system: a shell starts what runs in the background deaf to SIGINT.
func (c *Config) exitAtSecondSignal() (cancel func()) {
	signals, over := make(chan os.Signal, 2), make(chan struct{})
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	go func() {
		var latest os.Signal
		for range 2 {
			select {
			case latest = <-signals:
			case <-over:
				return
			}
		}
		c.exit(exit.ExitSignal + int(latest.(syscall.Signal)))
	}()
	return func() {
		signal.Stop(signals)
		close(over)
	}
}

// addProcessor lets Go run on one thread more than there are cores, unless the
// environment says how many: each sync of a file keeps one waiting.
func addProcessor() {
	if os.Getenv("GOMAXPROCS") == "" {
		runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + 1)
	}
}

// Complete fills in what only the environment says: mode, secrets and
// values of settings. Usual is the mode of the verb.
func (c *Config) Complete(usual string, lookup func(string) (string, bool)) error {
	if err := datadir.CheckRelease(c.DataDir); err != nil {
		return err // ahead of the secrets that 8e3049b did not ask for
	}
	if err := c.UnwrapSecrets(lookup); err != nil {
		return err
	}
	if err := c.complete(usual, lookup); err != nil {
		return exit.Usage{Err: errors.Join(errors.New("configuration:"), err, adviceOnSecrets(err))}
	}
	return nil
}

// adviceOnSecrets says where secrets come from, if one of the mistakes is a missing secret.
func adviceOnSecrets(mistakes error) error {
	if !errors.Is(mistakes, keystore.ErrNotSet) {
		return nil
	}
	return errors.New("for a new installation, coffer setup writes a configuration with new secrets. To try Coffer without secrets, run coffer dev")
}

// complete returns all mistakes, joined.
func (c *Config) complete(usual string, lookup func(string) (string, bool)) error {
	var mistakes []error
	c.Mode = usual
	modeVariable := ""
	for _, name := range []string{"NODE_ENV", settings.Mode.Alias(), settings.Mode.Name} {
		if mode, ok := lookup(name); ok && mode != "" {
			c.Mode, modeVariable = mode, name
		}
	}
	if err := c.checkSetupMode(usual, modeVariable); err != nil {
		return err
	}
	if port, ok := lookup("PORT"); ok && port != "" && !set(lookup, "COFFER_HTTP_ADDR", "AEVION_LISTEN") && c.HTTPAddr == defaultAddress {
		if _, err := strconv.ParseUint(port, 10, 16); err != nil {
			mistakes = append(mistakes, fmt.Errorf("PORT %q is not a port number", port))
		}
		c.HTTPAddr = net.JoinHostPort("127.0.0.1", port)
	}
	var err error
	c.Setup, err = setup.Read(c.SetupDir)
	mistakes = append(mistakes, err)
	c.Secrets, err = keystore.SecretsFrom(lookup)
	mistakes = append(mistakes, err)
	variable := func(name string) string {
		text, err := keystore.LookupSecret(lookup, name)
		mistakes = append(mistakes, err)
		return text
	}
	c.Mail, err = mail.NewServer(variable)
	mistakes = append(mistakes, err)
	c.SSO, err = oidc.New(variable, c.Mode == settings.Development)
	mistakes = append(mistakes, err)
	c.Proxy, err = egress.NewProxy(variable)
	mistakes = append(mistakes, err)
	mistakes = append(mistakes, c.parseOffsite(variable, lookup))
	mistakes = append(mistakes, c.readSettings(lookup)...)
	mistakes = append(mistakes, checkTrustProxy(lookup))
	return errors.Join(append(mistakes, c.validate(), c.checkCustody())...)
}

const defaultAddress = "127.0.0.1:4001"

func set(lookup func(string) (string, bool), names ...string) bool {
	for _, name := range names {
		if text, ok := lookup(name); ok && text != "" {
			return true
		}
	}
	return false
}
