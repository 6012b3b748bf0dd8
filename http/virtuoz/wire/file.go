package wire

import (
	"net/http"
	"slices"

	"coffer/http/api"
)

// MaxFile is the most bytes that a file may have.
const MaxFile = 10 << 20

// FileMedia are the media types of the files that people may hand in.
var FileMedia = []string{"application/pdf", "image/png", "image/jpeg"}

// MediaOf tells the type of a member's file by how it begins, whatever its name says.
// Nothing here parses the rest, and downloads run nothing of it.
func MediaOf(content []byte, field string) (string, *api.Violation) {
	media := http.DetectContentType(content)
	switch {
	case len(content) == 0 || len(content) > MaxFile:
		return "", &api.Violation{Field: field, Reason: "must have 1 byte to 10 MiB", Code: FileRejected.Code}
	case !slices.Contains(FileMedia, media):
		return "", &api.Violation{Field: field, Reason: "must be PDF, PNG or JPEG", Code: FileRejected.Code}
	}
	return media, nil
}
