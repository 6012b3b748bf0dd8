package place

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
)

const (
	// rereadInterval is how long credentials are used before their files are read again.
	rereadInterval = 2 * time.Second
	// failedRereadInterval is that time after a failure, since each attempt may wait for a key service.
	failedRereadInterval = 30 * time.Second
)

// variableCredentials gives the SDK's cache the credentials that the variables name. The cache calls it from one goroutine at a time.
type variableCredentials struct {
	reread func(name string) (string, error)
	last   aws.Credentials
}

// newCredentials returns a cache that knows no source but the variables, and so never asks a metadata address.
func newCredentials(o Options) (*aws.CredentialsCache, error) {
	first, err := readCredentials(func(name string) (string, error) { return o.Variable(name), nil })
	if err != nil {
		return nil, err
	}
	return aws.NewCredentialsCache(&variableCredentials{reread: o.Reread, last: first}), nil
}

// Retrieve implements aws.CredentialsProvider. It keeps the last credentials while a file is missing or
// empty, as it may be for a moment when an agent replaces it.
func (v *variableCredentials) Retrieve(context.Context) (aws.Credentials, error) {
	if v.reread == nil {
		return v.last, nil
	}
	interval := failedRereadInterval
	fresh, err := readCredentials(v.reread)
	lostItsToken := fresh.AccessKeyID == v.last.AccessKeyID && fresh.SessionToken == "" && v.last.SessionToken != ""
	if err == nil && !lostItsToken {
		v.last = fresh
		interval = rereadInterval
	}
	v.last.CanExpire = true
	v.last.Expires = time.Now().Add(interval)
	return v.last, nil
}

func readCredentials(variable func(name string) (string, error)) (aws.Credentials, error) {
	id, badID := variable("AWS_ACCESS_KEY_ID")
	secret, badSecret := variable("AWS_SECRET_ACCESS_KEY")
	token, badToken := variable("AWS_SESSION_TOKEN")
	// An editor or a template may leave white space at the ends of a file.
	credentials := aws.Credentials{
		AccessKeyID:     strings.TrimSpace(id),
		SecretAccessKey: strings.TrimSpace(secret),
		SessionToken:    strings.TrimSpace(token),
	}
	if !credentials.HasKeys() {
		return credentials, errors.New("an offsite store in S3 needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; set both, or point AWS_ACCESS_KEY_ID_FILE and AWS_SECRET_ACCESS_KEY_FILE to files that hold the values")
	}
	if strings.ContainsAny(credentials.AccessKeyID+credentials.SecretAccessKey+credentials.SessionToken, "\r\n") {
		return credentials, errors.New("AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY or AWS_SESSION_TOKEN has more than one line: each variable or file must hold only its own value")
	}
	return credentials, errors.Join(badID, badSecret, badToken)
}

// freshSigner signs each request with a new signer of the SDK. One that is kept remembers its signing key by the
// access key's id alone, and would go on for the rest of the day with a secret that has since been corrected.
type freshSigner struct{}

// SignHTTP implements s3.HTTPSignerV4.
func (freshSigner) SignHTTP(ctx context.Context, c aws.Credentials, r *http.Request, payloadHash, service, region string, at time.Time, options ...func(*v4.SignerOptions)) error {
	signer := v4.NewSigner(func(o *v4.SignerOptions) { o.DisableURIPathEscaping = true }) // S3 signs a path as it is sent.
	return signer.SignHTTP(ctx, c, r, payloadHash, service, region, at, options...)
}
