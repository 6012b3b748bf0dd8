// Package command is the command line: flags, environment and help of every verb
// in one struct, and the exit codes. What a verb does is done elsewhere.
package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"coffer/node/command/bench"
	"coffer/node/command/help"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/store/visible"
)

// program is the command line: flags, environment and help in one struct.
type program struct {
	File string `name:"config" env:"COFFER_CONFIG" placeholder:"FILE" help:"Configuration file with lines of NAME=value. It can set any of Coffer's environment variables. Flags and the real environment override it."`

	Dev    devCommand    `cmd:"" topic:"Start a node" summary:"Run a node for development or a demo" help:"Run a single node in development mode, with the same code as in production."`
	Setup  setupCommand  `cmd:"" topic:"Start a node" summary:"Write the configuration for a new installation" help:"Write the configuration for a new installation: a bundle for each machine and a recovery folder, with secrets, certificates and join tokens. It needs no running node."`
	Init   initCommand   `cmd:"" topic:"Start a node" summary:"Initialize a new cluster on its first node" help:"Initialize the first node of a new cluster, or prepare a stopped single node so that other nodes can join it."`
	Serve  serveCommand  `cmd:"" topic:"Start a node" summary:"Run a node in production" help:"Run a node in production mode."`
	Config configCommand `cmd:"" topic:"Start a node" summary:"Check a configuration" help:"Check the configuration of a node before it starts."`

	Status statusCommand `cmd:"" topic:"Watch it" summary:"Show whether all is well" help:"Show on one screen whether all is well, and what production still lacks. The exit code is 1 for an alarm or any other problem, and 4 if the node is not running."`
	Alarm  alarmCommand  `cmd:"" topic:"Watch it" summary:"List and clear alarms" help:"List and clear alarms."`
	Watch  watchCommand  `cmd:"" topic:"Watch it" summary:"Show health and response times from outside" help:"Show health and response times of each API of running servers."`
	Smoke  smokeCommand  `cmd:"" topic:"Watch it" summary:"Smoke-test each API of a running server" help:"Run a smoke test of each API of a running server."`
	Report reportCommand `cmd:"" topic:"Watch it" summary:"Print an activity report of the last days" help:"Print a ledger's activity in the last days as Markdown or JSON: money moved, amounts owed, pending work and alarms."`

	User     userCommand     `cmd:"" topic:"Staff and settings" summary:"Invite staff, give roles, suspend users" help:"Invite your staff, list users, give them roles and suspend them."`
	Roles    rolesCommand    `cmd:"" topic:"Staff and settings" summary:"Print the permissions of VirtuOZ's roles" help:"Print which role of VirtuOZ has which permission."`
	Approval approvalCommand `cmd:"" topic:"Staff and settings" summary:"Approve or reject another operator's requests" help:"List, approve and reject the requests that need approval by a second operator (dual control)."`
	Settings settingsCommand `cmd:"" topic:"Staff and settings" summary:"Show and change settings" help:"Show and change the settings of a running cluster."`

	Ledger    ledgerCommand    `cmd:"" topic:"Money" summary:"Create ledgers and their keys; import and export" help:"Create ledgers for the ledger API, manage their keys, and import or export their books."`
	Client    clientCommand    `cmd:"" topic:"Money" summary:"Write a client for Go, TypeScript or Python" help:"Write a client of the ledger API for Go, TypeScript or Python, or AEVION's SDK, and print how to install it."`
	Books     booksCommand     `cmd:"" topic:"Money" summary:"Print reports, and close periods" help:"Print the trial balance, journal and statements of any ledger, and close periods."`
	Payment   paymentCommand   `cmd:"" topic:"Money" summary:"Exchange payouts and statements with the bank" help:"Export payout files for the bank, and import its results and statements."`
	Screening screeningCommand `cmd:"" topic:"Money" summary:"Import sanctions lists, and decide cases" help:"Import sanctions lists, check names, decide cases, and set the rules of transaction monitoring."`
	Risk      riskCommand      `cmd:"" topic:"Money" summary:"Train and install a model for card fraud" help:"Train, try and install a model that scores the charges of virtual cards."`

	Cluster clusterCommand `cmd:"" topic:"Cluster and keys" summary:"Show, add and remove the cluster's nodes" help:"Show, add, promote and remove the nodes of the cluster."`
	Token   tokenCommand   `cmd:"" topic:"Cluster and keys" summary:"Create and revoke join tokens" help:"Create, list and revoke the tokens with which nodes join."`
	Join    joinCommand    `cmd:"" topic:"Cluster and keys" summary:"Join a new node to a cluster, with a token" help:"Create the data directory of a new node and join it to an existing cluster, with a join token."`
	Cert    certCommand    `cmd:"" topic:"Cluster and keys" summary:"Renew certificates" help:"Renew the certificates of the cluster port and the API, or replace the cluster's certificate authority."`
	Keys    keysCommand    `cmd:"" topic:"Cluster and keys" summary:"Rotate the data key, and encrypt secrets" help:"Show and rotate the key that encrypts personal data, and encrypt (wrap) secrets with a key service."`

	Backup  backupCommand  `cmd:"" topic:"Backups and repair" summary:"Make, verify and restore backups; site failover" help:"Make, inspect, verify and restore backups, and fail over to another site."`
	Archive archiveCommand `cmd:"" topic:"Backups and repair" summary:"Move old history into files" help:"Move the history of closed periods out of state.db into compressed files, and list them."`
	Repair  repairCommand  `cmd:"" topic:"Backups and repair" summary:"Rebuild a damaged node from a backup and its log" help:"Repair a stopped node whose files are damaged, if the node cannot repair itself when it starts. The command either repairs without losing data or changes nothing. It takes the same configuration as coffer serve."`
	Recover recoverCommand `cmd:"" topic:"Backups and repair" summary:"Recover a cluster after a lost quorum or a rollback" help:"Inspect a stopped node, or make it the cluster's only voting node. Use this after most nodes are lost for good (lost quorum), or after nodes were rolled back to older data."`
	Check   checkCommand   `cmd:"" topic:"Backups and repair" summary:"Check a stopped node's files" help:"Quickly check the files of a stopped node for damage: database pages, rows, log and consistency rules (invariants)."`
	Compact compactCommand `cmd:"" topic:"Backups and repair" summary:"Shrink a stopped node's state file" help:"Shrink the state file of a stopped node by rewriting it without its free pages."`
	Upgrade upgradeCommand `cmd:"" topic:"Backups and repair" summary:"Convert a data directory of the first release" help:"Convert the data directory of a stopped node from Coffer's first release (8e3049b) to the current format."`

	Audit   auditCommand   `cmd:"" topic:"Audit" summary:"Read the audit log; export, seal and sign the chain" help:"Read the audit log, export the hash chain for auditors, record all balances in the chain (a seal), and manage the signing keys."`
	Verify  verifyCommand  `cmd:"" topic:"Audit" summary:"Verify snapshots, receipts and proofs" help:"Verify files: those of a stopped node, a snapshot, a receipt, the proof of a balance or of screening, or two checkpoints."`
	Witness witnessCommand `cmd:"" topic:"Audit" summary:"Cosign checkpoints on an auditor's machine" help:"Run a witness on an auditor's machine. It cosigns the hash chain's checkpoints, over HTTP or by files, so that a rewritten history is detected."`

	Bench      bench.Command     `cmd:"" topic:"This program" summary:"Measure throughput and latency" help:"Measure a node's throughput and latency, and compare them with PostgreSQL."`
	Completion completionCommand `cmd:"" topic:"This program" summary:"Print the completion for bash, zsh or fish" help:"Print the script that lets bash, zsh or fish complete commands and flags."`
	Version    versionCommand    `cmd:"" topic:"This program" summary:"Print the version" help:"Print the version."`
}

