package staff

import (
	"cmp"
	"net/http"
	"net/url"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/console"
	"coffer/store"
)

func keyTable(v *console.Visit, tenant string, keys *auth.Keys) console.Table {
	table := console.Table{Empty: "This partner has no API key, so it cannot call the API.", Columns: []console.Column{
		console.Main("Key"), console.Free("Issued"), console.Free("Last write"), console.State("State"),
	}}
	issued, _ := store.Collect(identity.Keys(v.View, tenant, ""), identity.MaxKeys)
	for _, k := range issued {
		shown, state := console.Mono(keys.Shown(k.ID)), console.HTML("Active")
		switch {
		case k.ReplacedBy != "":
			state = console.Text("Replaced %v by %v", v.Time(k.RevokedAt), console.Mono(keys.Shown(k.ReplacedBy)))
		case k.RevokedAt != 0:
			state = console.Text("Revoked %v", v.Time(k.RevokedAt))
		case k.OnlyReplacesItself(v.View):
			state = "Can only replace itself"
		case k.MustBeReplaced(v.View):
			state = "Needs approvals until it is replaced"
		}
		table.Add(shown, v.Time(k.CreatedAt), cmp.Or(v.Time(k.LastUsed), "Never"), state)
		if k.RevokedAt == 0 && v.Holds(identity.QashOperator) {
			table.Offer(console.Ask{
				Open: "Revoke…", Question: console.Text("Requests with the key %v will be rejected. This cannot be undone. The access tokens of the partner’s users stay valid, and work with its other keys.", shown),
				Button: "Revoke the key", Grave: true, Done: "<b>Revoked the key.</b>", Refused: "Not revoked",
				Request: asOperator(http.MethodDelete, "/partners/"+tenant+"/keys/"+string(k.ID), nil),
			})
		}
	}
	return table
}

func askForKey(p *identity.Tenant) console.Ask {
	return console.Ask{
		Open: "Issue a key…", Question: console.Text("Anyone with the key can act for %v and all its users. The key’s secret is shown only once, on the next page.", p.Name),
		Button: "Issue the key", To: console.Path("partners", p.ID),
	}
}

// issueKey answers with the secret itself: on the way through a redirect it would be kept.
func issueKey(v *console.Visit) (api.Responder, error) {
	var issued struct {
		Data struct{ APIKey, APISecret string }
	}
	partner := v.Param("id")
	back := console.Path("partners", partner)
	err := v.Send(asOperator(http.MethodPost, "/partners/"+url.PathEscape(partner)+"/keys", nil), &issued)
	if console.IsRefusal(err, fsm.ErrApproverRequired) {
		return v.Done(back, "<b>A second person must approve this key.</b> Once a colleague has done so, press “Issue a key…” again to get it."), nil
	}
	if err != nil {
		return nil, err
	}
	if issued.Data.APISecret == "" {
		return v.Done(back, "<b>This key was already issued, and its secret cannot be shown again.</b> If you do not have the secret, revoke the key and issue another."), nil
	}
	lead := console.Text("Copy the secret now. It will not be shown again. The partner then replaces the key with %v, and in production can make no other call with it. %v",
		console.Mono("POST /api/v1/partner/key/replace"), console.Link(back, "Back to the partner"))
	return v.Answer(http.StatusOK, console.Content{
		Headline: "The key is issued", Lead: lead,
		Blocks: []console.Block{console.Code{Label: "Key", Text: issued.Data.APIKey}, console.Code{Label: "Secret", Text: issued.Data.APISecret}},
	}), nil
}
