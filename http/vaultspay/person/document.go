package person

import (
	"coffer/fsm/kyc"
	"coffer/fsm/serial"
	"coffer/http/personal"
	"coffer/http/vaultspay/wire"
	"coffer/store"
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

// DocumentsOf reads those of a case. There a front has the details of its whole document,
// and the back follows it.
func DocumentsOf(r store.Reader, people *personal.Reader, k kyc.Case) (all []Document) {
	var side *File
	for _, d := range k.Documents {
		if d.Details != "" {
			all = append(all, personal.Value[Document](people, d.Details))
			side = &all[len(all)-1].Front
		}
		if side != nil {
			side.ID, side.UploadedAt = serial.Of(r, d.File), wire.Time(d.AddedAt)
			side = all[len(all)-1].Back
		}
	}
	return all
}
