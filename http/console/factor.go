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
	if v.linked {
		return v.providersFactor(), nil
	}
	if f, _ := identity.FactorOf(v.View, store.ID(v.who.ID)); f.Since != 0 {
		return Content{Door: true, Headline: "Your second factor is on", Lead: Text("%v with a code to use your roles.", Link(v.path("sign-in"), "Sign in"))}, nil
	}
	return v.factorForm(), nil
}

func (v *Visit) factorForm(above ...Block) Content {
	return Content{
		Door: true, Headline: "Set up a second factor", Lead: "Staff sign in with a code from an authenticator app. Have the app at hand.",
		Blocks: append(above, Form{Path: v.path("second-factor"), Button: "Show the key for the app", Fields: []Field{
			{Name: "password", Label: "Password", Type: "password", Complete: "current-password"},
		}}),
	}
}

func offerFactor(v *Visit) (api.Responder, error) {
	key, uri, err := v.console.office.OfferFactor(v, v.Request.PostFormValue("password"))
	if err != nil {
		return v.Answer(refusalOf(err).Answer.Status, v.factorForm(v.Explain(err))), nil
	}
	picture, err := qrCode(uri)
	return v.Answer(http.StatusOK, v.codeForm(picture, Code{Label: "Or type this key", Text: key})), err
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

func (v *Visit) codeForm(above ...Block) Content {
	return Content{Door: true, Headline: "Add " + v.console.office.Name + " to your app", Blocks: append(above, Form{
		Path: v.path("second-factor"), Button: "Turn the second factor on",
		Fields: []Field{{Name: "code", Label: "Code", Complete: "one-time-code", Hint: "The six digits that the app shows now"}},
	})}
}

func confirmFactor(v *Visit) api.Responder {
	codes, err := v.console.office.ConfirmFactor(v, v.Request.PostFormValue("code"))
	if err != nil {
		return v.Answer(refusalOf(err).Answer.Status, v.codeForm(v.Explain(err), Paragraph(Link(v.path("second-factor"), "Start again with a new key"))))
	}
	return v.Answer(http.StatusOK, Content{
		Door: true, Headline: "Your second factor is on", Lead: "Save these recovery codes now, because they are not shown again. Each code lets you sign in once without the authenticator app.",
		Blocks: []Block{Code{Label: "Recovery codes", Text: strings.Join(codes, "\n")}, Paragraph(Link(v.startOf(v.who.ID), "Open the console"))},
	})
}
