package auth

import (
	"net/http"
	"strings"
	"testing"

	"coffer/http/api"
)

func TestEachOperatorHasOneStrongToken(t *testing.T) {
	one, two := strings.Repeat("1", MinSecret), strings.Repeat("2", MinSecret)
	for _, list := range []string{"ana:short", ":" + one, "a@b:" + one, "ana:" + one + ",ben:" + one, "ana:" + one + ",ANA:" + two, one + "," + two} {
		if _, err := NewOperators("X-Token", "qash", list); err == nil || strings.Contains(err.Error(), one) {
			t.Errorf("%s: %v", list, err)
		}
	}
	o, err := NewOperators("X-Token", "qash", "ana:"+one+", "+two)
	if err != nil {
		t.Fatal(err)
	}
	for token, want := range map[string]string{one: "ana", two: "operator", "": "", "ana:" + one: ""} {
		if who, err := o.Identify(&http.Request{Header: http.Header{"X-Token": {token}}}); who.Person() != want || (err != nil) != (want == "") {
			t.Errorf("%q is %+v, %v", token, who, err)
		}
	}
}

func TestWithoutOperatorsTheirRoutesDoNotExist(t *testing.T) {
	o, _ := NewOperators("X-Token", "qash", "")
	if _, err := o.Identify(&http.Request{}); api.ProblemOf(err, false).Code != api.CodeNotFound {
		t.Errorf("got %v", err)
	}
}
