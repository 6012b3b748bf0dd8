package kyc

import (
	"encoding/base64"
	"strings"
	"time"
	"unicode"

	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

// Document is the paper that proves who somebody is.
type Document struct {
	Type      string `json:"type" validate:"required,oneof=passport id_card residence_permit"`
	Number    string `json:"number" mod:"trim,nfkc" validate:"required,max=40"`
	Country   string `json:"country" validate:"required,iso3166_1_alpha2" doc:"ISO 3166-1 alpha-2"`
	ExpiresOn string `json:"expires_on" validate:"required,datetime=2006-01-02" doc:"YYYY-MM-DD"`
}

// plainNumber is equal for all spellings of a number.
func (d *Document) plainNumber() string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToUpper(c)
		}
		return -1
	}, d.Number)
}

// details is what a case keeps as one encrypted record.
type details struct {
	BirthDate string   `json:"birth_date" validate:"required,datetime=2006-01-02" doc:"YYYY-MM-DD"`
	Country   string   `json:"country" validate:"required,iso3166_1_alpha2" doc:"ISO 3166-1 alpha-2"`
	Document  Document `json:"document" validate:"required"`
}

// plausible refuses what proves nothing on a day.
func (d *details) plausible(now time.Time) error {
	switch today := now.UTC().Format(time.DateOnly); {
	case d.BirthDate >= today:
		return api.Invalid("birth_date", "must be in the past")
	case d.Document.plainNumber() == "":
		return api.Invalid("document.number", "must have letters or digits")
	case d.Document.ExpiresOn < today:
		return api.Invalid("document.expires_on", "must not be in the past")
	}
	return nil
}

type scan struct {
	Kind string  `json:"kind" validate:"required,oneof=front back selfie address"`
	Name string  `json:"filename" mod:"trim" validate:"required,max=255"`
	Data *string `json:"data" validate:"required" doc:"PDF, PNG or JPEG in base64"`

	media   string
	content []byte
}

type form struct {
	FullName string `json:"full_name" mod:"trim" validate:"required,max=140"`
	Address  string `json:"address" mod:"trim" validate:"required,max=300"`
	details
	Files []scan `json:"files" validate:"required,min=1,max=4" doc:"10 MiB in all"`
}

// Check decodes the files. Their content says what they are, whatever their names.
func (f *form) Check() (wrong *api.Violation) {
	size := 0
	for i := range f.Files {
		s := &f.Files[i]
		var err error
		if s.content, err = base64.StdEncoding.DecodeString(*s.Data); err != nil {
			return rejected("must be in base64")
		}
		if size += len(s.content); size > wire.MaxFile {
			return rejected("must be at most 10 MiB in all")
		}
		if s.media, wrong = wire.MediaOf(s.content, "files"); wrong != nil {
			return wrong
		}
	}
	return nil
}

func rejected(reason string) *api.Violation {
	return &api.Violation{Field: "files", Reason: reason, Code: wire.FileRejected.Code}
}
