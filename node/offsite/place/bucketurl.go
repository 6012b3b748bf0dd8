package place

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/ratelimit"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/s3"

	"coffer/http/api/egress"
)

var (
	bucketName = regexp.MustCompile(`^[a-zA-Z0-9][a-zA-Z0-9._-]{1,254}$`)
	regionName = regexp.MustCompile(`^[a-zA-Z0-9-]{1,63}$`)
)

// openBucket builds the client by hand. So it reads no shared configuration, has no credentials but
// the given ones, and never asks a metadata address.
func openBucket(u *url.URL, o Options) (Place, error) {
	if !bucketName.MatchString(u.Host) {
		return nil, errors.New("s3:// must be followed by a valid bucket name; to name a server, add ?endpoint=https://HOST")
	}
	region, endpoint, err := parseQuery(u.RawQuery)
	if err != nil {
		return nil, err
	}
	credentials, err := newCredentials(o)
	if err != nil {
		return nil, err
	}
	options := s3.Options{
		Region:       region,
		Credentials:  credentials,
		HTTPSignerV4: freshSigner{},
		HTTPClient: &http.Client{
			Transport:     newWatchdog(cmp.Or(o.Transport, http.DefaultTransport)),
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		Retryer: retry.NewStandard(func(o *retry.StandardOptions) {
			o.MaxBackoff = 100 * time.Millisecond
			o.RateLimiter = ratelimit.None // In a long outage its error would take the place of the server's answer.
		}),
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
	return &bucket{client: s3.New(options), credentials: credentials, name: &u.Host, prefix: prefixOf(u.Path)}, nil
}

func parseQuery(raw string) (region, endpoint string, err error) {
	query, err := url.ParseQuery(raw)
	if err != nil {
		return "", "", errors.New("the query of the S3 URL cannot be read: write ?region=R&endpoint=URL")
	}
	for name, values := range query {
		if name != "region" && name != "endpoint" || len(values) > 1 {
			return "", "", fmt.Errorf("the S3 URL has the unknown or repeated parameter %.20q; only region and endpoint are allowed, once each", name)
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
		return "", "", errors.New("the endpoint in the S3 URL must be https://HOST[:PORT]; plain http is allowed for loopback only")
	}
	return region, endpoint, nil
}
