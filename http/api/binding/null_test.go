package binding

import (
	"reflect"
	"strings"
	"testing"
)

func TestAWrongTagNullIsRefused(t *testing.T) {
	for tag, want := range map[reflect.StructTag]string{
		`json:"a" null:"never"`:           "is not refused, strict, money",
		`query:"a" null:"strict"`:         "is no member of the body",
		`json:"a" null:"strict,unless=b"`: `names "b"`,
		`json:"a" null:"strict,unless=c"`: `names "c"`,
	} {
		_, err := PlanOf(reflect.StructOf([]reflect.StructField{{Name: "A", Type: integerType, Tag: tag}, {Name: "B", Type: integerType, Tag: `json:"b"`}}))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", tag, err, want)
		}
	}
}
