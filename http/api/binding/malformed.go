package binding

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"unicode/utf8"
)

const errMalformed = Because("must be valid JSON")

// WhyMalformed words the error with which reading a body has failed. It names the faults that other programs
// let pass, since their users would not find them.
func WhyMalformed(body []byte, err error) Because {
	own, isOwn := errors.AsType[Because](err)
	switch {
	case bytes.HasPrefix(body, []byte("\uFEFF")):
		return errMalformed + ", without a byte order mark"
	case isOwn:
		return own
	case !utf8.Valid(body):
		return errMalformed + " in UTF-8"
	case errors.Is(err, jsontext.ErrDuplicateName):
		return errMalformed + ", with no field twice in one object"
	case hasLoneSurrogate(body):
		return errMalformed + ", with no unpaired UTF-16 surrogate"
	}
	return errMalformed
}

// hasLoneSurrogate takes valid UTF-8, in which only an escape can stand for what is no character.
func hasLoneSurrogate(body jsontext.Value) bool {
	anyNames := jsontext.AllowDuplicateNames(true)
	return !body.IsValid(anyNames) && body.IsValid(anyNames, jsontext.AllowInvalidUTF8(true))
}
