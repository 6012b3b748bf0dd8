//go:build linux

package release

import (
	"cmp"
	"html"
	"net/url"
	"regexp"
	"slices"
)

var (
	pageForm    = regexp.MustCompile(`(?s)<form([^>]*)>.*?</form>`)
	formAction  = regexp.MustCompile(`action="([^"]*)"|$`)
	hiddenField = regexp.MustCompile(`<input type="hidden" name="([^"]*)" value="([^"]*)"`)
)

// enterConsole signs one of the staff in. The server's client must keep cookies.
func (s *server) enterConsole(name string) {
	s.t.Helper()
	s.press("/console/sign-in", "Sign in", "email", name+"@example.org", "password", staffPassword)
}

// press sends the first form of a page whose button begins with a label. What is typed has names and values in turns.
func (s *server) press(path, label string, typed ...string) {
	s.t.Helper()
	header := map[string]string{"Accept": "text/html", "Content-Type": "application/x-www-form-urlencoded"}
	page, _ := s.send(call{Request: "GET " + path, Header: header})
	button := regexp.MustCompile(`<button[^>]*>` + label)
	for _, form := range pageForm.FindAllStringSubmatch(string(page), -1) {
		if !button.MatchString(form[0]) {
			continue
		}
		fields := url.Values{}
		for _, field := range hiddenField.FindAllStringSubmatch(form[0], -1) {
			fields.Add(field[1], html.UnescapeString(field[2]))
		}
		for pair := range slices.Chunk(typed, 2) {
			fields.Set(pair[0], pair[1])
		}
		action := html.UnescapeString(formAction.FindStringSubmatch(form[1])[1])
		s.send(call{Request: "POST " + cmp.Or(action, path), Header: header, Body: fields.Encode()})
		return
	}
	s.t.Fatalf("%s has no button %q:\n%s", path, label, page)
}
