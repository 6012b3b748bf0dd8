package console

import (
	"context"
	"crypto/rand"
	"crypto/sha256"

	"coffer/http/api"
)

// Guest opens a session of the main console for one user, such as an employee of the sample company.
type Guest func(context.Context) (Session, error)

// PathOfGuest draws a link that signs a guest in. It works again and again until the node stops, so that a developer can
// switch between two people in one browser.
func (i *Invitation) PathOfGuest(guest Guest) string {
	token := rand.Text()
	i.guests.Store(sha256.Sum256([]byte(token)), guest)
	return Path("enter") + "?token=" + token
}

// guestOf returns nil unless the token is that of a guest's link.
func (i *Invitation) guestOf(token string) Guest {
	found, _ := i.guests.Load(sha256.Sum256([]byte(token)))
	guest, _ := found.(Guest)
	return guest
}

func (v *Visit) admit(guest Guest) api.Responder {
	opened, err := guest(v.Call)
	if err != nil {
		return v.Answer(refusalOf(err).Answer.Status, Content{Door: true, Headline: "Not signed in", Blocks: []Block{v.Explain(err)}})
	}
	return v.enter(opened)
}
