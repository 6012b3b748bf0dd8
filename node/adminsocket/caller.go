// Package adminsocket carries one request to the admin socket of a node. It knows no route: the
// operators' commands are in node/command/operator.
package adminsocket

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
	"unicode"
	"unicode/utf8"

	"coffer/http/api"
	"coffer/node/datadir"
	"coffer/node/exit"
)

// answerTimeout is how long an answer of the node may take.
const answerTimeout = 30 * time.Second

// Caller is someone who calls a running node through the socket in its data directory.
type Caller struct {
	Socket string // its path, for messages
	Client *http.Client
	Name   string
	Reason string // why they ask, for the record; may be empty
}

// NewCaller returns the user of this process as a caller. It opens no connection yet.
func NewCaller(dataDir string) Caller {
	socket := filepath.Join(dataDir, datadir.AdminSocket)
	c := Caller{Socket: socket, Name: "operator", Reason: os.Getenv("COFFER_REASON")}
	if who, err := user.Current(); err == nil {
		c.Name = who.Username
	}
	transport := &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		var dialer net.Dialer
		return dialer.DialContext(ctx, "unix", socket)
	}}
	c.Client = &http.Client{Timeout: answerTimeout, Transport: transport}
	return c
}

// Call sends one JSON request to the node and decodes its answer into out.
func (c Caller) Call(ctx context.Context, method, path string, in, out any) error {
	if err := c.CheckReason(); err != nil {
		return err
	}
	var body []byte
	if in != nil {
		var err error
		if body, err = json.Marshal(in); err != nil {
			return err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, "http://admin"+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	c.Sign(request)
	if in != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := c.Client.Do(request)
	if err != nil {
		return c.Unreachable(err)
	}
	answer, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		return err
	}
	if response.StatusCode >= 300 {
		return Refusal(response.StatusCode, answer)
	}
	return json.Unmarshal(answer, out)
}

// Unreachable is the exit.ErrUnreachable for a request without an answer. It names the next step if no connection was made.
func (c Caller) Unreachable(cause error) error {
	if damage, isMarked := datadir.ReadDamage(filepath.Dir(c.Socket)); isMarked {
		return fmt.Errorf("%w, since %w", exit.ErrUnreachable, damage.Err())
	}
	if request, ok := errors.AsType[*url.Error](cause); ok {
		cause = request.Err // The URL is made up, and would only mislead.
	}
	failed, ok := errors.AsType[*net.OpError](cause)
	switch {
	case !ok || failed.Op != "dial":
		return fmt.Errorf("%w through %s: %w", exit.ErrUnreachable, c.Socket, cause)
	case errors.Is(cause, os.ErrPermission):
		return fmt.Errorf("%w through %s: %w; run this command as the user who runs the node, or as root", exit.ErrUnreachable, c.Socket, os.ErrPermission)
	case errors.Is(cause, os.ErrNotExist), errors.Is(cause, syscall.ECONNREFUSED):
		return fmt.Errorf("%w, because no node is running in the data directory %s; start the node, or give the --data-dir of a running node", exit.ErrUnreachable, filepath.Dir(c.Socket))
	}
	return fmt.Errorf("%w through %s: %w; start the node, or give the --data-dir of a running node", exit.ErrUnreachable, c.Socket, failed.Err)
}

// maxReasonLength is what a node records, in bytes.
const maxReasonLength = 500

// CheckReason returns an exit.Usage for a reason that no node would record. HTTP cannot even carry some of them.
func (c Caller) CheckReason() error {
	sent := strings.Trim(c.Reason, " \t") // HTTP drops these from a header.
	isUnprintable := func(r rune) bool { return !unicode.IsPrint(r) }
	var wrong string
	switch {
	case c.Reason == "":
		return nil
	case len(sent) > maxReasonLength:
		wrong = fmt.Sprintf("must have at most %d bytes", maxReasonLength)
	case sent == "", !utf8.ValidString(sent), strings.ContainsFunc(sent, isUnprintable):
		wrong = "must be one line of printable text"
	default:
		return nil
	}
	return exit.Usage{Err: errors.New("the reason (COFFER_REASON) " + wrong)}
}

// Sign says who asks, and why.
func (c Caller) Sign(request *http.Request) {
	request.Header.Set("Coffer-Operator", c.Name)
	if c.Reason != "" {
		request.Header.Set("Coffer-Reason", c.Reason)
	}
}

// Refusal is a problem document as an error of the class that decides the exit
// code.
func Refusal(status int, body []byte) error {
	var problem struct {
		Code, Title, Name, Reason, Field, ApprovalID     string
		Account, Today, ClosedThrough, File, ApprovalIDs string
	}
	text := fmt.Sprintf("the node responded with HTTP status %d %s and no explanation; check that the node runs the same release as this command, and look into its log", status, http.StatusText(status))
	if err := json.Unmarshal(body, &problem); err == nil && problem.Code != "" {
		problem.Field = cmp.Or(problem.Account, problem.Today, problem.ClosedThrough, problem.Field) // A value says more than its name.
		if problem.Code == "invalid_file" && problem.Name != "" {                                    // The name says where, and the reason is a whole clause.
			problem.Name += ":"
		}
		text = withDetails(problem.Title, problem.Name, problem.Field, problem.Reason, problem.ApprovalID, problem.ApprovalIDs, problem.File) + " (" + problem.Code + ")"
	}
	switch {
	case status == http.StatusForbidden, status == http.StatusConflict:
		return exit.Refused("%s", text)
	case status < http.StatusInternalServerError:
		return exit.Usage{Err: errors.New(text)}
	case status == http.StatusServiceUnavailable && problem.Code != api.CodeArchived:
		return fmt.Errorf("%w: %s", exit.ErrUnreachable, text)
	}
	return errors.New(text)
}

// withDetails joins the title of a problem and its details to whole sentences. A title without a full stop leads up to the
// details. In any other title they complete the first sentence, which says what is wrong.
func withDetails(title string, details ...string) string {
	detail := strings.Join(slices.DeleteFunc(details, func(text string) bool { return text == "" }), " ")
	if detail == "" || !strings.HasSuffix(title, ".") {
		return strings.TrimSpace(title + " " + detail)
	}
	first, rest, _ := strings.Cut(title, ". ")
	return strings.TrimSpace(strings.TrimSuffix(first, ".") + ": " + strings.TrimSuffix(detail, ".") + ". " + rest)
}

// HasCode reports whether an error is the Refusal with a code.
func HasCode(err error, code string) bool {
	return err != nil && strings.HasSuffix(err.Error(), " ("+code+")")
}
