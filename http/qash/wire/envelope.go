package wire

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/api/binding"
)

// Data is the usual form of a success. Ledger calls answer without it.
type Data[T any] struct {
	Success bool `json:"success"`
	Data    T    `json:"data"`
}

// OK wraps a result.
func OK[T any](data T) Data[T] { return Data[T]{true, data} }

type problem struct {
	Success bool   `json:"success"`
	Error   string `json:"error" doc:"One of the texts that the response lists, with its <parts> filled in"`
	Limit   int64  `json:"limit,omitzero" doc:"The figure of the limit on requests that is exceeded"`
}

// envelope leaves results as they are. A problem is one text.
type envelope struct{ api.ProblemDetails }

// Problem fills the parts of a text in angle brackets with the fields of their names.
func (envelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	if p.Code == fsm.ErrApproverRequired.Code && slices.ContainsFunc(p.Fields, func(f api.Field) bool { return f.Name == "max" }) {
		answer.Code = "Replace this key pair with POST /api/v1/partner/key/replace, because <max> of its requests already wait for the operator"
	}
	var parts []string
	for _, f := range p.Fields {
		parts = append(parts, "<"+f.Name+">", strings.ToValidUTF8(fmt.Sprint(f.Value), "?"))
	}
	dst, _ = binding.AppendJSON(dst, problem{Error: strings.NewReplacer(parts...).Replace(answer.Code), Limit: p.Limit}) // valid text always encodes
	return dst
}

// ProblemSchema is that of every problem.
func (envelope) ProblemSchema() reflect.Type { return reflect.TypeFor[problem]() }
