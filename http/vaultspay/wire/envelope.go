package wire

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/api/binding"
)

type problem struct {
	Code    Code    `json:"code"`
	Message string  `json:"message"`
	Type    string  `json:"type"`
	Errors  []entry `json:"errors"`
}

type entry struct {
	Key    string `json:"key"`
	Reason string `json:"reason"`
}

// Whole is embedded by a result that is all of its body, instead of its data.
type Whole struct{}

func (Whole) whole() {}

type whole interface{ whole() }

// Deleted is the answer to a DELETE.
type Deleted struct {
	ID      uint64 `json:"id"`
	Deleted bool   `json:"deleted"`
}

type envelope struct{}

// Result puts a result into data.
func (envelope) Result(dst []byte, _ *api.Call, out any) ([]byte, error) {
	if _, is := out.(whole); is {
		return binding.AppendJSON(dst, out)
	}
	dst, err := binding.AppendJSON(append(dst, `{"data":`...), out)
	return append(dst, '}'), err
}

// ResultSchema is the type of what Result writes.
func (envelope) ResultSchema(out reflect.Type) reflect.Type {
	if out.Implements(reflect.TypeFor[whole]()) {
		return out
	}
	return reflect.StructOf([]reflect.StructField{{Name: "Data", Type: out, Tag: `json:"data"`}})
}

// Problem writes an error. One that has no code of the contract is an internal one.
func (envelope) Problem(dst []byte, answer api.Answer, p *api.Problem) []byte {
	number, _ := strconv.Atoi(answer.Code)
	code := cmp.Or(Code(number), InternalError)
	out := problem{code, table[code].message, table[code].kind, entries(answer, p)}
	if (code == LimitExceeded || code == RailUnavailable) && len(out.Errors) > 0 { // they name their cause
		out.Message += " " + out.Errors[0].Key + ": " + out.Errors[0].Reason
	}
	if p.Code == fsm.ErrApproverRequired.Code {
		out.Message = "The request is pending until a member of the operator's staff approves it in the console. " +
			"The approval carries out a bank entry, a credit limit or the decision of a dispute. Send any other request again after it."
		if i := slices.IndexFunc(p.Fields, func(f api.Field) bool { return f.Name == "max" }); i >= 0 {
			out.Message = "This request was not passed on to the operator's staff. Replace the credential with POST /as/api/v1/replace-credential."
			out.Errors = []entry{{"clientId", fmt.Sprintf("already has the maximum of %v pending requests", p.Fields[i].Value)}}
		}
	}
	dst, _ = binding.AppendJSON(dst, out) // valid text always encodes
	return dst
}

// ProblemSchema is that of every problem.
func (envelope) ProblemSchema() reflect.Type { return reflect.TypeFor[problem]() }

// entries are the fields that a problem names, else that of its words.
func entries(answer api.Answer, p *api.Problem) (all []entry) {
	_, said, _ := strings.Cut(answer.Message, "\n")
	key, reason, _ := strings.Cut(said, ": ")
	var parts []string
	for _, f := range p.Fields {
		parts = append(parts, "<"+f.Name+">", strings.ToValidUTF8(fmt.Sprint(f.Value), "?"))
	}
	fill := strings.NewReplacer(parts...).Replace
	for i, f := range p.Fields {
		switch text, last := parts[2*i+1], len(all)-1; {
		case f.Name == "field":
			all = append(all, entry{text, cmp.Or(fill(reason), answer.Message)})
		case f.Name == "reason" && last >= 0:
			all[last].Reason = text
		case f.Name == "index" && last >= 0 && p.List != "":
			all[last].Key = p.List + "[" + text + "]." + all[last].Key
		}
	}
	if all == nil && said != "" {
		return []entry{{fill(key), fill(reason)}}
	}
	return all
}
