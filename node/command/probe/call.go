package probe

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"coffer/http/api"
)

// patience is how long a call may take.
const patience = 30 * time.Second

// client follows no redirects: a server that sends callers elsewhere is not the one meant.
var client = &http.Client{Timeout: patience, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}

// answer is what a server has said to one call.
type answer struct {
	took    time.Duration
	status  int
	sandbox bool // a test installation
	header  http.Header
	body    []byte
	err     error // why there is none
}

// ask makes a call with what was kept.
func (t *trial) ask(ctx context.Context, s api.Step, headers ...api.CheckHeader) answer {
	token := t.kept[s.As].text
	s.Path, s.Key, s.Body = t.kept.fill(s.Path, asIs), t.kept.fill(s.Key, asIs), t.kept.fill(s.Body, asJSON)
	request, err := s.Request(ctx, t.smoke.Base, token)
	if err != nil {
		return answer{err: err}
	}
	for _, h := range headers {
		request.Header.Set(h.Name, t.kept.fill(h.Value, asIs))
	}
	if t.prepare == nil {
		return send(request)
	}
	decode, err := t.prepare(request, t.kept.text)
	if err != nil {
		return answer{err: err}
	}
	a := send(request)
	if decode != nil && a.err == nil {
		a.body, a.err = decode(a.header, a.body)
	}
	return a
}

// get reads a path without a credential, at a level of consistency.
func get(ctx context.Context, base, path, level string) answer {
	request, err := api.Step{Method: http.MethodGet, Path: path}.Request(ctx, base, "")
	if err != nil {
		return answer{err: err}
	}
	request.Header.Set("Coffer-Consistency", level)
	return send(request)
}

func send(request *http.Request) (a answer) {
	began := time.Now()
	response, err := client.Do(request)
	if err != nil {
		return answer{took: time.Since(began), err: withTrustAdvice(err)}
	}
	a.body, err = io.ReadAll(io.LimitReader(response.Body, 1<<20))
	a.err = errors.Join(err, response.Body.Close())
	a.header = response.Header
	a.took, a.status, a.sandbox = time.Since(began), response.StatusCode, response.Header.Get("Coffer-Sandbox") != ""
	return a
}

// fault says what is wrong with an answer that should have a member of some value; it is
// empty if nothing is.
func (a *answer) fault(want string) string {
	name, wanted, _ := strings.Cut(want, "=")
	switch got, found := member(a.body, name); {
	case a.err != nil:
		return a.err.Error()
	case a.status >= http.StatusMultipleChoices:
		return fmt.Sprintf("answered %d %s", a.status, http.StatusText(a.status))
	case a.status != http.StatusNoContent && !json.Valid(a.body):
		return unlikeCoffer(a.status)
	case want == "":
	case !found:
		return "the response has no field " + name
	case got != wanted:
		return fmt.Sprintf("%s is %s, not %s", name, got, wanted)
	}
	return ""
}

// member finds a member of an answer, such as wallets.0.id, as text.
func member(body []byte, path string) (text string, found bool) {
	var within any
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	if err := decoder.Decode(&within); err != nil {
		return "", false
	}
	for name := range strings.SplitSeq(path, ".") {
		switch value := within.(type) {
		case map[string]any:
			within = value[name]
		case []any:
			at, err := strconv.Atoi(name)
			if err != nil || at >= len(value) {
				return "", false
			}
			within = value[at]
		default:
			return "", false
		}
	}
	return fmt.Sprint(within), within != nil
}

// values are what steps have kept, by name.
type values map[string]value

type value struct {
	text   string
	secret bool // is sent, and never shown
}

func (v values) has(name string) bool { return v[name].text != "" }

func (v values) text(name string) string { return v[name].text }

// fill replaces $NAME by what was kept.
func (v values) fill(text string, as func(string) string) string {
	return os.Expand(text, func(name string) string { return as(v[name].text) })
}

func asIs(text string) string { return text }

// asJSON is a text as it stands between the quotes of a body.
func asJSON(text string) string {
	quoted, _ := json.Marshal(text) // every text has a form
	return string(quoted[1 : len(quoted)-1])
}

// show is a call for people: of secrets it has the names.
func (v values) show(s api.Step) string {
	shown := strings.TrimSpace(s.Method + " " + s.Path + " " + s.Body)
	return os.Expand(shown, func(name string) string {
		if v[name].secret {
			return "$" + name
		}
		return v[name].text
	})
}

// secretMember is a member of answers that nobody should see.
var secretMember = regexp.MustCompile(`(?i)(token|secret|password|virtualPan|otpauthUrl)$`)

var secretText = regexp.MustCompile(`(?i)("[a-z_]*(?:token|secret|password|virtualPan|otpauthUrl)"\s*:\s*)"[^"]*"`)

// hide takes secrets out of an answer.
func (v values) hide(answer string) string {
	for name, kept := range v {
		if kept.secret && kept.text != "" {
			answer = strings.ReplaceAll(answer, kept.text, "$"+name)
		}
	}
	return secretText.ReplaceAllString(strings.TrimSpace(answer), `$1"..."`)
}
