package place

import (
	"context"
	"errors"
	"path"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// bucket is a place below a prefix in S3. Its transport is a watchdog, so no request needs a deadline.
type bucket struct {
	client      *s3.Client
	credentials *aws.CredentialsCache
	name        *string
	prefix      string // empty, or ends with a slash

	retry  Retry
	hidden *hiddenObjects // nil if a hidden object counts as missing
}

func (b *bucket) key(name string) *string { return aws.String(b.prefix + name) }

// call makes a request with the bucket's retries, and returns an error of this package.
func call[T any](ctx context.Context, b *bucket, request func() (T, error)) (answer T, err error) {
	err = b.retry.Do(ctx, func() (err error) {
		answer, err = request()
		err = explain(ctx, err)
		if errors.Is(err, ErrDenied) {
			b.credentials.Invalidate() // Their files may hold newer ones.
		}
		return err
	})
	return answer, err
}

// Has implements Place.
func (b *bucket) Has(ctx context.Context, name string) (bool, error) {
	_, err := b.head(ctx, name)
	if errors.Is(err, ErrMissing) {
		_, err = b.hiddenVersion(ctx, name, err)
	}
	switch {
	case errors.Is(err, ErrMissing):
		return false, nil
	case errors.Is(err, ErrHidden):
		return true, nil
	}
	return err == nil, err
}

func (b *bucket) head(ctx context.Context, name string) (*s3.HeadObjectOutput, error) {
	return call(ctx, b, func() (*s3.HeadObjectOutput, error) {
		return b.client.HeadObject(ctx, &s3.HeadObjectInput{Bucket: b.name, Key: b.key(name)})
	})
}

// listing is a call of List under way.
type listing struct {
	prefix  string // of the folder's keys
	after   string
	visit   func(name string)
	folders map[string]bool // the prefixes of those that were visited
}

// startKey is the key after which the server begins, or nil.
func (l *listing) startKey() *string {
	if l.after == "" {
		return nil
	}
	return aws.String(l.prefix + l.after)
}

func (l *listing) hasVisited(folder *string) bool { return l.folders[aws.ToString(folder)] }

func (l *listing) found(key *string) {
	name, isFolder := strings.CutSuffix(strings.TrimPrefix(aws.ToString(key), l.prefix), "/")
	if name <= l.after || l.hasVisited(key) { // Some servers repeat the key after which they were to start.
		return
	}
	if isFolder {
		l.folders[aws.ToString(key)] = true
	}
	l.visit(name)
}

// List implements Place.
func (b *bucket) List(ctx context.Context, folder, after string, visit func(name string)) error {
	if folder != "" {
		folder += "/"
	}
	l := &listing{prefix: b.prefix + folder, after: after, visit: visit, folders: map[string]bool{}}
	err := b.listVisible(ctx, l)
	if err != nil || !b.listsVersions(ctx) {
		return err
	}
	return b.listHidden(ctx, l)
}

var errCutListing = unusable(errors.New("the S3 server returned an incomplete list of objects, with no marker to continue from"))

func (b *bucket) listVisible(ctx context.Context, l *listing) error {
	query := &s3.ListObjectsV2Input{Bucket: b.name, Prefix: &l.prefix, Delimiter: aws.String("/"), StartAfter: l.startKey()}
	for {
		page, err := call(ctx, b, func() (*s3.ListObjectsV2Output, error) { return b.client.ListObjectsV2(ctx, query) })
		if err != nil {
			return bucketError(err)
		}
		for _, object := range page.Contents {
			l.found(object.Key)
		}
		for _, below := range page.CommonPrefixes {
			l.found(below.Prefix)
		}
		if !aws.ToBool(page.IsTruncated) {
			return nil
		}
		next := aws.ToString(page.NextContinuationToken)
		if next == "" || next == aws.ToString(query.ContinuationToken) {
			return errCutListing
		}
		query.ContinuationToken = page.NextContinuationToken
	}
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
	return b.deleteVersion(ctx, name, object.VersionId)
}

func (b *bucket) deleteVersion(ctx context.Context, name string, version *string) error {
	_, err := call(ctx, b, func() (*s3.DeleteObjectOutput, error) {
		return b.client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: b.name, Key: b.key(name), VersionId: version})
	})
	if errors.Is(err, ErrMissing) {
		return nil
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
