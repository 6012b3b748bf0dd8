package wire

import (
	"cmp"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/api/binding"
)

type problem struct {
	Error fault `json:"error"`
}

type fault struct {
	Code      string         `json:"code" doc:"Stable"`
	Message   string         `json:"message" doc:"For people, in the language of vtoz_locale or Accept-Language"`
	RequestID string         `json:"request_id" doc:"Also in X-Request-Id"`
	Details   map[string]any `json:"details" doc:"Text, numbers, flags and lists of text. cause says more than the code, such as credit_recalled if money is withheld for a recall"`
}

// envelope leaves results as they are. Problems depend on the request: a refuser writes them.
type envelope struct{ api.ProblemDetails }

// ProblemSchema is that of every problem.
func (envelope) ProblemSchema() reflect.Type { return reflect.TypeFor[problem]() }

type refuser struct{ api.Services }

func (s refuser) refuse(c *api.Call, w http.ResponseWriter, r *http.Request, refusal *api.Refusal) {
	f := faultOf(refusal)
	f.RequestID = c.Trace()
	if f.Code != api.CodeInternal { // the state may be what has failed
		s.translate(&f, r)
	}
	body, _ := binding.AppendJSON(nil, problem{f}) // valid text always encodes
	// A client that has left does not need the rest.
	_ = api.Content{Media: "application/json; charset=utf-8", Body: body}.Respond(c, w)
}

// detailNames are the contract's words for those of shared capabilities.
var detailNames = map[string]string{"balance": "available", "missing": "setting", api.RetryAfterDetail: "retry_after"}

// faultOf shows numbers as money where a problem names a currency.
func faultOf(r *api.Refusal) fault {
	f := fault{Code: r.Answer.Code, Message: r.Answer.Message, Details: map[string]any{}}
	var currency string
	if at := slices.IndexFunc(r.Problem.Fields, func(f api.Field) bool { return f.Name == "currency" }); at >= 0 {
		currency, _ = r.Problem.Fields[at].Value.(string)
	}
	for _, field := range r.Problem.Fields {
		switch value := field.Value.(type) {
		case []string: // made by a handler, in the contract's words
			f.Details[field.Name] = value
			continue
		case string:
			field.Value = strings.ToValidUTF8(value, "?")
		case int64:
			if currency != "" && field.Name != api.RetryAfterDetail {
				field.Value = Format(ledger.Amount(max(value, 0)), currency)
			}
		}
		f.Details[cmp.Or(detailNames[field.Name], field.Name)] = field.Value
	}
	switch {
	case f.Code == api.CodeInvalidCursor:
		f.Details["field"] = "cursor"
	case f.Code == InsufficientFunds.Code && currency != "" && f.Details["available"] != nil:
		f.Message = fmt.Sprintf("The wallet holds %s %s.", f.Details["available"], currency)
		delete(f.Details, "currency")
	}
	return f
}
