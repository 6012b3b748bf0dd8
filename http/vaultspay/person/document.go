package person

import (
	"cmp"
	"encoding/json"

	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/vaultspay/wire"
)

// Document is one of a KYC record.
type Document struct {
	Type    string  `json:"type"`
	Number  *string `json:"number"`
	Country *string `json:"issuingCountry"`
	Issued  *string `json:"issueDate"`
	Expires *string `json:"expiryDate"`
	Front   File    `json:"front"`
	Back    *File   `json:"back"`
}

// File describes one side of a document.
type File struct {
	ID         uint64    `json:"fileId"`
	Name       string    `json:"fileName"`
	Media      string    `json:"mimeType"`
	Size       int       `json:"size"`
	SHA256     string    `json:"sha256"`
	UploadedAt wire.Time `json:"uploadedAt"`
}

// DocumentsOf reads those of a record. There a front has the details of its whole document,
// and the back follows it.
func DocumentsOf(people Texts, record holder.Record) (all []Document) {
	var side *File
	for i, d := range record.Case.Documents {
		if d.Details != "" {
			all = append(all, convert(json.RawMessage(cmp.Or(people.Text(d.Details), "{}")), Document{}))
			side = &all[len(all)-1].Front
		}
		if side != nil {
			side.ID, side.UploadedAt = record.Files[i], wire.Time(d.AddedAt)
			side = all[len(all)-1].Back
		}
	}
	return all
}
