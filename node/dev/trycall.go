package dev

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/node/adminsocket"
)

// tryCall is a step with further headers. Its path, headers and body may hold $NAME for a value of the trial.
type tryCall struct {
	api.Step
	headers []string // each as "Name: value"
	kept    []string // see keeping
}

func get(path string) tryCall {
	return tryCall{Step: api.Step{Method: http.MethodGet, Path: path}}
}

func post(path, body string) tryCall {
	return tryCall{Step: api.Step{Method: http.MethodPost, Path: path, Body: body}}
}

// as sends the value with this name as the bearer token.
func (c tryCall) as(name string) tryCall {
	c.As = name
	return c
}

func (c tryCall) with(headers ...string) tryCall {
	c.headers = headers
	return c
}

func (c tryCall) saying(sentence string) tryCall {
	c.Say = sentence
	return c
}

// keeping stores members of the response as values. It takes pairs of a name and a path such as data.user.id.
func (c tryCall) keeping(pairs ...string) tryCall {
	c.kept = pairs
	return c
}

// apiRefusal is a response of an API with a status other than 2xx.
type apiRefusal struct {
	route  string
	status int
	body   []byte
}

func (r *apiRefusal) Error() string {
	return fmt.Sprintf("%s got the status %d: %s", r.route, r.status, bytes.TrimSpace(r.body))
}

// isGone reports whether an API has refused a credential or an id, as it does after the developer has revoked or deleted it.
func isGone(err error) bool {
	r, refused := errors.AsType[*apiRefusal](err)
	if !refused {
		return false
	}
	switch r.status {
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound, http.StatusUnprocessableEntity:
		return true
	}
	return false
}

// walk makes calls in order, and stores the members that they keep.
func (t *trial) walk(calls ...tryCall) error {
	for _, c := range calls {
		response, err := t.call(c)
		if err != nil {
			return err
		}
		for pair := range slices.Chunk(c.kept, 2) {
			t.values[pair[0]], err = memberOf(response, pair[1])
			if err != nil {
				return fmt.Errorf("%s %s: %w", c.Method, c.Path, err)
			}
		}
	}
	return nil
}

// call hands a request directly to the node's handler, so it need not trust the node's certificate.
func (t *trial) call(c tryCall) ([]byte, error) {
	step := c.Step
	step.Path, step.Body = t.expand(c.Path), t.expandJSON(c.Body)
	request, err := step.Request(t.ctx, t.host.URL, t.values[c.As])
	if err != nil {
		return nil, err
	}
	for _, header := range c.headers {
		name, value, _ := strings.Cut(header, ": ")
		request.Header.Set(name, t.expand(value))
	}
	response, err := InProcess{t.host.API}.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		return nil, err
	}
	if response.StatusCode >= http.StatusMultipleChoices {
		return nil, &apiRefusal{c.Method + " " + step.Path, response.StatusCode, body}
	}
	return body, nil
}

// changeUser does for the trial's user what coffer user VERB does. Only the verb grant has a role.
func (t *trial) changeUser(tenant, verb, role string) error {
	change := map[string]string{}
	if role != "" {
		change["role"] = role
	}
	query := url.Values{"tenant": {tenant}, "user": {t.values["EMAIL"]}}
	return adminsocket.NewCaller(t.host.DataDir).Call(t.ctx, http.MethodPost, "/admin/v1/user/"+verb+"?"+query.Encode(), change, &admin.User{})
}

// curl returns a call as a shell command. Its headers refer to the printed variables.
func (t *trial) curl(c tryCall) string {
	step := c.Step
	step.Path = t.expand(c.Path)
	step.Body = strings.ReplaceAll(t.expandJSON(c.Body), "'", `'\''`)
	var line strings.Builder
	line.WriteString(step.Curl("$URL", " "))
	for _, header := range c.headers {
		line.WriteString(` -H "` + header + `"`)
	}
	return line.String()
}

func (t *trial) expand(text string) string {
	return os.Expand(text, func(name string) string { return t.values[name] })
}

// expandJSON escapes each value as the inside of a JSON string, because a configured secret may hold any character.
func (t *trial) expandJSON(body string) string {
	return os.Expand(body, func(name string) string {
		quoted, _ := json.Marshal(t.values[name]) // A string can always be encoded.
		return string(quoted[1 : len(quoted)-1])
	})
}

// memberOf returns the string or the number at a path such as data.user.id.
func memberOf(document json.RawMessage, path string) (string, error) {
	for name := range strings.SplitSeq(path, ".") {
		var members map[string]json.RawMessage
		if json.Unmarshal(document, &members) != nil || members[name] == nil {
			return "", fmt.Errorf("the response has no %s", path)
		}
		document = members[name]
	}
	var text string
	if json.Unmarshal(document, &text) != nil {
		return string(document), nil
	}
	return text, nil
}

var plainWord = regexp.MustCompile(`^[\w@:/.+=-]+$`)

// shellWord quotes a value if a shell would not take it literally.
func shellWord(value string) string {
	if plainWord.MatchString(value) {
		return value
	}
	return "'" + strings.ReplaceAll(value, "'", `'\''`) + "'"
}
