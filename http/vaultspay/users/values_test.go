package users

import (
	"encoding/json"
	"regexp"
	"testing"
)

func FuzzValues(f *testing.F) {
	for _, seed := range []string{`"1990-05-04"`, `"1990-05-04T23:00:00-04:00"`, `971`, `"1+1"`, `"ARE"`, `{}`} {
		f.Add([]byte(seed))
	}
	form := regexp.MustCompile(`^(\d{4}-\d\d-\d\d)? \d* ([A-Z]{3})?$`)
	f.Fuzz(func(t *testing.T, value []byte) {
		if got := accepted[date](value) + " " + accepted[digits](value) + " " + accepted[country](value); !form.MatchString(got) {
			t.Errorf("%s is accepted as %q", value, got)
		}
	})
}

func accepted[T ~string](value []byte) string {
	var read T
	if json.Unmarshal(value, &read) != nil {
		return ""
	}
	return string(read)
}
