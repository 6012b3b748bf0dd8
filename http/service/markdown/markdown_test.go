package markdown

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/product/virtuoz/content"
)

func TestRawHTMLIsDroppedAndCodeIsKept(t *testing.T) {
	for source, want := range map[string]string{
		"a <b onclick=x>b</b> < c":             "a b < c",
		"a\n<script>\nalert(1)\n</script>\nb":  "a\n\n\n\nb",
		"a <scr<b>ipt>x":                       "a x",
		"|a|\n|-|\n|<i>b|":                     "|a|\n|-|\n|b|",
		"`<b>` <https://a.example>\n\n    <i>": "`<b>` <https://a.example>\n\n    <i>",
	} {
		if got, err := new(weight).clean(source); got != want || err != nil {
			t.Errorf("%q becomes %q, %v", source, got, err)
		}
	}
}

func TestWhatWouldBlowUpIsRefused(t *testing.T) {
	many := strings.Repeat
	var stairs string
	for step := range 20 {
		stairs += many("\t", 16*step) + many("- ", 32) + "a\n"
	}
	for name, source := range map[string]string{
		"quotes": many(">", 1000), "lists": many("- ", 1000) + "a", "brackets": many("[a](", 50_000), "variables": many("{{a}}", 1000),
		"cells":                       many("|a", 1000) + "\n" + many("|-", 1000) + many("\nb", 1000),
		"references":                  "[a]: /" + many("x", 10_000) + many("\n\n[a]", 1000),
		"references to variables":     "[a]: /" + many("{{v}}", 100) + many("\n\n[a]", 100),
		"references once filled in":   "[a]: /{{ v }}" + many("x", 10_000) + many("\n\n[a]", 400),
		"lists over many lines":       stairs,
		"brackets before a long text": many("[a](", 3900) + many("x", 180_000),
		"lines in deep lists":         stairs[:strings.Index(stairs, many("\t", 64))] + many("\n", 190_000),
	} {
		if _, err := new(weight).clean(source); !errors.Is(err, ErrIntricate) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestALongOrdinaryTextPasses(t *testing.T) {
	clause := "1. The *seller* pays [the fee](/fees).\n    - " + strings.Repeat("And so on. ", 14) + "\n"
	if _, err := Clean(content.Content{Body: strings.Repeat(clause, 980)}); err != nil {
		t.Error(err)
	}
}

func TestSectionsShareOneLimit(t *testing.T) {
	heavy := content.Section{Body: "[a]: /" + strings.Repeat("x", 1000) + strings.Repeat("\n\n[a]", 600)}
	_, one := Clean(content.Content{Sections: []content.Section{heavy}})
	_, two := Clean(content.Content{Sections: []content.Section{heavy, heavy}})
	if one != nil || !errors.Is(two, ErrIntricate) {
		t.Errorf("one: %v, two: %v", one, two)
	}
}

func TestAValueIsOnlyText(t *testing.T) {
	values := map[string]string{"name": "<b>*{{code}}*", "code": "123456", "to": "javascript:alert(1)"}
	for _, c := range []struct{ body, html, text string }{
		{"**{{ name }}**\n\n{{code}}", "<p><strong>&lt;b&gt;*{{code}}*</strong></p>\n<p>123456</p>\n", "<b>*{{code}}*\n\n123456"},
		{"[Go](https://a.example/{{code}})", "<p><a href=\"https://a.example/123456\">Go</a></p>\n", "Go (https://a.example/123456)"},
		{"[Go]({{to}})", "<p>Go</p>\n", "Go (javascript:alert(1))"},
		{"a![](https://a.example/{{code}})", "<p>a</p>\n", "a"},
	} {
		if got := Fill(content.Content{Body: c.body}, values); string(got.HTML) != c.html || got.Text != c.text {
			t.Errorf("%q becomes %q", c.body, got)
		}
	}
}

func FuzzNothingRuns(f *testing.F) {
	active := regexp.MustCompile(`(?i)<(script|iframe|style|svg)|<\w+( \w+="[^"]*")* (on\w+=|(href|src)="\s*(javascript|data):)`)
	f.Add("<svg onload=x>\n\n[a](JaVa&#115;cript:x) ![](data:image/svg+xml;base64,AA) [b](java{{v}})", "script:x")
	f.Add(`[a](/ "{{v}}") {{v}}`, `" onclick="x"><script>`)
	f.Fuzz(func(t *testing.T, source, value string) {
		cleaned, err := new(weight).clean(source)
		if err != nil {
			return
		}
		if shown := HTML(source) + Fill(content.Content{Body: cleaned}, map[string]string{"v": value}).HTML; active.MatchString(string(shown)) {
			t.Errorf("it shows %q", shown)
		}
	})
}
