package adminsocket

import (
	"net/http"
	"testing"
)

func TestTheDetailsOfARefusalCompleteItsFirstSentence(t *testing.T) {
	for body, want := range map[string]string{
		`{"code":"c","title":"There is no such setting. See the list.","name":"FOO"}`:    "There is no such setting: FOO. See the list. (c)",
		`{"code":"c","title":"It is not valid.","field":"name","reason":"is too long."}`: "It is not valid: name is too long. (c)",
		`{"code":"c","title":"No seal covers","reason":"entry 7"}`:                       "No seal covers entry 7 (c)",
		`{"code":"c","title":"Nothing is open. See the list."}`:                          "Nothing is open. See the list. (c)",
	} {
		if got := Refusal(http.StatusNotFound, []byte(body)).Error(); got != want {
			t.Errorf("%s reads %q, want %q", body, got, want)
		}
	}
}
