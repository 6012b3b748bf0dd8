// Package pagetest reads pages as people do: on a real node, with a browser or without.
package pagetest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/node"
	"coffer/node/command/operator"
)

// Password is everybody's.
const Password = "correct horse battery"

// Hostile is a text that a page must show as it is.
const Hostile = `<img src=x onerror="throw 1">`

// Bank is a node whose pages are read.
type Bank struct {
	T        *testing.T
	URL      string
	Node     *node.Node
	Operator *operator.Operator
	Clock    *clocktest.Clock // of the node, unless OpenAt was given another

	config node.Config
}

// Open starts a node, whose environment has names and values in turns.
func Open(t *testing.T, variables ...string) *Bank {
	t.Helper()
	return OpenAt(t, nil, variables...)
}

// OpenAt is Open with a clock that takes the place of Bank.Clock, unless it is nil.
func OpenAt(t *testing.T, clock func() time.Time, variables ...string) *Bank {
	t.Helper()
	return start(t, configure(t, clock, variables))
}

func configure(t *testing.T, clock func() time.Time, variables []string) node.Config {
	t.Helper()
	c := node.Config{
		DataDir: t.TempDir(), LinkDir: t.TempDir(), HTTPAddr: "127.0.0.1:0", Isolated: true, Version: "test", Strict: true, Logger: slog.New(slog.DiscardHandler),
		FlushBytes: 64 << 20, FlushEvery: time.Minute, LogBudget: 1 << 30, Clock: clock, PasswordCost: secret.Cost{MemoryKiB: 256, Passes: 1, Threads: 1},
		Exit: func(code int) { t.Errorf("the node ends the process with code %d", code) },
	}
	if err := c.Complete(settings.Development, func(name string) (string, bool) {
		for pair := range slices.Chunk(variables, 2) {
			if pair[0] == name {
				return pair[1], true
			}
		}
		return "", false
	}); err != nil {
		t.Fatal(err)
	}
	return c
}

func start(t *testing.T, c node.Config) *Bank {
	t.Helper()
	var clock *clocktest.Clock
	if c.Clock == nil {
		clock = &clocktest.Clock{}
		c.Clock = clock.Now
	}
	n, err := node.Start(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	if clock != nil {
		clock.OnMove(n.ClockMoved)
	}
	return &Bank{t, n.URL(), n, operator.NewOperator(c.DataDir), clock, c}
}

// OpenProduction starts a node without a sandbox, whose staff need second factors.
func OpenProduction(t *testing.T, variables ...string) *Bank {
	t.Helper()
	variables = append(variables, Secrets()...)
	return Open(t, append(variables, "AEVION_ENV", settings.Production)...)
}

// Person has an account.
type Person struct {
	ID, Email, Token string

	codes chan string // of the second factor, each good once
}

// code is the next one of the second factor, if there is one.
func (p Person) code() string {
	if p.codes == nil {
		return ""
	}
	return <-p.codes
}

// Call sends a POST of somebody and reads its answer.
func Call[T any](b *Bank, who Person, path string, body any) (out T) {
	b.T.Helper()
	if err := json.Unmarshal(b.Send(http.MethodPost, who, path, body), &out); err != nil {
		b.T.Fatal(err)
	}
	return out
}

// Read sends a GET of somebody and reads its answer.
func Read[T any](b *Bank, who Person, path string) (out T) {
	b.T.Helper()
	err := json.Unmarshal(b.Send(http.MethodGet, who, path, nil), &out)
	if err != nil {
		b.T.Fatal(err)
	}
	return out
}

// Send makes a call of somebody, which has to succeed.
func (b *Bank) Send(method string, who Person, path string, body any) []byte {
	b.T.Helper()
	text, err := json.Marshal(body)
	if err != nil {
		b.T.Fatal(err)
	}
	request, err := http.NewRequest(method, b.URL+path, bytes.NewReader(text))
	if err != nil {
		b.T.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer "+who.Token)
	return b.Answer(request)
}

// Answer is what a request gets, which has to succeed.
func (b *Bank) Answer(request *http.Request) []byte {
	b.T.Helper()
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		b.T.Fatal(err)
	}
	answer, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		b.T.Fatal(err)
	}
	if response.StatusCode >= http.StatusMultipleChoices {
		b.T.Fatalf("%s answers %s: %s", request.URL.Path, response.Status, answer)
	}
	return answer
}

// Joins opens an account.
func (b *Bank) Joins(name string) Person {
	b.T.Helper()
	who := Person{Email: fmt.Sprintf("%s@example.org", name)}
	joined := Call[struct {
		Token string
		User  struct{ ID string }
	}](b, who, "/api/auth/register", map[string]string{"email": who.Email, "password": Password})
	who.ID, who.Token = joined.User.ID, joined.Token
	return who
}

// Grants gives somebody roles.
func (b *Bank) Grants(who Person, roles ...string) {
	b.T.Helper()
	for _, role := range roles {
		if _, err := b.Operator.ChangeUser(b.T.Context(), "grant", identity.AEVION, who.ID, role); err != nil {
			b.T.Fatal(err)
		}
	}
}

// Hires opens an account with roles and a second factor, which signs in nine times.
func (b *Bank) Hires(name string, roles ...string) Person {
	b.T.Helper()
	who := b.Joins(name)
	b.Grants(who, roles...)
	code, err := secret.AppCode(Call[struct{ Secret string }](b, who, "/api/auth/mfa", map[string]string{"password": Password}).Secret, b.Node.Now())
	if err != nil {
		b.T.Fatal(err)
	}
	codes := Call[struct{ RecoveryCodes []string }](b, who, "/api/auth/mfa/confirm", map[string]string{"code": code}).RecoveryCodes
	who.codes = make(chan string, len(codes))
	for _, code := range codes {
		who.codes <- code
	}
	close(who.codes)
	login := map[string]string{"email": who.Email, "password": Password, "code": who.code()}
	who.Token = Call[struct{ Token string }](b, who, "/api/auth/login", login).Token
	return who
}

// Wallet opens a wallet of tenge with some in it.
func (b *Bank) Wallet(of Person, amount int64) (id string) {
	b.T.Helper()
	id = Call[struct{ ID string }](b, of, "/api/qpaynet/wallets", struct{}{}).ID
	if amount > 0 {
		Call[struct{}](b, of, "/api/qpaynet/deposit", map[string]any{"walletId": id, "amountKzt": amount, "memo": "salary"})
	}
	return id
}
