package operator

import (
	"context"
	"io"
	"net/http"
	"os"
	"strings"

	"coffer/http/admin"
	"coffer/node/exit"
	"coffer/store/visible"
)

// ShowPolicy prints the file by which verifiers decide whom to believe.
func ShowPolicy(ctx context.Context, dataDir string, out io.Writer) error {
	var policy admin.Policy
	if err := NewOperator(dataDir).Call(ctx, http.MethodGet, "/admin/v1/audit/policy", nil, &policy); err != nil {
		return err
	}
	_, err := io.WriteString(out, policy.Text)
	return err
}

// BeginOrigin lets a restored ledger sign again. The file, if one is named, holds the last
// checkpoint that anybody has of the time before.
func BeginOrigin(ctx context.Context, dataDir, lastFile string, out io.Writer) error {
	var in admin.NewOrigin
	if lastFile != "" {
		note, err := os.ReadFile(lastFile)
		if err != nil {
			return exit.Usage{Err: err}
		}
		text, _, _ := strings.Cut(string(note), "\n\n")
		in.Last = strings.Split(strings.TrimSpace(text), "\n")
	}
	return changeSigner(ctx, dataDir, "/admin/v1/audit/origin", in, out)
}

// RotateAuditKeys puts the log key and the snapshot key of a node in force.
func RotateAuditKeys(ctx context.Context, dataDir string, out io.Writer) error {
	return changeSigner(ctx, dataDir, "/admin/v1/audit/keys", nil, out)
}

func changeSigner(ctx context.Context, dataDir, path string, in any, out io.Writer) error {
	var s admin.Signer
	if err := NewOperator(dataDir).Call(ctx, http.MethodPost, path, in, &s); err != nil {
		return err
	}
	_, err := visible.Fprintf(out, "# in force from now on: tell auditors and witnesses\nlog %s\nlog %s\n", s.LogKey, s.SnapshotKey)
	return err
}
