package command

import (
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
	"coffer/node/exit"
)

type statusCommand struct {
	running
	JSON bool `name:"json" help:"Print the full status as JSON, with the lists members, alarms, findings and todo."`
}

func (statusCommand) Help() string {
	return `The screen shows each node with its lag and free disk space, each alarm with its remedy, and the work that is pending for
staff. It also shows the last restore-tested backup, the lag of the offsite store, the bank connections, the age of the
sanctions lists, and this node's next certificate or key to expire. A node that has not joined yet counts as not running.

Each node rereads its configuration and its files for this command, and checks them as a start would. What it finds is
shown as PROBLEM. Such a finding raises no alarm and does not change /readyz. In --json, findings have these names:

  - restart: the node could not start again with its present files.
  - changed: its next start would change a secret, a setting or its address.
  - voters: the cluster has several nodes, but fewer than three voting nodes.
  - silent: a node does not respond, or two nodes cannot reach each other.
  - disagreement: the nodes differ in a shared secret, single sign-on, their certificate authorities or their offsite
    store. Or only some have TLS, an API on loopback, mail, an archive, a bank connection, --wan or --offsite-wait.
  - clients: the node is not ready, or clients would refuse its certificate, now or after a restart.
  - credentials: a certificate is about to expire or a key cannot sign, and no alarm says so.
  - backups: the directory is unusable, the last backup has failed, the newest one is gone or has changed its size,
    or an archive file has no copy there.
  - offsite: the node cannot use the offsite store, or the store is ten seconds behind or has no restore-tested backup.
  - removed: the cluster has gone on without this node.
  - former-node: a node from before a recovery is running.
  - variable: the node's environment or configuration file has an unknown name that was probably meant for Coffer.
  - upgrade: safety checks are off, or nothing is served, until coffer cluster finalize-upgrade has run. If the cluster
    serves and this is the only finding, the exit code is 0, so that a rolling upgrade can go on.
  - unknown: the node has not responded within eight seconds, cannot read its configuration file, or has not verified
    state.db since its start.

To compare their secrets, the nodes exchange keyed hashes, which are never shown. Each node has the key service, if there
is one, decrypt one secret, unless its token has a limited number of uses. After a failover the command may take a moment
longer, because the new leader first begins its term and reads the offsite store.

The screen shows up to four kinds of alarm and eight findings, and --json shows all. Pending work is counted up to 1,000.
Identity checks, disputes and tickets appear only in the console. Items of the production checklist do not affect the
exit code.`
}

func (s *statusCommand) Run(ctx context.Context, parsed *kong.Context) error {
	overview, err := s.operator().Overview(ctx, s.DataDir)
	if err != nil {
		return err
	}
	if s.JSON {
		err = operator.PrintAsAPI(os.Stdout, overview)
	} else {
		err = operator.PrintOverview(os.Stdout, &overview, completerOf(parsed))
	}
	if err == nil && !overview.Well && !overview.Tolerated {
		return coded{code: exit.ExitFailed}
	}
	return err
}
