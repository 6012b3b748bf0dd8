package users

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"net/http"
	"strings"
	"unicode"

	"coffer/http/api"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
)

// maxScan bounds one file, in bytes.
const maxScan = 2 << 20

// scan is one side of a document.
type scan struct {
	Name    string `json:"fileName" mod:"trim" validate:"required,max=120"`
	Media   string `json:"mimeType" validate:"required,oneof=image/jpeg image/png application/pdf"`
	Content string `json:"content" validate:"required" doc:"Base64 of at most 2 MiB"`

	decoded []byte
}

// Check decodes the content, which must be of the type that is claimed.
func (s *scan) Check() *api.Violation {
	var err error
	switch s.decoded, err = base64.StdEncoding.DecodeString(s.Content); {
	case err != nil:
		return &api.Violation{Field: "content", Reason: "must be Base64"}
	case len(s.decoded) > maxScan:
		return &api.Violation{Field: "content", Reason: "must be at most 2 MiB"}
	case http.DetectContentType(s.decoded) != s.Media:
		return &api.Violation{Field: "content", Reason: "is not a file of the type in mimeType"}
	}
	return nil
}

func (s *scan) describe() *person.File {
	if s == nil {
		return nil
	}
	sum := sha256.Sum256(s.decoded)
	return &person.File{Name: s.Name, Media: s.Media, Size: len(s.decoded), SHA256: hex.EncodeToString(sum[:])}
}

type document struct {
	Type    string  `json:"type" validate:"required,oneof=PASSPORT NATIONAL_ID EMIRATES_ID RESIDENCE_PERMIT DRIVING_LICENSE PROOF_OF_ADDRESS SELFIE"`
	Number  string  `json:"number,omitempty" mod:"trim,nfkc" validate:"max=120" doc:"Required of identity documents, like issuingCountry and expiryDate"`
	Country country `json:"issuingCountry,omitempty"`
	Expires date    `json:"expiryDate,omitempty"`
	Issued  date    `json:"issueDate,omitempty"`
	Front   *scan   `json:"front" validate:"required"`
	Back    *scan   `json:"back,omitempty" doc:"Required of identity documents but a passport"`
}

func (d *document) identifies() bool { return d.Type != "PROOF_OF_ADDRESS" && d.Type != "SELFIE" }

// fault names the first member that does not fit the type or the day; "" for none.
func (d *document) fault(today date) (field, reason string) {
	switch {
	case d.Issued > dateOf(today.end()): // in the east it is tomorrow
		return "issueDate", "must not be in the future"
	case !d.identifies():
	case d.plainNumber() == "":
		return "number", "is required"
	case d.Country == "":
		return "issuingCountry", "is required"
	case d.Expires <= today:
		return "expiryDate", "must be a date in the future"
	case d.Back == nil && d.Type != "PASSPORT":
		return "back", "is required"
	}
	return "", ""
}

func (d *document) plainNumber() string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToUpper(c)
		}
		return -1
	}, d.Number)
}

// identity is equal for all spellings of one document. An Emirates ID is a national one.
func (d *document) identity() string {
	return strings.Replace(d.Type, "EMIRATES", "NATIONAL", 1) + " " + string(d.Country) + " " + d.plainNumber()
}

func (d *document) describe() person.Document {
	return person.Document{
		Type: d.Type, Number: wire.OrNull(d.Number), Country: wire.OrNull(string(d.Country)),
		Issued: wire.OrNull(string(d.Issued)), Expires: wire.OrNull(string(d.Expires)), Front: *d.Front.describe(), Back: d.Back.describe(),
	}
}