// Build is what the program was built with.
type Build struct {
	Version string
	License []byte // goes into the clients that the program writes
}

// Run parses the command line and runs it; it returns the exit code.
func Run(ctx context.Context, build Build, arguments []string) int {
	var p program
	arguments = withUsualForms(arguments)
	from := &sources{arguments: arguments}
	parser, err := kong.New(&p, append(mappers(),
		kong.Name("coffer"),
		kong.Description(description),
		kong.Help(printHelp),
		kong.UsageOnError(),
		kong.BindTo(ctx, (*context.Context)(nil)),
		kong.Bind(build, from),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
	)...)
	if err != nil {
		return exitCode(err, help.Completer{})
	}
	parsed, err := parser.Parse(arguments)
	if incomplete, callsForHelp := incompleteCommand(err); callsForHelp {
		_ = incomplete.PrintUsage(false) // The exit code already reports a failure.
		return exit.ExitUsage
	}
	if err == nil {
		err = checkFlagsGiven(parsed)
	}
	if err != nil {
		_, _ = visible.WriteLines(os.Stderr, "coffer: "+explainUsage(err)+"\n")
		if len(arguments) > 0 && arguments[0] == "verify" {
			return offline.VerifyUsage // its 2 would blame a signature
		}
		return exit.ExitUsage
	}
	if err := checkSystem(runtime.GOOS, parsed.Command()); err != nil {
		return exitCode(err, help.Completer{})
	}
	return runAndHandOver(parsed, from)
}

// mappers read the values that kong does not know.
func mappers() []kong.Option {
	return []kong.Option{kong.NamedMapper("size", kong.MapperFunc(size)), kong.TypeMapper(reflect.TypeFor[time.Duration](), kong.MapperFunc(duration))}
}

// checkSystem keeps nodes that are meant to last on the system whose crashes are
// tested. Whatever talks to a development node or reads files works everywhere.
func checkSystem(system, command string) error {
	verb, _, _ := strings.Cut(command, " ")
	if system == "linux" || !slices.Contains([]string{"serve", "init", "join", "recover"}, verb) {
		return nil
	}
	return exit.Usage{Err: fmt.Errorf("coffer %s needs Linux, the only system on which Coffer is tested against crashes, full disks and lost nodes. On %s run coffer dev", verb, system)}
}

// coded is an error with an exit code of its own. Its text is printed already
// when it is empty.
type coded struct {
	code int
	err  error
}

func (c coded) Error() string {
	if c.err == nil {
		return ""
	}
	return c.err.Error()
}

func (c coded) Unwrap() error { return c.err }

func exitCode(err error, advice help.Completer) int {
	var c coded
	switch {
	case err == nil:
		return exit.ExitOK
	case errors.Is(err, keystore.ErrWrapped):
		printError(err, advice)
		return exit.ExitUnreachable
	case errors.As(err, &c):
		if c.err != nil {
			printError(c.err, advice)
		}
		return c.code
	}
	printError(err, advice)
	if errors.Is(err, offline.ErrStorage) {
		return exit.ExitStorage
	}
	return exit.CodeOf(err)
}

// printError writes why the program ends. The message may quote what anybody has written.
func printError(err error, advice help.Completer) {
	_, _ = visible.WriteLines(os.Stderr, "coffer: "+advice.Complete(visible.Error(err)+diskAdvice(err, advice.Running))+"\n")
}
