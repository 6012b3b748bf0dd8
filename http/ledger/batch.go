package ledger

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"strconv"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/binding"
)

type batchRequest struct {
	Transactions []draft `json:"transactions" validate:"required,min=1,max=8190"`
	Atomic       bool    `json:"atomic,omitempty" doc:"All or none"`
	Results      string  `json:"results,omitempty" validate:"omitempty,oneof=short full" doc:"With full, each result also has all members of the transaction or the problem that a single request answers"`
}

type resultView struct {
	Status    int    `json:"status" doc:"201, 200 for a repeated reference, or that of the refusal"`
	ID        string `json:"id,omitempty"`
	Code      string `json:"code,omitempty"`
	Detail    string `json:"detail,omitempty"`
	Field     string `json:"field,omitempty"`
	Account   string `json:"account,omitempty"`
	Available *int64 `json:"available,omitempty"`
	Replayed  bool   `json:"replayed,omitzero" doc:"Its idempotencyKey was known, and this is the result of that time"`
}

type batchView struct {
	Results []resultView `json:"results" doc:"In the order of the transactions"`

	full []byte // the encoded response, if the request asked for full results
}

// AppendJSON implements binding.Appender.
func (b batchView) AppendJSON(dst []byte) ([]byte, error) {
	if b.full != nil {
		return append(dst, b.full...), nil
	}
	type short batchView
	return binding.AppendJSON(dst, short(b))
}

func (a *area) postBatch(c *api.Call, in batchRequest) (batchView, error) {
	offset, err := a.offset(c)
	batch := book.Batch{Drafts: make([]book.Draft, len(in.Transactions)), Atomic: in.Atomic, Full: in.Results == "full"}
	for i := 0; err == nil && i < len(batch.Drafts); i++ {
		batch.Drafts[i], err = a.draftOf(c, &in.Transactions[i], offset)
	}
	if err == nil {
		err = a.setRowKeys(c, in.Transactions, batch.Drafts)
	}
	if err != nil {
		return batchView{}, err
	}
	done, err := book.PostBatch.Submit(c, a.Proposer, batch)
	if err != nil {
		return batchView{}, err
	}
	rows := done.Rows()
	if batch.Full {
		return showFull(in.Transactions, batch.Drafts, rows)
	}
	out := batchView{Results: make([]resultView, len(rows))}
	for i := range rows {
		out.Results[i] = showResult(&rows[i])
	}
	return out, nil
}

// setRowKeys gives each draft that has an idempotency key the request id and body hash that it would
// have as a single request. So a retry is recognized whether it comes alone or in a batch.
func (a *area) setRowKeys(c *api.Call, given []draft, drafts []book.Draft) (err error) {
	bodies := c.KeyedRows()
	if bodies == nil && slices.ContainsFunc(given, func(d draft) bool { return d.Key != nil }) {
		bodies, err = keyedRowsOf(c.Body())
	}
	for i := 0; err == nil && i < len(given); i++ {
		if given[i].Key == nil {
			continue
		}
		once := c.Once(Prefix+"/transactions", *given[i].Key, bodies[0])
		once.BodyHash, err = a.Personal.Fingerprint(c, once.BodyHash)
		drafts[i].Once = once
		bodies = bodies[1:]
	}
	return err
}

// keyedRowsOf returns the canonical JSON of each row that has an idempotency key, for a body that api.Call.KeyedRows
// does not cover. It parses the body again, because the hash of a row covers its fields as they were sent.
func keyedRowsOf(body string) (bodies [][]byte, err error) {
	var sent struct {
		Transactions []struct {
			Key  *string        `json:"idempotencyKey"`
			Rest jsontext.Value `json:",embed"` //nolint:staticcheck // The linter knows only the options of encoding/json. This option collects all other fields.
		} `json:"transactions"`
	}
	if err := json.Unmarshal([]byte(body), &sent); err != nil {
		return nil, err
	}
	for _, row := range sent.Transactions {
		if row.Key == nil {
			continue
		}
		canonical, err := binding.CanonicalJSON(nil, row.Rest)
		if err != nil {
			return nil, err
		}
		bodies = append(bodies, canonical)
	}
	return bodies, nil
}

func showResult(r *book.Result) resultView {
	if r.Refusal == nil {
		return resultView{Status: made{r.Repeated}.StatusCode(), ID: r.ID, Replayed: r.Replayed}
	}
	p := api.ProblemOf(r.Refusal, true)
	answer := codes.Answer(p)
	member, _ := r.Refusal.Detail("field")
	account, _ := r.Refusal.Detail("account")
	view := resultView{Status: answer.Status, Code: answer.Code, Detail: detailOf(answer, p), Field: member.Text, Account: account.Text}
	if available, ok := r.Refusal.Detail("available"); ok {
		view.Available = &available.Number
	}
	return view
}

func showFull(given []draft, drafts []book.Draft, rows []book.Result) (out batchView, err error) {
	body := append(make([]byte, 0, 512*len(rows)), `{"results":[`...)
	for i, r := range rows {
		if i > 0 {
			body = append(body, ',')
		}
		if r.Refusal != nil {
			p := api.ProblemOf(r.Refusal, true)
			body = envelope{}.Problem(body, codes.Answer(p), p)
			continue
		}
		posted := showPosted(&given[i], &drafts[i], r.Booked)
		body, err = binding.AppendJSON(body, &posted.transactionView)
		if err != nil {
			return out, err
		}
		body = append(body[:len(body)-1], `,"status":`...)
		body = strconv.AppendInt(body, int64(posted.StatusCode()), 10)
		if r.Replayed {
			body = append(body, `,"replayed":true`...)
		}
		body = append(body, '}')
	}
	return batchView{full: append(body, "]}"...)}, nil
}
