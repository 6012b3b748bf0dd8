package payment

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// FilePermitLifetime is for how long a file may be imported once two operators have agreed on it.
const FilePermitLifetime = store.Day

// WantedFile is the input of AllowFile. It follows from the file alone, so two operators who import the same file want the same.
type WantedFile struct {
	Tenant  string    `cbor:"1,keyasint"`
	SHA256  string    `cbor:"2,keyasint"`           // of its bytes, in hexadecimal
	Columns string    `cbor:"3,keyasint,omitempty"` // by which it is read
	Sums    []FileSum `cbor:"4,keyasint,omitempty"`
	// Outcomes counts its rows that settle or return a payout, and Reports its status reports.
	Outcomes int64 `cbor:"5,keyasint,omitempty"`
	Reports  int64 `cbor:"6,keyasint,omitempty"`
}

// FileSum is what the statements of a file have in one currency.
type FileSum struct {
	Currency string        `cbor:"1,keyasint"`
	Credits  ledger.Amount `cbor:"2,keyasint,omitempty"`
	Debits   ledger.Amount `cbor:"3,keyasint,omitempty"`
}

// filePermit lets any operator import one file, as often as it takes to finish it.
type filePermit struct {
	File  WantedFile `cbor:"1,keyasint"`
	Until store.Time `cbor:"2,keyasint"`
}

type fileKey = store.Pair[store.Text, store.Text]

func (f *WantedFile) key() fileKey { return store.PairOf(store.Text(f.Tenant), store.Text(f.SHA256)) }

var filePermits = store.NewTable("payment.file_permits", func(p *filePermit) fileKey { return p.File.key() }).Since(4)

// AllowFile comes before an operator's import while settings.WantsTwoStrictly. The file itself is not stored, so after
// an approval the operator imports it again, and this command then passes.
var AllowFile = fsm.Command[WantedFile, fsm.Nothing]{Name: "payment.allow_file/1", Since: 4, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func allowFile(ctx *fsm.Context, c WantedFile) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	permit, _ := filePermits.Get(ctx, c.key())
	if permit.Until > ctx.Now && bytes.Equal(store.Encode(&permit.File), store.Encode(&c)) {
		return fsm.Nothing{}, nil
	}
	if err := AllowFile.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	forgetExpiredFilePermits(ctx)
	filePermits.Put(ctx, filePermit{File: c, Until: ctx.Now.Add(FilePermitLifetime)})
	return fsm.Nothing{}, nil
}

func forgetExpiredFilePermits(ctx *fsm.Context) {
	var expired []fileKey
	for _, p := range filePermits.Scan(ctx, store.All{}, nil) {
		if p.Until <= ctx.Now {
			expired = append(expired, p.File.key())
		}
	}
	for _, key := range expired {
		filePermits.Delete(ctx, key)
	}
}
