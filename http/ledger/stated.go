package ledger

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// screeningSpec adds to a route's spec the scope that all screening routes need.
func screeningSpec(spec api.Spec) api.Spec {
	spec.Scope = book.Screen
	return spec
}

// hasScreeningScope reports whether the caller's key has the scope screening.
func hasScreeningScope(c *api.Call, v *store.View) bool {
	key, _ := identity.FindKey(v, store.ID(c.Actor().ID))
	return slices.Contains(key.Scopes, book.Screen)
}

// stated is the identity of a party or a payee, as the client has reported it.
type stated struct {
	Type        list.Type `json:"type" validate:"required,oneof=person company any" doc:"A name of the type any is compared with both"`
	Name        string    `json:"name" validate:"required,max=500" doc:"Stored encrypted, like birth and identifiers"`
	Birth       string    `json:"birth,omitempty" validate:"max=40" doc:"Such as 1980-02-01, 1980, or 1978 to 1982"`
	Identifiers []string  `json:"identifiers,omitempty" validate:"max=20,dive,min=1,max=200" doc:"Numbers of documents, BICs and crypto addresses, which match exactly"`
}

// Check refuses a name or a date of birth that no list could match, because the screening would then come out as clear.
func (s *stated) Check() *api.Violation {
	if !strings.ContainsFunc(s.Name, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
		return &api.Violation{Field: "name", Reason: "must have a letter or a digit"}
	}
	if _, readable := list.ParseBirth(s.Birth); s.Birth != "" && !readable {
		return &api.Violation{Field: "birth", Reason: "must be a date such as 1980-02-01, a year, or a range of years"}
	}
	return nil
}

func (s *stated) facts() screener.Stated {
	return screener.Stated{Type: s.Type, Name: s.Name, Birth: s.Birth, Identifiers: s.Identifiers}
}

func showStated(facts *screener.Stated) stated {
	return stated{Type: facts.Type, Name: facts.Name, Birth: facts.Birth, Identifiers: facts.Identifiers}
}

// sealWho encrypts the details of a party or a payee. It also hashes them, so that the state machine
// can detect a change without decrypting them.
func (a *area) sealWho(c *api.Call, facts screener.Stated) (book.Who, error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return book.Who{}, err
	}
	hashes, err := a.Personal.Hashes(c)
	if err != nil {
		return book.Who{}, err
	}
	all := []string{c.Actor().Tenant, string(facts.Type), facts.Name, facts.Birth, facts.Account, facts.Text}
	return book.Who{Sealed: personal.SealValue(key, facts), Facts: hashes.Hash(fmt.Sprintf("ledger who %q %q", all, facts.Identifiers))}, nil
}

// statusView is the screening status of a party or a screening.
type statusView struct {
	ID     string `json:"id"`
	Status string `json:"status" validate:"oneof=clear review blocked rejected" doc:"It is review also while a check is due, and in a dry run"`
	Set    uint64 `json:"set" doc:"Stands for the versions of all lists at its last check. It is 0 while a check is due"`
}

func showStatus(id string, s book.Screened) statusView {
	if s.Standing == screening.Clear {
		return statusView{ID: id, Status: "clear", Set: s.Set}
	}
	return statusView{ID: id, Status: string(s.Standing), Set: s.Set}
}

// checkTimeout is how long a write waits for a check that is still due, as it may be when a request is repeated.
const checkTimeout = 2 * time.Second

// afterCheck waits up to checkTimeout for the leader to check the subject of a command, and returns
// the subject's status. In a dry run it reads nothing, and returns book.Unchecked.
func (a *area) afterCheck(c *api.Call, subject store.ID) book.Screened {
	now := book.Unchecked
	c.Follow(a.Services, checkTimeout, func(v *store.View) bool {
		now = book.ScreenedOf(v, subject)
		return now.Set != 0
	})
	return now
}
