package inquiry

import (
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api"
)

// Sizes in bytes. A form may be larger than its files: a browser shows a refusal only
// when all that it has sent was read.
const (
	maxPhoto = 8 << 20
	maxForm  = 32 << 20
)

type documentKind struct{ Code, Name string }

// documentKinds have the codes that payouts have.
var documentKinds = []documentKind{
	{"CC", "Cédula de ciudadanía"}, {"CE", "Cédula de extranjería"}, {"PA", "Passport"},
	{"PPT", "Permiso por protección temporal"}, {"NIT", "NIT of a business"},
}

// extensions are those of the media types that a document may have.
var extensions = map[string]string{"image/jpeg": ".jpg", "image/png": ".png", "application/pdf": ".pdf"}

var formParts = []api.Part{
	{Name: "documentType", Limit: 100, Doc: "CC, CE, PA, PPT or NIT"},
	{Name: "documentNumber", Limit: 100, Doc: "4 to 20 letters and digits; dots, hyphens and spaces do not count"},
	{Name: "front", File: true, Limit: maxForm, Doc: "JPEG, PNG or PDF of at most 8 MiB"},
	{Name: "back", File: true, Limit: maxForm, Optional: true, Doc: "As front"},
}

// form is what the page sends.
type form struct {
	kind, number string
	photos       []photo
}

// photo is one side of a document. Its media type is by its content, whatever the browser says.
type photo struct {
	side, media string
	content     []byte
}

// take reads one part. Browsers send an empty one for a file that was not chosen.
func (f *form) take(part *api.Arrived) error {
	content, err := io.ReadAll(io.LimitReader(part, maxPhoto+1))
	switch {
	case part.Name == "documentType":
		f.kind = string(content)
	case part.Name == "documentNumber":
		f.number = string(content)
	case len(content) > 0:
		f.photos = append(f.photos, photo{part.Name, http.DetectContentType(content), content})
	}
	return err
}

var (
	separators = strings.NewReplacer(".", "", "-", "", " ", "")
	numberForm = regexp.MustCompile(`^[A-Z0-9]{4,20}$`)
)

func (f *form) plainNumber() string { return strings.ToUpper(separators.Replace(f.number)) }

// person is equal for all spellings of one document.
func (f *form) person() string { return f.kind + " " + strings.TrimLeft(f.plainNumber(), "0") }

// check refuses the first fault from the top of the page.
func (f *form) check() error {
	switch {
	case !slices.ContainsFunc(documentKinds, func(k documentKind) bool { return k.Code == f.kind }):
		return f.refuse(api.CodeValidation, "Choose a kind of document from the list.")
	case !numberForm.MatchString(f.plainNumber()):
		return f.refuse(api.CodeValidation, "The document number must have 4 to 20 letters and digits.")
	case !slices.ContainsFunc(f.photos, func(p photo) bool { return p.side == "front" }):
		return f.refuse(api.CodeValidation, "The front of the document is missing.")
	}
	for _, p := range f.photos {
		if len(p.content) > maxPhoto {
			return f.refuse(api.CodePayloadTooLarge, "The file for the "+p.side+" of the document is larger than 8 MB.")
		}
		if extensions[p.media] == "" {
			return f.refuse(api.CodeValidation, "The file for the "+p.side+" of the document is not a JPEG, PNG or PDF.")
		}
	}
	return nil
}

// refuse shows the form again, with what was typed.
func (f *form) refuse(code, notice string) error {
	return fsm.Reject(fsm.Invalid, code).With(fsm.Text("notice", notice), fsm.Text("kind", f.kind), fsm.Text("number", f.number))
}
