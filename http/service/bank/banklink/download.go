package banklink

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankcopy"
	"coffer/http/service/bank/banklink/pgp"
	"coffer/http/service/bank/statement"
)

// maxOriginal is how many bytes a file in the bank's folder may have.
const maxOriginal = statement.MaxBytes

// errMoving is about a file that has changed or left since it was listed. The next attempt looks again.
var errMoving = errors.New("the file changed or disappeared during the download; the next fetch tries again")

func movingIfGone(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return errMoving
	}
	return err
}

// refusal is a fault of one file, and none of the link.
type refusal string

func (r refusal) Error() string { return string(r) }

// download reads a file once, into inbox/. All later steps use that copy, so the bank cannot swap the content.
func (f *fetcher) download(o *original) error {
	o.path = "" // If this download fails, an earlier copy is judged in its place.
	if o.Size > maxOriginal {
		return refusal(fmt.Sprintf("the file is too large: the limit is %d MiB. Have the bank export a shorter period", maxOriginal>>20))
	}
	earlier, err := f.copies.arrivals()
	if err != nil {
		return err
	}
	if len(earlier) >= maxInbox {
		return errInboxFull
	}
	spooled, raw, err := f.spoolOriginal(o)
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(spooled) }() // It is gone if it was kept.
	o.raw = raw
	o.path, err = f.copies.receive(spooled, o.File, raw)
	if err != nil {
		return err
	}
	// The copy of a file that has changed meanwhile stays, because the bank may have replaced it. It may
	// also be half a file, so the channel does not vouch for it.
	if err := f.checkStill(o); err != nil {
		return err
	}
	f.downloaded[raw] = true
	for _, a := range earlier {
		if f.copies.isStartOf(&a, o) && os.Remove(a.path) == nil {
			f.judged[a.raw] = true
		}
	}
	return nil
}

// spoolOriginal copies the bytes of a file to tmp/. It opens that copy first, so that a directory
// which cannot be written costs no file of a bank that hands each out once.
func (f *fetcher) spoolOriginal(o *original) (path string, raw link.Hash, err error) {
	digest := sha256.New()
	path, err = f.copies.spoolCopy(f.copyKey, func(w io.Writer) error {
		file, err := f.bank.Read(o.Name)
		if errors.Is(err, fs.ErrPermission) {
			return refusal("the file cannot be read: permission denied. Ask the bank to give your user read access")
		}
		if err != nil {
			return movingIfGone(err)
		}
		defer func() { _ = file.Close() }()
		_, err = io.Copy(io.MultiWriter(w, digest), io.LimitReader(file, maxOriginal+1))
		return err
	})
	return path, hexOf(digest.Sum(nil)), err
}

// opened is the content of a file without its OpenPGP envelope, as a copy in tmp/.
type opened struct {
	path   string
	hash   link.Hash // see link.File; it is set with a refusal too
	signed bool      // by the bank
}

const changedInInbox = "the downloaded file was changed on this node, in the bank connection's folder " + inboxDir + "/"

// decrypt opens the copy in inbox/. It refuses one that is not what was downloaded.
func (f *fetcher) decrypt(o *original) (d opened, err error) {
	file, err := f.copies.open(o.path)
	if errors.Is(err, bankcopy.ErrDamaged) {
		return opened{hash: o.raw}, refusal(changedInInbox)
	}
	if err != nil {
		return d, movingIfGone(err) // Another leader has finished with it.
	}
	defer func() { _ = file.Close() }()
	raw := sha256.New()
	content := sha256.New()
	from := io.TeeReader(io.LimitReader(file, maxOriginal+1), raw)
	d.path, err = f.copies.spoolCopy(f.copyKey, func(w io.Writer) error {
		signed, opening := pgp.Open(io.MultiWriter(w, content), from, f.keys.own, f.keys.bank, statement.MaxBytes)
		d.signed = signed
		if _, err := io.Copy(io.Discard, from); err != nil {
			return err
		}
		if hexOf(raw.Sum(nil)) != o.raw {
			return &pgp.Refusal{Cause: changedInInbox}
		}
		return opening
	})
	if errors.Is(err, bankcopy.ErrDamaged) {
		return opened{hash: o.raw}, refusal(changedInInbox)
	}
	wrong, refused := errors.AsType[*pgp.Refusal](err)
	if refused {
		return opened{hash: o.raw}, refusal(wrong.Cause)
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
