package place

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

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
		return missingAnswer(answer.Response.Header)
	case status == http.StatusPreconditionFailed:
		return ErrExists
	}
	return unusable(classified{fmt.Errorf("S3 responded with %d %.60q%s", status, code, hintFor(status, code)), classOf(status, code)})
}

// errDeleteMarker accompanies ErrMissing if the server says that a delete marker hides the object. Not all servers do.
var errDeleteMarker = errors.New("the newest version is a delete marker")

func missingAnswer(header http.Header) error {
	if header.Get("X-Amz-Delete-Marker") == "true" {
		return classified{ErrMissing, errDeleteMarker}
	}
	return ErrMissing
}

func classOf(status int, code string) error {
	switch status {
	case http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return ErrBusy
	case http.StatusNotImplemented:
		return ErrDenied
	}
	wasDamagedOnTheWay := code == "RequestTimeout" || code == "IncompleteBody" || code == "BadDigest"
	if status >= http.StatusInternalServerError || wasDamagedOnTheWay {
		return ErrBusy
	}
	return ErrDenied
}

func hintFor(status int, code string) string {
	switch code {
	case "ExpiredToken", "InvalidToken", "TokenRefreshRequired":
		return ": renew AWS_SESSION_TOKEN and its access key; if they are given as files, Coffer reads the new values without a restart"
	case "InvalidObjectState":
		return ": a lifecycle rule has moved the object to an archive storage class, so restore the object in S3 first"
	case "RequestTimeTooSkewed":
		return ": correct this machine's clock"
	case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException":
		return ": check the region and the endpoint"
	case "BadRequest", http.StatusText(http.StatusBadRequest): // The answer to HEAD has no code of its own.
		return ": AWS_SESSION_TOKEN may have expired, or the URL is wrong"
	}
	switch status {
	case http.StatusForbidden:
		return ": check the credentials, their permissions and this machine's clock"
	case http.StatusMovedPermanently, http.StatusTemporaryRedirect:
		return ": check the region and the endpoint"
	}
	return ""
}

// reasonOf returns why a call got no answer, without the words of the client and the URL.
func reasonOf(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if errors.Is(err, ErrSilent) {
		return ErrSilent
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err
	}
	return errors.New(err.Error()) // A cut connection wraps io.EOF, and must not look like the end of a short object.
}

// bucketError is for a request that cannot miss an object: what is not found is the bucket.
func bucketError(err error) error {
	if errors.Is(err, ErrMissing) {
		return unusable(ErrAbsent)
	}
	return err
}
