package admin

import (
	"io"
	"net/http"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/statement"
)

var errUnreadableCopy = fsm.Reject(fsm.Invalid, "unreadable_copy")

// maxCopyBytes is the size of the largest bank file once it is encrypted.
const maxCopyBytes = statement.MaxBytes + statement.MaxBytes>>10

// openCopyRoute decrypts a bank link's copy for an operator, who may not be able to read the data key.
func (a *area) openCopyRoute() api.Route {
	return api.Unbound(http.MethodPost, "/link/open", func(_ *api.Call, r *http.Request) (api.Responder, error) {
		content, err := io.ReadAll(bankimport.ContentOf(r.Body, a.Personal))
		if refusal, refused := fsm.AsRejection(err); refused && bankimport.ErrFile.Is(err) {
			return nil, errUnreadableCopy.With(fsm.Text("reason", api.Reason(refusal)))
		}
		return api.Content{Media: "application/octet-stream", Body: content}, err
	}, api.Spec{
		Summary: "Decrypt the copy of a bank file", Auth: api.Require(operator), Hidden: true, Version: 7,
		BodyLimit: maxCopyBytes, Rejections: fsm.Rejections{errUnreadableCopy},
	})
}
