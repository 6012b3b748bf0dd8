package warehouse

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	"coffer/http/api"
	"coffer/http/ledger/client"
	"coffer/http/service/books/changes"
	"coffer/node/exit"
)

// Source returns one page of a ledger's changes.
type Source func(context.Context, changes.Query) (changes.Page, error)

// errDiverged is how a Source reports changes.ErrDiverged.
var errDiverged = errors.New("the ledger does not have the cursor's change")

func pathOf(q changes.Query) string {
	query := url.Values{"noTexts": {strconv.FormatBool(q.NoTexts)}}
	for name, value := range map[string]string{"after": q.After, "include": q.Include, "catchUpTo": q.CatchUpTo} {
		if value != "" {
			query.Set(name, value)
		}
	}
	return "/changes?" + query.Encode()
}

// FromSocket reads a ledger through the admin socket of a node, with the method Call of an operator.
func FromSocket(call func(ctx context.Context, method, path string, in, out any) error, ledger string) Source {
	return func(ctx context.Context, q changes.Query) (page changes.Page, err error) {
		err = call(ctx, http.MethodGet, "/admin/v1/ledgers/"+url.PathEscape(ledger)+pathOf(q), nil, &page)
		if err != nil && strings.HasSuffix(err.Error(), "("+changes.ErrDiverged.Code+")") {
			err = errDiverged
		}
		return page, err
	}
}

// retryTimeout outlasts the minute for which a key's rate limit may refuse. The first page has less, so that a wrong
// address is reported soon. That is still enough to get past one node that hangs.
const (
	retryTimeout      = 90 * time.Second
	firstRetryTimeout = 20 * time.Second
)

// FromAPI reads the ledger of an API key from some nodes. The file of a private authority may be empty.
func FromAPI(urls []string, key, caFile string) (Source, error) {
	config := client.Config{URLs: urls, Key: key, RetryTimeout: retryTimeout}
	if caFile != "" {
		pem, err := os.ReadFile(caFile)
		if err != nil {
			return nil, exit.Usage{Err: fmt.Errorf("read --ca: %w", err)}
		}
		config.CA = string(pem) + "\n"
	}
	ledger, err := client.New(config)
	if err != nil {
		return nil, exit.Usage{Err: errors.New("check --url, --ca and the key: " + withoutPrefix(err))}
	}
	timeout := firstRetryTimeout
	return func(ctx context.Context, q changes.Query) (page changes.Page, err error) {
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		timeout = retryTimeout
		err = ledger.Do(ctx, http.MethodGet, pathOf(q), nil, &page)
		return page, classify(err)
	}, nil
}

// classify gives an error of the client the exit code of its cause.
func classify(err error) error {
	failure, isFailure := errors.AsType[*client.Error](err)
	switch {
	case !isFailure:
		return err
	case failure.Code == changes.ErrDiverged.Code:
		return errDiverged
	case failure.Code == api.CodeNotFound:
		return exit.Refused("the server has no list of changes to export from: it does not serve the ledger API, or is an earlier release. Check --url")
	case failure.Status == http.StatusUnauthorized, failure.Status == http.StatusForbidden:
		return exit.Refused("%s", withoutPrefix(err))
	case failure.Code == client.CodeUnavailable, failure.Code == "unexpected_answer":
		return fmt.Errorf("%w: %s", exit.ErrUnreachable, withoutPrefix(err))
	}
	return errors.New(withoutPrefix(err))
}

// withoutPrefix drops the program's name from an error of the client, because the command line adds it again.
func withoutPrefix(err error) string { return strings.TrimPrefix(err.Error(), "coffer: ") }
