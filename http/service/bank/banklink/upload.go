package banklink

import (
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"strings"

	"coffer/fsm/payment/link"
)

const partEnding = ".part"

// prepareUpload returns a new upload of a batch, and its file as the bank gets it.
func (s *sender) prepareUpload(b link.Batch, message string, content []byte) (u link.Upload, file []byte, err error) {
	file, err = s.wrap(content)
	u = link.Upload{
		Link: s.ref, Number: b.Number, Resends: b.Resends, SHA256: hashOf(content), Part: partPrefix(message) + rand.Text() + partEnding,
		Name: nameAtBank(&s.config, message, content), Count: b.Count,
	}
	return u, file, err
}

func partPrefix(message string) string { return "." + message + "." }

// upload writes the file under a name that most banks ignore, and commits that it is whole.
func (s *sender) upload(ctx context.Context, b link.Batch, message string, content []byte) (link.Batch, error) {
	u, file, err := s.prepareUpload(b, message, content)
	if err != nil {
		return b, err
	}
	earlier, _ := s.bank.List() // A bank need not show this folder.
	b, err = s.writeRecorded(ctx, u, file)
	if err != nil {
		return b, err
	}
	// The uploads that were there before this one was chosen can never be chosen.
	for _, f := range earlier {
		if strings.HasPrefix(f.Name, partPrefix(message)) && strings.HasSuffix(f.Name, partEnding) {
			_ = s.bank.Remove(f.Name)
		}
	}
	return b, nil
}

// writeRecorded commits the name of an upload while its file exists and is empty. After a crash at any
// point, a file that is still there therefore shows that the bank has not taken the batch.
func (s *sender) writeRecorded(ctx context.Context, u link.Upload, file []byte) (b link.Batch, err error) {
	isCreated := false
	err = s.bank.Upload(u.Part, file, func() error {
		isCreated = true
		if _, err := submit(ctx, s.Engine, link.BeginUpload, u); err != nil {
			return err
		}
		return s.Gate.Pass(ctx)
	})
	if err == nil {
		b, err = submit(ctx, s.Engine, link.BeginSending, u)
	}
	if err != nil && isCreated {
		_, _ = s.withdraw(ctx, u.Number, u.Part) // If this fails too, the next attempt does it.
	}
	return b, err
}

// withdraw takes back an upload that has broken off, and returns its batch. That is Made again only if the
// link has removed the file itself. Otherwise the bank may have the batch, or may still take it, so a person decides.
func (s *sender) withdraw(ctx context.Context, number uint64, part string) (link.Batch, error) {
	upload := link.Renamed{Tenant: s.ref.Tenant, Number: number, Part: part}
	b, err := submit(ctx, s.Engine, link.CancelUpload, upload)
	switch {
	case err != nil:
		return b, err
	case b.Part != part:
		_ = s.bank.Remove(part) // It was never chosen, or has been replaced, so nobody renames it.
		return b, nil
	case b.Progress == link.Whole:
		return b, nil
	}
	err = s.bank.Remove(part)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		_, err = submit(ctx, s.Engine, link.FinishSending, upload)
		return b, err
	}
	if err != nil {
		return b, stuck(b, err)
	}
	return submit(ctx, s.Engine, link.RetryUpload, upload)
}
