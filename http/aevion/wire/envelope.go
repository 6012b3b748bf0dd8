package wire

import (
	"reflect"
	"strconv"

	"coffer/http/api"
	"coffer/http/api/binding"
)

// Envelope is the form of all answers: bare results, and problems with their
// code as "error" and a text for people.
type Envelope struct {
	// Legacy tells that answers carry the names of legacy clients too; nil never.
	Legacy func() bool
	// Prefix is that of the area.
	Prefix string
}

// Open is the codec of the area: it understands the requests of legacy clients.
func (e Envelope) Open(c *api.Call) (api.Exchange, error) {
	if e.Legacy == nil || !e.Legacy() {
		return api.Exchange{}, nil
	}
	if spoken := e.dialectOf(c); spoken.request != nil {
		return api.Exchange{Decode: spoken.translateRequest}, nil
	}
	return api.Exchange{}, nil
}

func (e Envelope) dialectOf(c *api.Call) dialect {
	route := c.Route()
	return dialects[route.Method+" "+e.Prefix+route.Pattern]
}

// Result appends out itself.
func (e Envelope) Result(dst []byte, c *api.Call, out any) ([]byte, error) {
	if e.Legacy == nil || !e.Legacy() {
		return binding.AppendJSON(dst, out)
	}
	body, err := e.dialectOf(c).encodeAnswer(out)
	if err != nil {
		return dst, err
	}
	return appendLegacy(dst, body, c.Path())
}

// Problem appends error, message and the members of the problem.
func (Envelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	dst = append(dst, `{"error":`...)
	dst = appendText(dst, answer.Code)
	dst = append(dst, `,"message":`...)
	dst = appendText(dst, answer.Message)
	return append(p.AppendFields(dst), '}')
}

func appendText(dst []byte, text string) []byte {
	appended, err := binding.AppendJSON(dst, text)
	if err != nil {
		return strconv.AppendQuote(dst, "")
	}
	return appended
}

// ResultSchema is out itself.
func (Envelope) ResultSchema(out reflect.Type) reflect.Type { return out }

// ProblemSchema has the members every problem has.
func (Envelope) ProblemSchema() reflect.Type { return reflect.TypeFor[Error]() }

// Error is the body of every refusal. Codes are stable, messages are not.
type Error struct {
	Error   string `json:"error" doc:"Stable code"`
	Message string `json:"message" doc:"Text for people"`
	Field   string `json:"field,omitempty" doc:"Member that is not valid"`
	Reason  string `json:"reason,omitempty" doc:"Why it is not"`
	errorDetails
}
