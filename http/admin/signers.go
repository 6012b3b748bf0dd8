package admin

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

var errAuditKeys = fsm.Reject(fsm.Conflict, "audit_keys_unusable")

var signerCodes = api.Codes{
	errAuditKeys.Code:            {Status: http.StatusConflict, Message: "This node cannot use its signing keys (the log key for checkpoints, and the snapshot key for audit exports)."},
	checkpoint.ErrNewEpoch.Code:  {Status: http.StatusConflict, Message: "No checkpoints are signed, because the cluster was restored or recovered. To resume signing, run coffer audit begin-origin."},
	checkpoint.ErrSameEpoch.Code: {Status: http.StatusConflict, Message: "There is nothing to do: the hash chain needs a new name (origin) only after a restore or a recovery, and there was none since it got its current name."},
	checkpoint.ErrSameKeys.Code:  {Status: http.StatusConflict, Message: "The cluster already signs with this node's keys. To rotate them, first copy new keys to every node."},
	checkpoint.ErrBadNote.Code:   {Status: http.StatusUnprocessableEntity, Message: "The file is not a checkpoint of this cluster, or the cluster already has a later checkpoint. Check the file given with --last."},
}

func (a *area) signerRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Get("/audit/policy", a.policy, api.Spec{
			Summary: "The public keys of log and witnesses", Auth: auth, Rejections: fsm.Rejections{errAuditKeys, checkpoint.ErrNewEpoch},
		}),
		api.Post("/audit/origin", a.beginOrigin, api.Spec{
			Summary: "Sign again after a restore, under a new origin", Auth: auth, Rejections: checkpoint.BeginOrigin.Rejects.And(errAuditKeys),
		}),
		api.Post("/audit/keys", a.rotateAuditKeys, api.Spec{
			Summary: "Put the log key and the snapshot key of this node in force", Auth: auth, Rejections: checkpoint.RotateKeys.Rejects.And(errAuditKeys),
		}),
	}
}

// Policy is a file of C2SP tlog-policy.
type Policy struct {
	Text string `json:"text"`
}

func (a *area) policy(c *api.Call, _ api.Empty) (out Policy, err error) {
	err = c.Read(func(v *store.View) error {
		signers, err := a.signers(v)
		out.Text = logLines(signers) + witnessLines(settings.Witnesses.Of(v))
		return err
	})
	return out, err
}

// signers are those on record or, before the first checkpoint, the one that will sign it.
func (a *area) signers(v *store.View) ([]checkpoint.Signer, error) {
	if all := checkpoint.Signers(v); len(all) > 0 {
		return all, nil
	}
	keys, err := a.ownAuditKeys()
	if err != nil {
		return nil, err
	}
	first, err := checkpoint.SignerFor(v, keys)
	return []checkpoint.Signer{first}, err
}

// logLines name every key that has ever signed: old receipts need theirs.
func logLines(signers []checkpoint.Signer) string {
	var lines []string
	for _, s := range signers {
		for _, key := range []string{s.LogKey(), s.SnapshotKey()} {
			if line := "log " + key + "\n"; !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return strings.Join(lines, "")
}

// witnessLines want a majority of the witnesses: two histories cannot both have one.
func witnessLines(witnesses []settings.Witness) (lines string) {
	if len(witnesses) == 0 {
		return "quorum none\n"
	}
	group := fmt.Sprintf("group majority %d", len(witnesses)/2+1)
	for i, w := range witnesses {
		lines += fmt.Sprintf("witness w%d %s\n", i+1, w.Key)
		group += fmt.Sprintf(" w%d", i+1)
	}
	return lines + group + "\nquorum majority\n"
}

// NewOrigin asks to sign again after a restore.
type NewOrigin struct {
	Last []string `json:"last,omitempty" validate:"max=3,dive,max=300" doc:"The three lines of the last known checkpoint"`
}

// Signer holds the verifier keys that are in force.
type Signer struct {
	LogKey      string `json:"logKey"`
	SnapshotKey string `json:"snapshotKey"`
}

func (a *area) beginOrigin(c *api.Call, in NewOrigin) (Signer, error) {
	keys, err := a.ownAuditKeys()
	if err != nil {
		return Signer{}, err
	}
	beginning := checkpoint.Beginning{Keys: keys}
	if a.Status().Rehearsal {
		err := c.Read(func(v *store.View) error {
			beginning.IsTest = !legacyOriginHasNoTag(v)
			return nil
		})
		if err != nil {
			return Signer{}, err
		}
	}
	for _, line := range in.Last {
		beginning.Last += line + "\n"
	}
	s, err := checkpoint.BeginOrigin.Submit(c, a.Proposer, beginning)
	return Signer{s.LogKey(), s.SnapshotKey()}, err
}

func (a *area) rotateAuditKeys(c *api.Call, _ api.Empty) (Signer, error) {
	keys, err := a.ownAuditKeys()
	if err != nil {
		return Signer{}, err
	}
	s, err := checkpoint.RotateKeys.Submit(c, a.Proposer, keys)
	return Signer{s.LogKey(), s.SnapshotKey()}, err
}

func (a *area) ownAuditKeys() (checkpoint.Keys, error) {
	keys, err := a.AuditKeys()
	if err != nil {
		return keys, errAuditKeys.With(fsm.Text("reason", err.Error()))
	}
	return keys, nil
}
