package console

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/service/oidc"
	"coffer/store"
)

// ssoNames returns a function that computes the keyed hash of an identifier from the provider, such as a subject or a session
// id, so that the identifier does not enter the log in clear. An empty identifier maps to zero.
func (v *Visit) ssoNames() (func(kind, name string) store.Bytes16, error) {
	hashes, err := v.console.Personal.Hashes(v.Call)
	return func(kind, name string) store.Bytes16 {
		if name == "" {
			return store.Bytes16{}
		}
		return hashes.Name(fmt.Sprintf("oidc %s %q %q", kind, v.console.SSO.Issuer, name))
	}, err
}

// arrive signs in the person whom the provider has authenticated, by submitting sso.SignIn. The nonce ensures that one sign-in
// at the provider is accepted only once.
func (v *Visit) arrive(who oidc.Identity, nonce string) (sso.Arrived, error) {
	hide, err := v.ssoNames()
	if err != nil {
		return sso.Arrived{}, err
	}
	in := sso.Arrival{
		Token: hide("nonce", nonce), Person: hide("sub", who.Subject), Visit: hide("sid", who.Session),
		Assurance: identity.Assurance{Factor: who.Factor, At: store.TimeOf(who.At)},
	}
	keys, err := v.dataKeysOf(identity.PersonOf(in.Person))
	if err != nil {
		return sso.Arrived{}, err
	}
	address, err := v.linkedAddress(who)
	if err != nil {
		return sso.Arrived{}, err
	}
	var from string
	// Only capture the client's address and user agent here. The loop below encrypts them under the key of each user.
	v.Call.SetFrom(func(place string) string {
		from = place
		return ""
	})
	for _, c := range v.console.consoles() {
		link, key := identity.Link{Tenant: c.tenant, Roles: who.Roles[c.tenant], Email: address}, keys[c.tenant]
		if key == nil && len(link.Roles) == 0 {
			continue
		}
		if key == nil {
			if key, link.Key, err = v.console.Personal.Draw(v.Call); err != nil {
				return sso.Arrived{}, err
			}
		}
		link.Name, link.Address, link.From = key.Seal(who.Name), key.Seal(who.Email), key.Seal(from)
		in.Links = append(in.Links, link)
	}
	return sso.SignIn.Submit(v.Call.Aside(), v.console.Proposer, in)
}

// dataKeysOf returns the data keys of a person's users, by tenant. A person has a separate user in each tenant.
func (v *Visit) dataKeysOf(person identity.Person) (map[string]*secret.Key, error) {
	keys := map[string]*secret.Key{}
	return keys, v.console.Reader.Read(v.Call, fsm.Linearizable, func(view *store.View) (err error) {
		for _, u := range person.Users(view) {
			if keys[u.Tenant], err = v.console.Personal.Find(view, u.ID); err != nil {
				break
			}
		}
		return err
	})
}

// backChannelLogout handles a logout request from the identity provider's server. It responds with 200 once the sessions have
// ended on all nodes, and otherwise with 400, as section 2.8 of OpenID Connect Back-Channel Logout requires.
func backChannelLogout(v *Visit) (api.Responder, error) {
	err := v.depart(v.Request.PostFormValue("logout_token"))
	return ResponderFunc(func(w http.ResponseWriter) error {
		if err == nil {
			w.WriteHeader(http.StatusOK)
			return nil
		}
		reason := v.logSSO("a back-channel logout was refused", err)
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusBadRequest)
		return json.NewEncoder(w).Encode(map[string]string{"error": "invalid_request", "error_description": reason})
	}), nil
}

func (v *Visit) depart(token string) error {
	order, err := v.console.SSO.Logout(v.Request.Context(), token)
	if err != nil {
		return err
	}
	hide, err := v.ssoNames()
	if err != nil {
		return err
	}
	in := sso.Departure{Token: hide("logout", order.Token), Person: hide("sub", order.Subject), Visit: hide("sid", order.Session)}
	_, err = sso.SignOut.Submit(v.Call.Aside(), v.console.Proposer, in)
	return err
}

// logSSO logs a failed sign-in or logout without identifying the person, and returns the reason for the failure.
func (v *Visit) logSSO(message string, err error, facts ...any) string {
	reason := refusalOf(err).Problem.Code
	if f, ok := errors.AsType[*oidc.Failure](err); ok {
		reason, facts = f.Reason, append(facts, "detail", f.Detail)
	}
	caused, hasCause := errors.AsType[causedRefusal](err)
	if hasCause {
		facts = append(facts, "detail", caused.title+". "+caused.cause)
	}
	v.console.Logger.Warn(message, append(facts, "reason", reason, "trace", v.Call.Trace())...)
	return reason
}
