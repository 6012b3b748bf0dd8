package banklink

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"coffer/fsm/payment/link"
	"coffer/http/rail/banklink/pgp"
	"coffer/http/rail/statement"
)

// maxOriginal is how many bytes a file in the bank's folder may have.
const maxOriginal = statement.MaxBytes

// errMoving is about a file that has changed or left since it was listed. The next attempt looks again.
var errMoving = errors.New("the file is changing")

func movingIfGone(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return errMoving
	}
	return err
}

// refusal is a fault of one file, and none of the link.
type refusal string

func (r refusal) Error() string { return string(r) }

// download is the decrypted content of a file, in tmp/.
type download struct {
	path   string
	hash   link.Hash // see link.File; it is set with a refusal too
	signed bool      // by the bank
}

// download reads a file once. All later steps use its result, so the bank cannot swap the content.
func (f *fetcher) download(o *original) (d download, err error) {
	if o.Size > maxOriginal {
		return d, refusal(fmt.Sprintf("is too large: a file may have %d MiB", maxOriginal>>20))
	}
	file, err := f.bank.Read(o.Name)
	if errors.Is(err, fs.ErrPermission) {
		return d, refusal("cannot be read: permission denied")
	}
	if err != nil {
		return d, movingIfGone(err)
	}
	defer func() { _ = file.Close() }()
	raw := sha256.New()
	content := sha256.New()
	from := io.TeeReader(io.LimitReader(file, maxOriginal+1), raw)
	d.path, err = f.copies.spool(func(w io.Writer) error {
		signed, opening := pgp.Open(io.MultiWriter(w, content), from, f.keys.own, f.keys.bank, statement.MaxBytes)
		d.signed = signed
		if _, err := io.Copy(io.Discard, from); err != nil {
			return err
		}
		if err := f.checkStill(o); err != nil {
			return err
		}
		return opening
	})
	o.raw = hexOf(raw.Sum(nil))
	wrong, refused := errors.AsType[*pgp.Refusal](err)
	if refused {
		return download{hash: o.raw}, refusal(wrong.Cause)
	}
	d.hash = hexOf(content.Sum(nil))
	return d, err
}

// checkStill returns errMoving if a file has another size or time than when it was listed.
func (f *fetcher) checkStill(o *original) error {
	now, err := f.bank.Stat(o.Name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil // Some banks take a file away as soon as it is read, so this content must not be dropped.
	case err == nil && !o.isStill(now):
		return errMoving
	}
	return err
}
