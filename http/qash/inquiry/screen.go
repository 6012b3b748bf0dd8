package inquiry

import (
	"bytes"
	"cmp"
	_ "embed"
	"html/template"
	"net/http"
	"reflect"

	"coffer/fsm/file"
	"coffer/fsm/identity/kyc"
	"coffer/http/api"
	"coffer/store"
)

//go:embed verify.html
var source string

var layout = template.Must(template.New("verify").Parse(source))

const mediaHTML = "text/html; charset=utf-8"

// screen is what the page shows. It holds nothing stored of the user: links get passed on.
type screen struct {
	Title, Lead  string
	Code, Notice string         // of a refusal
	Kinds        []documentKind // without them there is no form
	Kind, Number string         // as they were typed
}

// What a link may lead to besides the states of its case.
const (
	expired kyc.Status = "expired"
	unknown kyc.Status = "unknown"
)

var screens = map[kyc.Status]screen{
	kyc.Created:  {Title: "Verify your identity", Lead: "Send photos of an identity document. A person will check them.", Kinds: documentKinds},
	kyc.Pending:  {Title: "Your documents are in review", Lead: "The company that sent you this link will tell you the result. You can close this page."},
	kyc.Verified: {Title: "Your identity is verified", Lead: "There is nothing more to do. You can close this page."},
	kyc.Rejected: {Title: "We could not verify your identity", Lead: "To try again, ask the company that sent you this link for a new one."},
	expired:      {Title: "This link has expired", Lead: "A link works for 7 days. If you still need one, ask the company that sent it."},
	unknown:      {Title: "This link does not work", Lead: "Check that you have copied all of it, or ask the company that sent it for a new one."},
}

// stateOfLink is the key in screens for a case. An old link tells no result.
func stateOfLink(k *kyc.Case, now store.Time) kyc.Status {
	if k.ExpiresAt <= now || k.Expired(now) {
		return expired
	}
	return k.Status
}

func (s screen) appendTo(dst []byte) []byte {
	text := bytes.NewBuffer(dst)
	if err := layout.Execute(text, s); err != nil {
		panic(err) // it depends on nothing but the program
	}
	return text.Bytes()
}

func (s screen) content() api.Content { return api.Content{Media: mediaHTML, Body: s.appendTo(nil)} }

const tryLater = "Please open your link again in a few minutes."

// pageCodes are the words of refusals, for people.
var pageCodes = api.Codes{
	kyc.ErrNoCase.Code:      {Message: "There is no such link."},
	kyc.ErrClosed.Code:      {Message: "This link no longer accepts documents."},
	file.ErrTooMany.Code:    {Code: api.CodeRateLimit, Message: "Too many requests; try again later."},
	api.CodeValidation:      {Message: "The form was not received completely."},
	api.CodeMediaType:       {Message: "The form must be sent as multipart/form-data."},
	api.CodePayloadTooLarge: {Message: "A file is larger than 8 MB."},
}

// pageEnvelope answers refusals as pages. Results write themselves.
type pageEnvelope struct{ api.ProblemDetails }

// Problem appends the page that tells a person what to do next.
func (pageEnvelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	facts := map[string]string{}
	for _, f := range p.Fields {
		facts[f.Name], _ = f.Value.(string)
	}
	s := screen{Title: "This did not work just now", Lead: tryLater}
	switch answer.Status {
	case http.StatusNotFound:
		s = screens[unknown]
	case http.StatusConflict:
		s = screens[kyc.Status(facts["state"])]
		s.Notice = answer.Message
	case http.StatusBadRequest, http.StatusRequestEntityTooLarge, http.StatusUnsupportedMediaType:
		s = screens[kyc.Created]
		s.Notice = cmp.Or(facts["notice"], answer.Message) + " Please choose your files again."
		s.Kind, s.Number = facts["kind"], facts["number"]
	}
	s.Code = answer.Code
	return s.appendTo(dst)
}

// ProblemSchema is that of a text.
func (pageEnvelope) ProblemSchema() reflect.Type { return reflect.TypeFor[string]() }
