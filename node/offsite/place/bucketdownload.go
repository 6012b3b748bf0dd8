package place

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// Open implements Place.
func (b *bucket) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	d := &download{bucket: b, ctx: ctx, name: name}
	err := d.request()
	if errors.Is(err, ErrMissing) {
		d.version, err = b.hiddenVersion(ctx, name, err)
		if err == nil {
			b.hidden.notify(name)
			err = d.request()
		}
	}
	if err != nil {
		return nil, err
	}
	return d, nil
}

// download is an object that is being read. Within the bucket's retries it goes on where it has broken off.
// Objects never change, so the rest belongs to the beginning.
type download struct {
	bucket  *bucket
	ctx     context.Context
	name    string
	version *string // nil for the visible one

	body   io.ReadCloser // nil after it has broken off
	offset int64         // of the next byte for the reader
	skip   int64         // bytes that the body has before that one
}

// request asks for the object from the offset on. It includes the byte before, so that the range is never empty.
func (d *download) request() error {
	b := d.bucket
	query := &s3.GetObjectInput{Bucket: b.name, Key: b.key(d.name), VersionId: d.version}
	if d.offset > 0 {
		query.Range = aws.String(fmt.Sprintf("bytes=%d-", d.offset-1))
	}
	object, err := call(d.ctx, b, func() (*s3.GetObjectOutput, error) { return b.client.GetObject(d.ctx, query) })
	if err != nil {
		return err
	}
	d.body = object.Body
	d.skip = d.offset
	if query.Range != nil && object.ContentRange != nil { // A server may ignore the range.
		d.skip = 1
	}
	return nil
}

// Read returns ErrMissing if the object was deleted before the download could go on.
func (d *download) Read(to []byte) (count int, err error) {
	err = d.bucket.retry.Do(d.ctx, func() (err error) {
		count, err = d.readOnce(to)
		return err
	})
	return count, err
}

func (d *download) readOnce(to []byte) (int, error) {
	if d.body == nil {
		err := d.request()
		if err != nil {
			return 0, err
		}
	}
	skipped, err := io.CopyN(io.Discard, d.body, d.skip)
	d.skip -= skipped
	if err != nil {
		return 0, d.brokenOff(err)
	}
	count, err := d.body.Read(to)
	d.offset += int64(count)
	if err == nil || err == io.EOF {
		return count, err
	}
	err = d.brokenOff(err)
	if count > 0 && d.bucket.retry.Timeout != nil {
		return count, nil // The next call asks for the rest.
	}
	return count, err
}

func (d *download) brokenOff(cause error) error {
	_ = d.Close() // The cause says more.
	return fmt.Errorf("%w: a download was interrupted: %w", ErrUnusable, reasonOf(d.ctx, cause))
}

func (d *download) Close() error {
	body := d.body
	d.body = nil
	if body == nil {
		return nil
	}
	return body.Close()
}
