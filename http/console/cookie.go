package console

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"coffer/http/api"
)

// sign makes a text of a value that a browser can keep but not change.
func (c *Console) sign(purpose string, value any) string {
	plain, err := json.Marshal(value)
	if err != nil {
		panic(err) // it depends on nothing but the type
	}
	text := base64.RawURLEncoding.EncodeToString(plain)
	return text + "." + c.keys.Hash("console\n"+purpose+"\n"+text)
}

// verify reads what sign has made for the same purpose.
func (c *Console) verify(purpose, signed string, value any) bool {
	text, hash, _ := strings.Cut(signed, ".")
	if !c.keys.Matches(hash, "console\n"+purpose+"\n"+text) {
		return false
	}
	decoder := json.NewDecoder(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(text)))
	decoder.UseNumber() // amounts never pass through floats
	return decoder.Decode(value) == nil
}

// cookie is one that only this host gets, and only from its own pages. Safari alone keeps
// no such cookie for a developer's plain HTTP on loopback.
func (c *Console) cookie(r *http.Request, name string) *http.Cookie {
	cookie := &http.Cookie{Name: "__Host-coffer-" + name, Path: "/", Secure: true, HttpOnly: true, SameSite: http.SameSiteStrictMode}
	if agent := r.UserAgent(); !c.Production && r.TLS == nil && strings.Contains(agent, "Safari/") && !strings.Contains(agent, "Chrome/") {
		cookie.Name, cookie.Secure = "coffer-"+name, false
	}
	return cookie
}

// keep leaves a value with the browser for a time; until it is closed when zero.
func (v *Visit) keep(w http.ResponseWriter, name string, value any, life time.Duration) {
	http.SetCookie(w, v.signedCookie(name, value, life))
}

func (v *Visit) signedCookie(name string, value any, life time.Duration) *http.Cookie {
	cookie := v.console.cookie(v.Request, name)
	cookie.Value, cookie.MaxAge = v.console.sign(name, value), int(life/time.Second)
	return cookie
}

// forgotten is the life of a cookie that the browser is to drop.
const forgotten = -time.Second

func (v *Visit) forget(w http.ResponseWriter, name string) { v.keep(w, name, nil, forgotten) }

// kept reads what keep has left.
func (c *Console) kept(r *http.Request, name string, value any) bool {
	cookie, err := r.Cookie(c.cookie(r, name).Name)
	return err == nil && c.verify(name, cookie.Value, value)
}

const (
	doneCookie = "done"
	doneLife   = time.Minute
)

// Done leads to the next page, whose first line says what has happened.
func (v *Visit) Done(path string, words HTML) api.Responder {
	return ResponderFunc(func(w http.ResponseWriter) error {
		v.keep(w, doneCookie, words, doneLife)
		return Redirect(path).Respond(v.Call, w)
	})
}

// takeDone returns that line once, and not to a script that refreshes another page.
func (v *Visit) takeDone(w http.ResponseWriter) (words HTML) {
	if v.Request.Header.Get("Sec-Fetch-Dest") != "empty" && v.console.kept(v.Request, doneCookie, &words) {
		v.forget(w, doneCookie)
	}
	return words
}
