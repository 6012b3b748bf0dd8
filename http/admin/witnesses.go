package admin

import (
	"net/http"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/note"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

var (
	errNoWitness    = fsm.Reject(fsm.NotFound, "witness_not_found")
	errWitnessAhead = fsm.Reject(fsm.Conflict, "witness_ahead")
)

var witnessCodes = api.Codes{
	errNoWitness.Code:                 {Status: http.StatusNotFound, Message: "The setting COFFER_WITNESSES, which lists the outside parties that cosign checkpoints, has no witness with this name. To see the witnesses, run coffer settings get COFFER_WITNESSES."},
	errWitnessAhead.Code:              {Status: http.StatusConflict, Message: "The witness has already cosigned a later checkpoint than this one. Choose a later checkpoint with --size, or check --old."},
	checkpoint.ErrUnknown.Code:        {Status: http.StatusNotFound, Message: "No such checkpoint was signed with the current signing key and the hash chain's current name (origin), which changes after a restore. Check the checkpoint's size, or use the latest checkpoint."},
	checkpoint.ErrBadCosignature.Code: {Status: http.StatusUnprocessableEntity, Message: "The file has no valid cosignature from a witness in COFFER_WITNESSES. Check that it is the witness's reply, and that the setting has the witness's key."},
}

func (a *area) witnessRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Post("/witnesses/request", a.witnessRequest, api.Spec{
			Summary: "The request to carry to a witness", Auth: auth, Rejections: fsm.Rejections{errNoWitness, errWitnessAhead, checkpoint.ErrUnknown},
		}),
		api.Post("/witnesses/reply", a.witnessReply, api.Spec{
			Summary: "Keep the cosignature that was carried back", Auth: auth, Rejections: checkpoint.Cosign.Rejects,
		}),
	}
}

// WitnessQuery says which witness is to cosign which checkpoint.
type WitnessQuery struct {
	Name string `json:"name" validate:"required,max=300"`
	Old  *int64 `json:"old" validate:"omitempty,min=0" doc:"The size that it has cosigned last; null for that of its last reply"`
	Size *int64 `json:"size" validate:"omitempty,min=0" doc:"Of the checkpoint; null for the latest"`
}

// WitnessFile crosses an air gap: an add-checkpoint request out, a cosigned note back.
type WitnessFile struct {
	Content string `json:"content" validate:"required,max=65536"`
}

// Cosigned says whose cosignature was kept.
type Cosigned struct {
	Name string `json:"name"`
}

func (a *area) witnessRequest(c *api.Call, in WitnessQuery) (out WitnessFile, err error) {
	err = c.Read(func(v *store.View) (err error) {
		request, err := in.request(v)
		out.Content = string(request)
		return err
	})
	return out, err
}

func (q WitnessQuery) request(v *store.View) ([]byte, error) {
	all := settings.Witnesses.Of(v)
	at := slices.IndexFunc(all, func(w settings.Witness) bool { return strings.HasPrefix(w.Key, q.Name+"+") })
	if at < 0 {
		return nil, errNoWitness
	}
	signed, ok := checkpoint.Latest(v)
	if q.Size != nil {
		signed, ok = checkpoint.At(v, uint64(*q.Size))
	}
	if !ok {
		return nil, checkpoint.ErrUnknown
	}
	old := signed.OldSize(v, all[at].Key)
	if q.Old != nil {
		old = uint64(*q.Old)
	}
	if old > signed.Size {
		return nil, errWitnessAhead
	}
	return signed.Request(ledgerchain.StoredTiles{State: v}, old)
}

func (a *area) witnessReply(c *api.Call, in WitnessFile) (out Cosigned, err error) {
	command := checkpoint.Cosignature{Note: []byte(in.Content)}
	err = c.Read(func(v *store.View) (err error) {
		out.Name, command.Key, err = lastCosigner(command.Note, settings.Witnesses.Of(v))
		return err
	})
	if err != nil {
		return out, err
	}
	_, err = checkpoint.Cosign.Submit(c, a.Proposer, command)
	return out, err
}

// lastCosigner finds who of some witnesses has signed a note last.
func lastCosigner(signed []byte, witnesses []settings.Witness) (name, key string, err error) {
	verifiers := make([]note.Verifier, len(witnesses))
	for i, w := range witnesses {
		if verifiers[i], err = ledgerchain.NewVerifier(w.Key); err != nil {
			return "", "", err
		}
	}
	opened, err := note.Open(signed, note.VerifierList(verifiers...))
	if err != nil {
		return "", "", checkpoint.ErrBadCosignature
	}
	last := opened.Sigs[len(opened.Sigs)-1]
	at := slices.IndexFunc(verifiers, func(v note.Verifier) bool { return v.Name() == last.Name && v.KeyHash() == last.Hash })
	return last.Name, witnesses[at].Key, nil
}
