package place

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/s3"

	"coffer/http/egress"
)

var (
	bucketName = regexp.MustCompile(`^[a-zA-Z0-9][a-zA-Z0-9._-]{1,254}$`)
	regionName = regexp.MustCompile(`^[a-zA-Z0-9-]{1,63}$`)
)

// openBucket builds the client by hand. So it reads no shared configuration, has no credentials but
// the given ones, and never asks a metadata address.
func openBucket(u *url.URL, o Options) (Place, error) {
	if !bucketName.MatchString(u.Host) {
		return nil, errors.New("s3:// is followed by the name of a bucket; give a server as ?endpoint=https://HOST")
	}
	region, endpoint, err := parseQuery(u.RawQuery)
	if err != nil {
		return nil, err
	}
	credentials := aws.Credentials{
		AccessKeyID:     o.Variable("AWS_ACCESS_KEY_ID"),
		SecretAccessKey: o.Variable("AWS_SECRET_ACCESS_KEY"),
		SessionToken:    o.Variable("AWS_SESSION_TOKEN"),
	}
	if !credentials.HasKeys() {
		return nil, errors.New("a store in S3 needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}
	options := s3.Options{
		Region:      region,
		Credentials: aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) { return credentials, nil }),
		HTTPClient: &http.Client{
			Transport:     o.Transport,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		Retryer: retry.NewStandard(func(o *retry.StandardOptions) { o.MaxBackoff = 100 * time.Millisecond }),
		// Uploads carry Content-MD5, which every server knows, and objects authenticate themselves.
		RequestChecksumCalculation:  aws.RequestChecksumCalculationWhenRequired,
		ResponseChecksumValidation:  aws.ResponseChecksumValidationWhenRequired,
		DisableS3ExpressSessionAuth: aws.Bool(true),
		// Waiting for "100 Continue" would cost every large segment a round trip.
		ContinueHeaderThresholdBytes: -1,
	}
	if endpoint != "" {
		options.BaseEndpoint = &endpoint
		options.UsePathStyle = true
	}
	return &bucket{client: s3.New(options), name: &u.Host, prefix: prefixOf(u.Path)}, nil
}

func parseQuery(raw string) (region, endpoint string, err error) {
	query, err := url.ParseQuery(raw)
	if err != nil {
		return "", "", errors.New("the query of the S3 URL cannot be read: write ?region=R&endpoint=URL")
	}
	for name, values := range query {
		if name != "region" && name != "endpoint" || len(values) > 1 {
			return "", "", fmt.Errorf("the S3 URL takes region and endpoint once each, and has %.20q", name)
		}
	}
	region = query.Get("region")
	if !regionName.MatchString(region) {
		return "", "", errors.New("the S3 URL needs a region, such as ?region=us-east-1")
	}
	if !query.Has("endpoint") {
		return region, "", nil
	}
	endpoint = query.Get("endpoint")
	server, err := url.Parse(endpoint)
	if err != nil || server.User != nil || server.RawQuery != "" || !egress.IsConfidential(server) {
		return "", "", errors.New("the endpoint of S3 is https://HOST[:PORT]; plain http is for loopback only")
	}
	return region, endpoint, nil
}
