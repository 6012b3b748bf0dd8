package ledger

import (
	"coffer/fsm/ledger/book"
	"coffer/http/api"
)

type batchRequest struct {
	Transactions []draft `json:"transactions" validate:"required,min=1,max=8190"`
	Atomic       bool    `json:"atomic,omitempty" doc:"All or none"`
}

type resultView struct {
	Status    int    `json:"status" doc:"201, 200 for a repeated reference, or that of the refusal"`
	ID        string `json:"id,omitempty"`
	Code      string `json:"code,omitempty"`
	Detail    string `json:"detail,omitempty"`
	Field     string `json:"field,omitempty"`
	Account   string `json:"account,omitempty"`
	Available *int64 `json:"available,omitempty"`
}

type batchView struct {
	Results []resultView `json:"results" doc:"In the order of the transactions"`
}

func (a *area) postBatch(c *api.Call, in batchRequest) (batchView, error) {
	offset, err := a.offset(c)
	batch := book.Batch{Drafts: make([]book.Draft, len(in.Transactions)), Atomic: in.Atomic}
	for i := 0; err == nil && i < len(batch.Drafts); i++ {
		batch.Drafts[i], err = a.draftOf(c, &in.Transactions[i], offset)
	}
	if err != nil {
		return batchView{}, err
	}
	done, err := book.PostBatch.Submit(c, a.Proposer, batch)
	rows := done.Rows()
	out := batchView{make([]resultView, len(rows))}
	for i := range rows {
		out.Results[i] = showResult(&rows[i])
	}
	return out, err
}

func showResult(r *book.Result) resultView {
	if r.Refusal == nil {
		return resultView{Status: made{r.Repeated}.StatusCode(), ID: r.ID}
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
