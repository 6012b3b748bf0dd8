package operator

import (
	"context"
	"io"
	"net/http"
	"time"

	"coffer/http/admin"
	"coffer/store/visible"
)

// KeyVersions returns the keys that wrap data keys, the one in use last.
func (o *Operator) KeyVersions(ctx context.Context) (all admin.KeyVersions, err error) {
	return all, o.Call(ctx, http.MethodGet, "/admin/v1/keys", nil, &all)
}

// KeyNeeds returns what still needs a retired data key.
func (o *Operator) KeyNeeds(ctx context.Context) (admin.KeyNeeds, error) {
	return Get[admin.KeyNeeds](ctx, o, "/admin/v1/keys/needs")
}

// ShowKeys prints the keys that wrap data keys.
func ShowKeys(ctx context.Context, dataDir string, out io.Writer) error {
	all, err := NewOperator(dataDir).KeyVersions(ctx)
	if err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("VERSION", "FINGERPRINT", "SINCE", "DATA KEYS", "GIVEN")
	for _, v := range all.Versions {
		given := "no"
		if v.Given {
			given = "yes"
		}
		table.Printf("%d\t%s\t%s\t%d\t%s\n", v.Number, v.Fingerprint, time.UnixMicro(int64(v.Since)).UTC().Format(time.RFC3339), v.Wraps, given)
	}
	return table.Flush()
}

// rotationStep is how often RotateKeys looks how far the leader is.
const rotationStep = 250 * time.Millisecond

// RotateKeys puts the newest data key of a node in use and shows how many data keys
// still need an older one, until none does. It may be cut short: the leader goes on.
func RotateKeys(ctx context.Context, dataDir string, out io.Writer) error {
	o := NewOperator(dataDir)
	var inUse admin.KeyVersion
	if err := o.Call(ctx, http.MethodPost, "/admin/v1/keys/rotate", nil, &inUse); err != nil {
		return err
	}
	visible.Fprintf(out, "version %d is in use: %s\n", inUse.Number, inUse.Fingerprint)
	ticker := time.NewTicker(rotationStep)
	defer ticker.Stop()
	for before := int64(-1); ; {
		all, err := o.KeyVersions(ctx)
		if err != nil {
			return err
		}
		left := int64(0)
		for _, v := range all.Versions[:len(all.Versions)-1] {
			left += v.Wraps
		}
		if left != before {
			visible.Fprintf(out, "%d users' keys are still encrypted with an older version\n", left)
		}
		if before = left; left == 0 {
			return nil
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
