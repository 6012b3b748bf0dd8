package names

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/api/personal"
	"coffer/store"
)

// Names are those by which a customer is found. Either may be empty.
type Names struct {
	Account string // as the customer or their partner has registered it
	Legal   string // of the latest identity check
}

// Of decrypts the names of a user. Those who have left have none, even while their data is kept
// for auditors, and neither have the staff of single sign-on. It fails if this node lacks the data key.
func Of(r store.Reader, people *personal.Reader, u *identity.User) (Names, error) {
	if u.ID == "" || u.DeletedAt != 0 || u.Person() != "" {
		return Names{}, nil
	}
	account, err := people.Open(u.Name)
	if err != nil {
		return Names{}, err
	}
	legal, err := people.Open(kyc.Of(r, u.Tenant, u.ID).FullName)
	return Names{account, legal}, err
}
