package visible

import (
	"errors"
	"strings"
)

// Error returns the message of an error for a terminal. A new line begins only between errors that
// errors.Join has joined, however they were wrapped since. Any other line feed may be that of a quoted value, and becomes an escape.
func Error(err error) string {
	message := err.Error()
	if !strings.Contains(message, "\n") {
		return Text(message)
	}
	causes := causesOf(err)
	var plain, shown []string
	for _, cause := range causes {
		plain = append(plain, cause.Error())
		shown = append(shown, Error(cause))
	}
	if message == strings.Join(plain, "\n") {
		return strings.Join(shown, "\n")
	}
	var text strings.Builder
	for i := range causes {
		before, after, quoted := strings.Cut(message, plain[i])
		if quoted {
			text.WriteString(Text(before) + shown[i])
			message = after
		}
	}
	return text.String() + Text(message)
}

// ErrorOfLines returns an error that Error shows as these lines, and no more. It is nil without lines.
func ErrorOfLines(lines ...string) error {
	all := make([]error, len(lines))
	for i, line := range lines {
		all[i] = errors.New(line)
	}
	return errors.Join(all...)
}

func causesOf(err error) []error {
	if several, ok := err.(interface{ Unwrap() []error }); ok {
		return several.Unwrap()
	}
	if cause := errors.Unwrap(err); cause != nil {
		return []error{cause}
	}
	return nil
}
