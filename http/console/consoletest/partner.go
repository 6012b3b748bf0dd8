package consoletest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"

	"coffer/http/service/page/pagetest"
)

// PartnerServer calls Qash with all credentials that it has got so far.
type PartnerServer struct {
	*pagetest.Bank
	Header http.Header
}

// PartnerAnswer has the members of Qash's answers that tests read.
type PartnerAnswer struct {
	ID, AccessToken, InquiryID, VerificationURL string
	Data                                        struct {
		Partner, User, Entry struct{ ID, Reference string }
		APIKey, APISecret    string
		Signature            string
	}
}

// SendBody posts a body of a media type to an address, and returns the answer.
func (s PartnerServer) SendBody(address, media string, body []byte) []byte {
	s.T.Helper()
	request, err := http.NewRequest(http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		s.T.Fatal(err)
	}
	request.Header = s.Header
	request.Header.Set("Content-Type", media)
	return s.Answer(request)
}

// Postf posts JSON, which it writes as fmt.Sprintf does, to a path of the API.
func (s PartnerServer) Postf(path, format string, values ...any) (out PartnerAnswer) {
	s.T.Helper()
	if err := json.Unmarshal(s.SendBody(s.URL+"/api/v1"+path, "application/json", fmt.Appendf(nil, format, values...)), &out); err != nil {
		s.T.Fatal(err)
	}
	return out
}

// PassportForm is the upload of a passport, as a multipart form with the boundary "b".
const PassportForm = `--b
Content-Disposition: form-data; name="documentType"

PA
--b
Content-Disposition: form-data; name="documentNumber"

AB123456
--b
Content-Disposition: form-data; name="front"; filename="front.pdf"

%PDF-1.7 passport
--b--
`
