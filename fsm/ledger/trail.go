package ledger

import (
	"encoding/base64"
	"fmt"

	"coffer/fsm"
	"coffer/ledgerchain"
)

// AuditModule writes the entries that speak of the chain itself: seals, epochs, rotations of the salt.
const AuditModule = "audit"

// AppendEpoch writes the first entry of a new origin, which names the last known checkpoint.
func AppendEpoch(ctx *fsm.Context, origin string, last ledgerchain.Checkpoint) (Posted, error) {
	return Post(ctx, &Transaction{Module: AuditModule, Kind: ledgerchain.KindEpoch, Public: []Member{
		Text("origin", origin), Text("lastOrigin", last.Origin), Number("lastSize", int64(last.Size)), hashMember("lastRoot", last.Root),
	}})
}

// AppendRotation writes the last entry under the present salt. A node that lacks the next one halts.
func AppendRotation(ctx *fsm.Context, next ledgerchain.SaltID) (Posted, error) {
	if _, known := ctx.Salts().Salt(next); !known {
		return Posted{}, ctx.Halt(fmt.Errorf("the hash chain changes to the HMAC key %s, but this node has only the key %s; add the later keys to COFFER_HMAC_KEY", next, ctx.Salt.ID()))
	}
	return Post(ctx, &Transaction{Module: AuditModule, Kind: ledgerchain.KindSaltRotate, nextSalt: next.String()})
}

func hashMember(name string, hash ledgerchain.Hash) Member {
	return Text(name, base64.StdEncoding.EncodeToString(hash[:]))
}
