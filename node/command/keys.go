package command

import (
	"context"
	"os"
	"slices"
	"time"

	"coffer/http/admin"
	"coffer/node/adminsocket"
	"coffer/node/command/operator"
	"coffer/store/visible"
)

type keysCommand struct {
	running
	List    keysListCommand    `cmd:"" help:"List the versions of the data key, the current one last, and say what still needs a retired one."`
	Add     keysAddCommand     `cmd:"" help:"Make a new data key, and put it first in this node's key file. It encrypts nothing until coffer keys rotate."`
	Save    keysSaveCommand    `cmd:"" help:"Put this node's data keys into a recovery folder, which also keeps the keys that it has."`
	Rotate  keysRotateCommand  `cmd:"" help:"Switch to a new data key, which is the first key listed in COFFER_DATA_KEY. Add the key on all nodes first."`
	Destroy keysDestroyCommand `cmd:"" help:"Remove a retired data key from this node's key file or from a recovery folder, once nothing current needs it."`
	Wrap    keysWrapCommand    `cmd:"" help:"Read a secret from standard input, and print it encrypted (wrapped) by the key service at COFFER_TRANSIT_URL. It needs no node."`
}

type keysListCommand struct{}

func (keysListCommand) Help() string {
	return `DATA KEYS counts the users' keys that a version encrypts, and GIVEN says whether this node has it. What still needs a retired key
goes to standard error: personal data, the copies of bank connections, a node's newest backup, or the offsite store.`
}

func (keysListCommand) Run(ctx context.Context, k *keysCommand) error {
	if err := operator.ShowKeys(ctx, k.DataDir, os.Stdout); err != nil {
		return err
	}
	return k.sayNeeds(ctx, 0)
}

type keysRotateCommand struct {
	Recovery string `name:"recovery" placeholder:"DIR" help:"Save the new key in this recovery folder first. A node of coffer setup needs this flag."`
}

func (keysRotateCommand) Help() string {
	return `New backups open only with the new key, so a node of coffer setup needs --recovery, unless it was restored from a recovery folder that had the key.

The command refuses while a node lacks the new key or does not respond. The cluster then encrypts the keys of personal data and the
copies of bank connections anew, and each node with a backup directory makes a backup. It carries on if you interrupt the command, or if
that work takes longer than the command waits, and coffer keys list shows what is left. The whole procedure is in docs/operate/keys.md.`
}

// rotationPatience is how long a rotation waits for copies, backups and the offsite store before it says what is left.
const rotationPatience = 20 * time.Second

func (r keysRotateCommand) Run(ctx context.Context, k *keysCommand) error {
	if err := r.prepare(ctx, k); err != nil {
		return err
	}
	if err := operator.RotateKeys(ctx, k.DataDir, os.Stdout); err != nil {
		return err
	}
	visible.Eprintln("A restore needs the new key from now on. Put it into every other copy of your keys. For a recovery folder, run: coffer keys save RECOVERY")
	return k.sayNeeds(ctx, rotationPatience)
}

// sayNeeds prints what still needs a retired key, after it has waited a while for that to end.
func (k *keysCommand) sayNeeds(ctx context.Context, patience time.Duration) error {
	needs, err := k.awaitNeeds(ctx, patience)
	if adminsocket.HasCode(err, "upgrade_not_finalized") {
		return nil
	}
	if err != nil {
		return err
	}
	all, err := k.operator().KeyVersions(ctx)
	if err != nil {
		return err
	}
	for _, need := range needs.Needs {
		visible.Eprintln(need.Text)
	}
	said := []string{needs.InUse}
	for _, v := range all.Versions {
		switch {
		case slices.Contains(said, v.Fingerprint):
		case len(needs.Of(v.Fingerprint)) > 0:
			visible.Eprintf("So keep the retired key %s for now. To see whether it is still needed, run coffer keys list.\n", v.Fingerprint)
		case v.Given && isGoneFromOwnFile(v.Fingerprint, needs.InUse):
			visible.Eprintf("The retired key %s is gone from this node's key file. Restart the node, so that it forgets the key.\n", v.Fingerprint)
		case v.Given:
			visible.Eprintf("Nothing current needs the retired key %s. %s Once you can do without those, run: coffer keys destroy %[1]s\n",
				v.Fingerprint, whatNeeds(v.Fingerprint, all.Versions))
		}
		said = append(said, v.Fingerprint)
	}
	return nil
}

func (k *keysCommand) awaitNeeds(ctx context.Context, patience time.Duration) (admin.KeyNeeds, error) {
	deadline := time.Now().Add(patience)
	for {
		needs, err := k.operator().KeyNeeds(ctx)
		if err != nil || len(needs.Needs) == 0 || !time.Now().Before(deadline) {
			return needs, err
		}
		select {
		case <-ctx.Done():
			return needs, ctx.Err()
		case <-time.After(time.Second):
		}
	}
}

// whatNeeds says in a sentence which of the past cannot be restored without a retired key.
func whatNeeds(fingerprint string, versions []admin.KeyVersion) string {
	const subject = "Backups, points in time of the offsite store, and saved copies of COFFER_LINK_DIR cannot be restored without it if they date from "
	first := slices.IndexFunc(versions, func(v admin.KeyVersion) bool { return v.Fingerprint == fingerprint })
	if first < 0 {
		return subject + "the time when that key was in use. This cluster has no record of that time, which a restore may have undone."
	}
	successor := len(versions) - 1
	for versions[successor-1].Fingerprint != fingerprint {
		successor--
	}
	end := "the end of the rotation of " + versions[successor].Since.Store().Std().UTC().Format(time.RFC3339) + "."
	if first == 0 {
		return subject + "before " + end
	}
	return subject + "between " + versions[first].Since.Store().Std().UTC().Format(time.RFC3339) + " and " + end
}
