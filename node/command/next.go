package command

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"strings"

	"coffer/store/visible"
)

// The next steps in this file are written for people. A command whose standard output is read by scripts
// prints them to standard error.

// printSteps numbers what an operator has to do next.
func printSteps(out io.Writer, steps []string) {
	text := "Next:\n"
	for i, step := range steps {
		text += fmt.Sprintf("  %d. %s\n", i+1, strings.ReplaceAll(step, "\n", "\n     "))
	}
	_, _ = visible.WriteLines(out, text) // The command has done its work, so a failed write is no reason to fail it.
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// shellWord quotes text, if necessary, so that it can be pasted into a shell as one word.
func shellWord(text string) string {
	if plainWord.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}

// nodeFlags returns the --config and --data-dir flags that a suggested command needs to find the same node.
func (s *sources) nodeFlags(dataDir string) (flags string) {
	if s.file.Path != "" {
		flags = " --config " + shellWord(s.file.Path)
	}
	if dataDir != s.file.Value("COFFER_DATA_DIR") {
		flags += " --data-dir " + shellWord(dataDir)
	}
	return flags
}

// stepsAfterInit returns the steps that grow a cluster from its first node. Making the signing keys comes first,
// because only nodes that join afterwards receive them.
func stepsAfterInit(from *sources, dataDir string) []string {
	dir, peers := from.nodeFlags(dataDir), ""
	if from.file.Value("COFFER_CLUSTER_ADDR") == "" {
		peers = " --cluster-addr HOST:PORT"
	}
	return []string{
		"Make the signing keys, unless the node has them. Nodes that join later get them too:\n  coffer audit make-keys" + dir,
		"Start the node with AUTH_JWT_SECRET, COFFER_HMAC_KEY and COFFER_DATA_KEY:\n  coffer serve" + dir + peers,
		"For each additional node, create a join token and pass it to coffer join on that machine:\n  coffer token create" + dir,
		"Keep copies of the three secrets and the signing keys: no backup holds them.",
	}
}

// whomItCalls returns a notice about the external services that the restored node will call.
func (b *backupRestoreCommand) whomItCalls() string {
	if b.Rehearsal {
		return "This is a test restore and can never go live: the node contacts no outside service except single sign-on."
	}
	return "This is a live node: once started it will send webhooks, mails and alerts, and contact\n" +
		"Stripe, blockchains and witnesses."
}

// stepsAfterRehearsal returns the steps that start a node restored with --rehearsal.
func stepsAfterRehearsal(dir string) []string {
	return []string{
		"Start it with the old AUTH_JWT_SECRET, COFFER_HMAC_KEY and COFFER_DATA_KEY:\n  coffer serve" + dir,
		"Delete the data directory when you are done, because it holds personal data.",
	}
}

// stepsAfterRestore returns the steps that turn a restored directory into a node that signs checkpoints and sends
// payouts again.
func (b *backupRestoreCommand) stepsAfterRestore(from *sources) []string {
	var steps []string
	dir, peers := from.nodeFlags(b.DataDir), ""
	if b.Rehearsal {
		return stepsAfterRehearsal(dir)
	}
	if b.SameCluster {
		steps = append(steps, "Make sure that no node of the old cluster ever starts again.")
	}
	steps = append(steps, "Copy the old log.key and snapshot.key into a new folder secrets/ (mode 0700) in the data directory, or make new keys:\n  coffer audit make-keys"+dir)
	if b.Advertise != "" {
		listens := from.file.Value("COFFER_CLUSTER_ADDR")
		if listens == "" || b.Advertise != cmp.Or(from.file.Value("COFFER_CLUSTER_ADVERTISE"), listens) {
			peers = " --cluster-addr " + shellWord(b.Advertise)
		}
		steps = append(steps, "Prepare the node so that other nodes can join:\n  coffer init"+dir)
	}
	steps = append(steps,
		"Start it with the old AUTH_JWT_SECRET, COFFER_HMAC_KEY and COFFER_DATA_KEY:\n  coffer serve"+dir+peers,
		"Sign checkpoints again:\n  coffer audit begin-origin"+dir,
		"For each ledger with a bank account, tell Coffer which payout files the bank has received\nsince the backup. Then import the bank statements since the backup again:\n  coffer payment resume --ledger NAME"+dir,
		"After that, restart the ledger's bank connection, if it has one:\n  coffer payment link start --ledger NAME"+dir,
		"If you use hot wallets, crypto custody or cards, see\ndocs/operate/disaster-recovery.md#special-cases-after-a-restore.")
	if b.Advertise == "" {
		return append(steps, "Before you add other nodes, stop this node and run:\n  coffer init"+dir)
	}
	return append(steps, "For each additional node, create a join token and pass it to coffer join on that machine:\n  coffer token create"+dir)
}
