package place

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

const (
	// answerTimeout is how long a small call may take, with its repeats.
	answerTimeout = 8 * time.Second
	// stallTimeout is how long a download may bring no byte.
	stallTimeout = 30 * time.Second
)

// bucket is a place below a prefix in S3.
type bucket struct {
	client *s3.Client
	name   *string
	prefix string // empty, or ends with a slash
}

func (b *bucket) key(name string) *string { return aws.String(b.prefix + name) }

func withAnswerTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, answerTimeout, ErrSilent)
}

// Open implements Place.
func (b *bucket) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	watchdog := time.AfterFunc(answerTimeout, func() { cancel(ErrSilent) })
	object, err := b.client.GetObject(ctx, &s3.GetObjectInput{Bucket: b.name, Key: b.key(name)})
	watchdog.Stop()
	if err != nil {
		defer cancel(nil)
		return nil, explain(ctx, err)
	}
	return &download{ctx: ctx, cancel: cancel, body: object.Body, watchdog: watchdog}, nil
}

// download ends a transfer that has stalled. Only the time inside Read counts, so its reader may be slow.
type download struct {
	ctx      context.Context
	cancel   context.CancelCauseFunc
	body     io.ReadCloser
	watchdog *time.Timer
}

func (d *download) Read(to []byte) (int, error) {
	d.watchdog.Reset(stallTimeout)
	count, err := d.body.Read(to)
	d.watchdog.Stop()
	if err == nil || err == io.EOF {
		return count, err
	}
	// The cause is not wrapped: a cut connection must not look like the end of a short object.
	return count, fmt.Errorf("%w: a download broke off: %v", ErrUnusable, reasonOf(d.ctx, err))
}

func (d *download) Close() error {
	defer d.cancel(nil)
	return d.body.Close()
}

// Has implements Place.
func (b *bucket) Has(ctx context.Context, name string) (bool, error) {
	_, err := b.head(ctx, name)
	if errors.Is(err, ErrMissing) {
		return false, nil
	}
	return err == nil, err
}

func (b *bucket) head(ctx context.Context, name string) (*s3.HeadObjectOutput, error) {
	ctx, cancel := withAnswerTimeout(ctx)
	defer cancel()
	object, err := b.client.HeadObject(ctx, &s3.HeadObjectInput{Bucket: b.name, Key: b.key(name)})
	return object, explain(ctx, err)
}

// List implements Place.
func (b *bucket) List(ctx context.Context, folder, after string, visit func(name string)) error {
	prefix := b.prefix
	if folder != "" {
		prefix += folder + "/"
	}
	query := &s3.ListObjectsV2Input{Bucket: b.name, Prefix: &prefix, Delimiter: aws.String("/")}
	if after != "" {
		query.StartAfter = aws.String(prefix + after)
	}
	found := func(key *string) {
		name := strings.TrimSuffix(strings.TrimPrefix(aws.ToString(key), prefix), "/")
		if name > after { // Some servers repeat the key after which they were to start.
			visit(name)
		}
	}
	for {
		page, err := b.listPage(ctx, query)
		if err != nil {
			return err
		}
		for _, object := range page.Contents {
			found(object.Key)
		}
		for _, below := range page.CommonPrefixes {
			found(below.Prefix)
		}
		if !aws.ToBool(page.IsTruncated) {
			return nil
		}
		if next := aws.ToString(page.NextContinuationToken); next == "" || next == aws.ToString(query.ContinuationToken) {
			return unusable(errors.New("a listing is cut short, and does not say where it goes on"))
		}
		query.ContinuationToken = page.NextContinuationToken
	}
}

func (b *bucket) listPage(ctx context.Context, query *s3.ListObjectsV2Input) (*s3.ListObjectsV2Output, error) {
	ctx, cancel := withAnswerTimeout(ctx)
	defer cancel()
	page, err := b.client.ListObjectsV2(ctx, query)
	err = explain(ctx, err)
	if errors.Is(err, ErrMissing) {
		return nil, unusable(ErrAbsent)
	}
	return page, err
}

// Delete implements Place. In a bucket with versions it names the version, because a plain DELETE
// would only hide the object, and would do that even under an object lock.
func (b *bucket) Delete(ctx context.Context, name string) error {
	object, err := b.head(ctx, name)
	if errors.Is(err, ErrMissing) {
		return nil
	}
	if err != nil {
		return err
	}
	ctx, cancel := withAnswerTimeout(ctx)
	defer cancel()
	_, err = b.client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: b.name, Key: b.key(name), VersionId: object.VersionId})
	err = explain(ctx, err)
	if errors.Is(err, ErrMissing) {
		return nil
	}
	return err
}

// explain turns an error of the client into one of this package. It keeps the status and the code of
// an answer, but not its text, which may quote credentials.
func explain(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	answer, answered := errors.AsType[*smithyhttp.ResponseError](err)
	if !answered || answer.HTTPStatusCode() < http.StatusMultipleChoices {
		return unusable(reasonOf(ctx, err))
	}
	status := answer.HTTPStatusCode()
	code := http.StatusText(status)
	if refusal, ok := errors.AsType[smithy.APIError](err); ok {
		code = refusal.ErrorCode()
	}
	switch {
	case code == "NoSuchBucket":
		return unusable(ErrAbsent)
	case status == http.StatusNotFound && code != "NoSuchUpload":
		return ErrMissing
	case status == http.StatusPreconditionFailed:
		return ErrExists
	}
	return unusable(fmt.Errorf("S3 answers %d %.60q%s", status, code, hintFor(status)))
}

func hintFor(status int) string {
	switch status {
	case http.StatusForbidden:
		return ": check the credentials, their rights and this machine's clock"
	case http.StatusMovedPermanently, http.StatusTemporaryRedirect, http.StatusBadRequest:
		return ": check the region and the endpoint"
	}
	return ""
}

// reasonOf returns why a call got no answer, without the words of the client and the URL.
func reasonOf(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return failed.Err
	}
	return err
}

// prefixOf returns the prefix of all keys for the path of a URL.
func prefixOf(urlPath string) string {
	prefix := strings.Trim(path.Clean("/"+urlPath), "/")
	if prefix == "" {
		return ""
	}
	return prefix + "/"
}
