package place

import (
	"bytes"
	"context"
	"crypto/md5"
	"encoding/base64"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
)

const (
	// firstPartBytes is the size of a part at first. It grows by as much after every partsPerSize
	// parts, so that the 10,000 parts that S3 allows hold 880 GiB.
	firstPartBytes = 16 << 20
	partsPerSize   = 1000
	// slowestUpload is the rate in bytes a second below which an upload is given up.
	slowestUpload = 64 << 10
	// completeTimeout is how long a server may take to join the parts of an object.
	completeTimeout = 10 * time.Minute
)

// onlyIfAbsent is the value of If-None-Match that keeps an object from being replaced.
var onlyIfAbsent = aws.String("*")

// Create implements Place. It holds one part in memory, however large the object is.
func (b *bucket) Create(ctx context.Context, name string, content io.Reader) error {
	var part bytes.Buffer
	more, err := readPart(&part, content, 1)
	if err != nil {
		return err
	}
	if more {
		return b.createInParts(ctx, name, &part, content)
	}
	ctx, cancel := forUpload(ctx, part.Len())
	defer cancel()
	_, err = b.client.PutObject(ctx, &s3.PutObjectInput{
		Bucket:      b.name,
		Key:         b.key(name),
		Body:        bytes.NewReader(part.Bytes()),
		ContentMD5:  checksum(part.Bytes()),
		IfNoneMatch: onlyIfAbsent,
	})
	return uploadError(ctx, err)
}

// readPart replaces the bytes of part by the next ones. If it reports no more, they are the last.
func readPart(part *bytes.Buffer, content io.Reader, number int32) (more bool, err error) {
	size := firstPartBytes * int64(1+(number-1)/partsPerSize)
	part.Reset()
	count, err := part.ReadFrom(io.LimitReader(content, size))
	return count == size, err
}

func forUpload(ctx context.Context, size int) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, answerTimeout+time.Duration(size/slowestUpload)*time.Second, ErrSilent)
}

// checksum is against errors on the way. A bucket with an object lock takes no upload without one.
func checksum(content []byte) *string {
	sum := md5.Sum(content)
	return aws.String(base64.StdEncoding.EncodeToString(sum[:]))
}

// uploadError is explain for a call that cannot miss an object: what is not found is the bucket.
func uploadError(ctx context.Context, err error) error {
	err = explain(ctx, err)
	if errors.Is(err, ErrMissing) {
		return unusable(ErrAbsent)
	}
	return err
}

// upload is an object that is sent in parts. Nobody sees it before it is complete.
type upload struct {
	*bucket
	key   *string
	id    *string
	parts []types.CompletedPart
}

func (b *bucket) createInParts(ctx context.Context, name string, first *bytes.Buffer, rest io.Reader) error {
	beginning, cancel := withAnswerTimeout(ctx)
	defer cancel()
	begun, err := b.client.CreateMultipartUpload(beginning, &s3.CreateMultipartUploadInput{Bucket: b.name, Key: b.key(name)})
	if err != nil {
		return uploadError(beginning, err)
	}
	u := &upload{bucket: b, key: b.key(name), id: begun.UploadId}
	err = u.send(ctx, first, rest)
	if err != nil {
		_ = u.abort(context.WithoutCancel(ctx)) // What stays is for Sweep.
	}
	return err
}

func (u *upload) send(ctx context.Context, part *bytes.Buffer, rest io.Reader) error {
	for number := int32(1); part.Len() > 0; number++ {
		err := u.sendPart(ctx, number, part.Bytes())
		if err != nil {
			return err
		}
		_, err = readPart(part, rest, number+1)
		if err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeoutCause(ctx, completeTimeout, ErrSilent)
	defer cancel()
	_, err := u.client.CompleteMultipartUpload(ctx, &s3.CompleteMultipartUploadInput{
		Bucket:          u.name,
		Key:             u.key,
		UploadId:        u.id,
		MultipartUpload: &types.CompletedMultipartUpload{Parts: u.parts},
		IfNoneMatch:     onlyIfAbsent,
	})
	return uploadError(ctx, err)
}

func (u *upload) sendPart(ctx context.Context, number int32, content []byte) error {
	ctx, cancel := forUpload(ctx, len(content))
	defer cancel()
	sent, err := u.client.UploadPart(ctx, &s3.UploadPartInput{
		Bucket:     u.name,
		Key:        u.key,
		UploadId:   u.id,
		PartNumber: &number,
		Body:       bytes.NewReader(content),
		ContentMD5: checksum(content),
	})
	if err != nil {
		return uploadError(ctx, err)
	}
	u.parts = append(u.parts, types.CompletedPart{PartNumber: &number, ETag: sent.ETag})
	return nil
}

func (u *upload) abort(ctx context.Context) error {
	ctx, cancel := withAnswerTimeout(ctx)
	defer cancel()
	_, err := u.client.AbortMultipartUpload(ctx, &s3.AbortMultipartUploadInput{Bucket: u.name, Key: u.key, UploadId: u.id})
	return uploadError(ctx, err)
}

// Sweep implements Place. It looks at up to 1,000 uploads, and leaves the others to the next call.
// Only bases and archive files are sent in parts, and other uploads below the prefix are not ours.
func (b *bucket) Sweep(ctx context.Context, before time.Time) error {
	listing, cancel := withAnswerTimeout(ctx)
	defer cancel()
	open, err := b.client.ListMultipartUploads(listing, &s3.ListMultipartUploadsInput{Bucket: b.name, Prefix: &b.prefix})
	if err != nil {
		return uploadError(listing, err)
	}
	for _, found := range open.Uploads {
		name := strings.TrimPrefix(aws.ToString(found.Key), b.prefix)
		isOurs := strings.HasPrefix(name, "base/") || strings.HasPrefix(name, "archive/")
		if isOurs && found.Initiated != nil && found.Initiated.Before(before) {
			left := &upload{bucket: b, key: found.Key, id: found.UploadId}
			err = errors.Join(err, left.abort(ctx))
		}
	}
	return err
}
