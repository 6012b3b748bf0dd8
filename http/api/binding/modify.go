package binding

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// modifiers are the words of the tag `mod`, run in the order of the tag on a
// text before its rules.
var modifiers = map[string]func(string) string{
	"trim":  strings.TrimSpace,
	"lower": strings.ToLower,
	"upper": strings.ToUpper,
	"mail":  canonicalMail,
	"nfkc":  norm.NFKC.String, // for passwords: two forms of one text are one
}

func parseModifiers(tag string, t reflect.Type) (func(string) string, error) {
	if tag == "" {
		return nil, nil
	}
	if inside(t).Kind() != reflect.String {
		return nil, errors.New("tag mod is for text")
	}
	var chain []func(string) string
	for word := range strings.SplitSeq(tag, ",") {
		modify, known := modifiers[word]
		if !known {
			return nil, fmt.Errorf("tag mod knows no %q", word)
		}
		chain = append(chain, modify)
	}
	return func(text string) string {
		for _, modify := range chain {
			text = modify(text)
		}
		return text
	}, nil
}

// apply modifies the text in v, through pointers and Optionals.
func (m *Member) apply(v reflect.Value) {
	for v.Kind() == reflect.Pointer {
		if v.IsNil() {
			return
		}
		v = v.Elem()
	}
	if v.Kind() == reflect.Struct {
		v = v.Field(0)
	}
	v.SetString(m.modify(v.String()))
}

// clamp is the tag `clamp:"usual,most"` of an int parameter.
type clamp struct{ usual, most int }

func parseClamp(f reflect.StructField) (*clamp, error) {
	tag, there := f.Tag.Lookup("clamp")
	if !there {
		return nil, nil
	}
	first, second, _ := strings.Cut(tag, ",")
	usual, err := strconv.Atoi(first)
	most, err2 := strconv.Atoi(second)
	if err != nil || err2 != nil || f.Type.Kind() != reflect.Int || usual < 1 || most < usual {
		return nil, fmt.Errorf("tag clamp %q is not default,max of an int", tag)
	}
	return &clamp{usual, most}, nil
}

// number never refuses: what is no number of at least one, or absent, becomes
// the usual, what is above the most the most.
func (c *clamp) number(text string) int64 {
	value, err := strconv.Atoi(text)
	switch {
	case errors.Is(err, strconv.ErrRange) && value > 0:
		return int64(c.most)
	case err != nil || value < 1:
		return int64(c.usual)
	}
	return int64(min(value, c.most))
}
