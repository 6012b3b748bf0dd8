package banklink

import (
	"context"
	"errors"
	"io/fs"

	"coffer/fsm/payment/link"
)

// uploadDirectly writes a batch under its final name, for a bank that forbids renaming. The bank may take that file at
// any moment, so the upload is recorded before the file exists, and is repeated only if the file could not be made.
func (s *sender) uploadDirectly(ctx context.Context, b link.Batch, message string, content []byte) error {
	u, file, err := s.prepareUpload(b, message, content)
	if err != nil {
		return err
	}
	u.DirectSize = int64(len(file))
	if _, err := submit(ctx, s.Engine, link.BeginUpload, u); err != nil {
		return err
	}
	upload := link.Renamed{Tenant: b.Tenant, Number: b.Number, Part: u.Part}
	isCreated := false
	err = s.makeWay(ctx, u.Name)
	if err == nil {
		err = s.bank.Upload(u.Name, file, func() error {
			isCreated = true
			return nil
		})
	}
	switch {
	case err == nil, errors.Is(err, fs.ErrExist) && s.liesUntaken(b, &u):
		upload.Whole = true
		_, err = submit(ctx, s.Engine, link.FinishSending, upload)
		return err
	case isCreated:
		_ = s.endDirectUpload(ctx, upload) // If this fails too, the next attempt does it.
		return err
	case errors.Is(err, fs.ErrExist):
		err = stuck(b, errors.New("the bank's folder still has a file with the same name as this batch's file: ask the bank whether it has processed that file"))
	}
	upload.Unwritten = b.SHA256 == ""
	if _, failure := submit(ctx, s.Engine, link.CancelUpload, upload); failure == nil {
		_, _ = submit(ctx, s.Engine, link.RetryUpload, upload) // If this fails, a person decides.
	}
	return err
}

// liesUntaken reports whether the bank's folder still has the whole file of a batch that a person resends. That file
// then stands for the new upload, which would otherwise follow it as soon as the bank has taken it.
func (s *sender) liesUntaken(b link.Batch, u *link.Upload) bool {
	const maxVariation = 16 // bytes by which two encryptions of one file differ
	file, err := s.bank.Stat(u.Name)
	missing := u.DirectSize - file.Size
	mayDifferByEncryption := len(s.config.BankKey) > 0 && max(missing, -missing) <= maxVariation
	isWhole := missing == 0 || mayDifferByEncryption
	return err == nil && b.Resends > 0 && isWhole
}

// makeWay removes an empty file of a name, which an attempt has left whose answer was lost.
func (s *sender) makeWay(ctx context.Context, name string) error {
	if err := s.Gate.Pass(ctx); err != nil {
		return err
	}
	left, err := s.bank.Stat(name)
	if err == nil && left.Size == 0 {
		_ = s.bank.Remove(name) // If it stays, the upload says so.
	}
	return nil
}

// endDirectUpload counts a direct upload that has broken off as sent. Unless its file is there in full, nobody knows
// what the bank has, which raises an alarm. A part of the file is removed if the bank allows that.
func (s *sender) endDirectUpload(ctx context.Context, upload link.Renamed) error {
	b, err := submit(ctx, s.Engine, link.CancelUpload, upload)
	if err != nil || b.Part != upload.Part {
		return err
	}
	file, err := s.bank.Stat(b.Name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission) {
		return stuck(b, err)
	}
	upload.Whole = file.Size == b.DirectSize
	if err == nil && !upload.Whole {
		_ = s.bank.Remove(b.Name)
	}
	_, err = submit(ctx, s.Engine, link.FinishSending, upload)
	return err
}
