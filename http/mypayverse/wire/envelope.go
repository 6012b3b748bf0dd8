package wire

import (
	"fmt"
	"net/http"
	"reflect"
	"strings"

	"coffer/http/api"
	"coffer/http/api/binding"
)

// Reply is every success below /api/v1.
type Reply[T any] struct {
	Result  T      `json:"result,omitzero"`
	Message string `json:"responseMessage"`
	Status  int    `json:"statusCode"`
}

// Say answers a result with a text.
func Say[T any](message string, result T) Reply[T] { return Reply[T]{result, message, http.StatusOK} }

// Success answers a write.
func Success[T any](result T) Reply[T] { return Say("SUCCESS", result) }

// Found answers a read.
func Found[T any](result T) Reply[T] { return Say("DATA_FOUND", result) }

// SecondPerson is the text of a change that has not happened yet.
const SecondPerson = "Waiting for a second person"

// Agreed answers a change that two people may have to ask for. The first one gets no result.
func Agreed[T any](waiting bool, result T) Reply[T] {
	if waiting {
		return Reply[T]{Message: SecondPerson, Status: http.StatusOK}
	}
	return Success(result)
}

type problem struct {
	Message string `json:"responseMessage" doc:"One of the texts that the response lists, with its <parts> filled in"`
	Status  int    `json:"statusCode"`
	Limit   int64  `json:"limit,omitzero" doc:"The figure of the limit on requests that is exceeded"`
	Hint    string `json:"hint,omitzero" doc:"What was probably meant by a field that is not allowed"`
}

type envelope struct{ api.ProblemDetails }

// Problem appends text and status.
func (envelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	dst, _ = binding.AppendJSON(dst, problem{sentence(answer, p), answer.Status, p.Limit, p.Hint}) // valid text always encodes
	return dst
}

// ProblemSchema is that of every problem.
func (envelope) ProblemSchema() reflect.Type { return reflect.TypeFor[problem]() }

type flatProblem struct {
	Error string `json:"error"`
	Limit int64  `json:"limit,omitzero" doc:"The figure of the limit on requests that is exceeded"`
}

type flat struct{ api.ProblemDetails }

// Problem appends the text.
func (flat) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	dst, _ = binding.AppendJSON(dst, flatProblem{sentence(answer, p), p.Limit})
	return dst
}

// ProblemSchema is that of every problem.
func (flat) ProblemSchema() reflect.Type { return reflect.TypeFor[flatProblem]() }

// Required is the reason for a member that is missing, null or empty. With any other it is invalid.
const Required = "is required"

// sentence fills the parts of a text in.
func sentence(answer api.Answer, p *api.Problem) string {
	field, fault := "body", "invalid"
	for _, f := range p.Fields {
		switch text := strings.ToValidUTF8(fmt.Sprint(f.Value), "?"); {
		case f.Name == "field" && text != "":
			field = text
		case f.Name == "reason" && (text == Required || text == api.ReasonEmpty):
			fault = "required"
		}
	}
	return strings.NewReplacer("<field>", field, "<required_or_invalid>", fault).Replace(answer.Code)
}
