package console

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // an appliance may have no zones of its own

	"coffer/http/api"
)

// preferences are kept by the browser, so that they hold before a sign-in, too.
type preferences struct{ Zone, Theme string }

const (
	preferencesCookie = "preferences"
	preferencesLife   = 365 * 24 * time.Hour
)

func (c *Console) preferred(r *http.Request) (zone *time.Location, theme string) {
	var p preferences
	c.kept(r, preferencesCookie, &p)
	zone, _ = time.LoadLocation(p.Zone) // it was known when it was kept
	return cmp.Or(zone, time.UTC), p.Theme
}

func preferencesPage() Page {
	show := func(v *Visit) (Content, error) {
		return v.preferencesForm(preferences{v.zone.String(), v.theme}, ""), nil
	}
	return Page{Path: "/preferences", Title: "Preferences", Public: true, Show: show, Do: prefer}
}

var themes = []Choice{{"", "System default"}, {"light", "Light"}, {"dark", "Dark"}}

func (v *Visit) preferencesForm(p preferences, wrong string) Content {
	return Content{Headline: "Times are shown in " + v.zoneName(), Lead: "These preferences are saved in this browser only.", Blocks: []Block{
		Form{Path: v.path("preferences"), Button: "Save", Fields: []Field{
			{Name: "zone", Label: "Time zone", Value: p.Zone, Hint: "Such as Asia/Almaty, America/Bogota or UTC.", Wrong: wrong},
			{Name: "theme", Label: "Colours", Value: p.Theme, Choices: themes},
		}},
	}}
}

func prefer(v *Visit) (api.Responder, error) {
	p := preferences{strings.TrimSpace(v.Request.PostFormValue("zone")), v.Request.PostFormValue("theme")}
	if !slices.ContainsFunc(themes, func(c Choice) bool { return c.Value == p.Theme }) {
		p.Theme = ""
	}
	if _, err := time.LoadLocation(p.Zone); err != nil || p.Zone == "Local" {
		return v.Answer(http.StatusBadRequest, v.preferencesForm(p, "This time zone is not known.")), nil
	}
	return ResponderFunc(func(w http.ResponseWriter) error {
		v.keep(w, preferencesCookie, p, preferencesLife)
		return v.Done(v.path("preferences"), "<b>Saved.</b>").Respond(v.Call, w)
	}), nil
}
