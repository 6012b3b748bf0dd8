package payment

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// FilePermitLifetime is for how long a file may be imported once two operators have agreed on it.
const FilePermitLifetime = store.Day

// WantedFile is the input of AllowFile. All fields except Plan are derived from the file alone, so two operators who import
// the same file make the same request.
type WantedFile struct {
	Tenant  string    `cbor:"1,keyasint"`
	SHA256  string    `cbor:"2,keyasint"`           // of the file's bytes, in hexadecimal
	Columns string    `cbor:"3,keyasint,omitempty"` // the column layout with which a CSV file is read
	Sums    []FileSum `cbor:"4,keyasint,omitempty"`
	// Outcomes counts the file's rows that settle or return a payout, and Reports counts its status reports.
	Outcomes int64 `cbor:"5,keyasint,omitempty"`
	Reports  int64 `cbor:"6,keyasint,omitempty"`
	// Plan names the stored list of what each line would book. See PlanOf.
	Plan PlanID `cbor:"7,keyasint,omitempty" since:"5"`
}

// FileSum is the total of the credits and the total of the debits that a file's statements have in one currency.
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

// AllowFile permits the import of one file. It must precede an operator's import while settings.WantsTwoStrictly holds. The
// file itself is not stored with the approval request. After the approval the operator therefore starts the import again,
// and this command then succeeds because it finds the permit.
var AllowFile = fsm.Command[WantedFile, fsm.Nothing]{
	Name: "payment.allow_file/1", Since: 4, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		RequestTitle: "Import of a bank file",
		Act:          "allow the import of the bank file {SHA256} for {Tenant}{fileSums:Sums}",
		Button:       "Import the file",
		Done:         "The import has begun",
		Warning:      "The file’s credits are booked and can be spent. The payouts that the file reports on are marked as paid or failed. Lines that were imported before are skipped.",
		Group:        "money",
	},
	Guard: fsm.Guard[WantedFile]{
		Roles: []string{identity.Treasurer},
		Staff: uploadRule,
	},
}

// FileSubject returns the subject that identifies the approval requests for one bank file.
func FileSubject(tenant, sha256 string) string { return "file " + tenant + " " + sha256 }

func uploadRule(_ store.Reader, _ string, c WantedFile) (fsm.Rule, error) {
	return fsm.Rule{Subject: FileSubject(c.Tenant, c.SHA256)}, nil
}

func allowFile(ctx *fsm.Context, c WantedFile) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	ctx.NoteChange("bank file", c.SHA256, "may be imported for", c.Tenant)
	permit, _ := filePermits.Get(ctx, c.key())
	if permit.Until > ctx.Now && bytes.Equal(store.Encode(&permit.File), store.Encode(&c)) {
		if ctx.Approver != "" {
			KeepFileAuthors(ctx, c.Tenant, c.SHA256)
		}
		return fsm.Nothing{}, nil
	}
	if err := AllowFile.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	KeepFileAuthors(ctx, c.Tenant, c.SHA256)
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

// PlanOf returns the plan of the file's unexpired permit, or else that of a pending approval request for the file. The plan
// may be empty even if found is true.
func PlanOf(r store.Reader, file WantedFile, now store.Time) (plan PlanID, found bool) {
	isSame := func(other *WantedFile) bool { return other.key() == file.key() && other.Columns == file.Columns }
	permit, _ := filePermits.Get(r, file.key())
	if permit.Until > now && isSame(&permit.File) {
		return permit.File.Plan, true
	}
	for _, w := range approval.In(r, "", approval.Waiting, nil) {
		wanted := approval.InputOf(w.Act, AllowFile)
		if w.ExpiresAt > now && isSame(&wanted) {
			return wanted.Plan, true
		}
	}
	return "", false
}
