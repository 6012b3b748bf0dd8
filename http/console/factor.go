package console

import (
	"bytes"
	"encoding/base64"
	"image/png"
	"net/http"
	"strings"

	"github.com/boombuler/barcode/qr"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

func factorPage() Page {
	return Page{Path: "/second-factor", Title: "Second factor", Anybody: true, Show: showFactor, Do: func(v *Visit) (api.Responder, error) {
		if v.Request.PostForm.Has("code") {
			return confirmFactor(v), nil
		}
		return offerFactor(v)
	}}
}

func showFactor(v *Visit) (Content, error) {
	if f, _ := identity.FactorOf(v.View, store.ID(v.who.ID)); f.Since != 0 {
		return Content{Door: true, Headline: "Your second factor is on", Lead: Text("%v with a code to use your roles.", Link(Path("sign-in"), "Sign in"))}, nil
	}
	return factorForm(), nil
}

func factorForm(above ...Block) Content {
	return Content{
		Door: true, Headline: "Set up a second factor", Lead: "Staff sign in with a code from an authenticator app. Have the app at hand.",
		Blocks: append(above, Form{Path: Path("second-factor"), Button: "Show the key for the app", Fields: []Field{
			{Name: "password", Label: "Password", Type: "password", Complete: "current-password"},
		}}),
	}
}

func offerFactor(v *Visit) (api.Responder, error) {
	var offer struct{ Secret, OTPAuthURL string }
	if err := v.Send(Post("/api/auth/mfa", map[string]any{"password": v.Request.PostFormValue("password")}), &offer); err != nil {
		return v.Answer(refusalOf(err).Answer.Status, factorForm(v.Explain(err))), nil
	}
	picture, err := qrCode(offer.OTPAuthURL)
	return v.Answer(http.StatusOK, codeForm(picture, Code{Label: "Or type this key", Text: offer.Secret})), err
}

func qrCode(text string) (Markup, error) {
	code, err := qr.Encode(text, qr.M, qr.Auto)
	if err != nil {
		return "", err
	}
	var picture bytes.Buffer
	err = png.Encode(&picture, code)
	return Markup(Text(`<img class="qr" alt="QR code of the key" src="data:image/png;base64,%v">`, base64.StdEncoding.EncodeToString(picture.Bytes()))), err
}

func codeForm(above ...Block) Content {
	return Content{Door: true, Headline: "Add Coffer to your app", Blocks: append(above, Form{
		Path: Path("second-factor"), Button: "Turn the second factor on",
		Fields: []Field{{Name: "code", Label: "Code", Complete: "one-time-code", Hint: "The six digits that the app shows now"}},
	})}
}

func confirmFactor(v *Visit) api.Responder {
	var done struct{ RecoveryCodes []string }
	if err := v.Send(Post("/api/auth/mfa/confirm", map[string]any{"code": v.Request.PostFormValue("code")}), &done); err != nil {
		return v.Answer(refusalOf(err).Answer.Status, codeForm(v.Explain(err), Paragraph(Link(Path("second-factor"), "Start again with a new key"))))
	}
	return v.Answer(http.StatusOK, Content{
		Door: true, Headline: "Your second factor is on", Lead: "Keep these codes. Each signs you in once without the app. They are not shown again.",
		Blocks: []Block{Code{Label: "Recovery codes", Text: strings.Join(done.RecoveryCodes, "\n")}, Paragraph(Link(v.startOf(v.who.ID), "Open the console"))},
	})
}
