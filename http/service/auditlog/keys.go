package auditlog

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// writeLedgerKey names the new key of the ledger at a path.
func writeLedgerKey(s *sentence, path string) {
	var keys []identity.Key
	if l, found := book.Find(s.View, string(s.id(path))); found {
		keys = book.Keys(s.View, l)
	}
	s.newKey(keys)
}

// writePartnerKey names the new key of the partner at a path.
func writePartnerKey(s *sentence, path string) {
	var keys []identity.Key
	for _, k := range identity.Keys(s.View, string(s.id(path)), "") {
		keys = append(keys, k)
	}
	s.newKey(keys)
}

// writeGrantee names the person or the new key that has got a role at a customer of MyPayVerse. A grant that waits or was
// refused has none.
func writeGrantee(s *sentence, _ string) {
	if s.Subject == "" {
		return
	}
	s.plain(" to ")
	if _, isUser := s.findUser(s.Subject); isUser {
		s.user(s.Subject)
		return
	}
	s.plain("the key ")
	s.object("key", string(s.Subject), string(s.Subject))
}

// newKey names the one of these keys that the act has made. A record has no id of it, but its hash and
// its time. There is none for a refused act, or once the key has been revoked and forgotten.
func (s *sentence) newKey(keys []identity.Key) {
	s.keysRead += len(keys)
	hash := s.in.text("Key.Hash")
	for _, k := range keys {
		if s.Refused == "" && k.CreatedAt == s.Time && k.Hash == hash {
			s.plain("the key ")
			s.object("key", string(k.ID), string(k.ID))
			return
		}
	}
	s.plain("a key")
}

func writeScopes(s *sentence, path string) {
	scopes, _ := s.in.value(path).([]string)
	switch len(scopes) {
	case 0:
	case 1:
		s.plain(" with the scope " + scopes[0])
	default:
		s.plain(" with the scopes " + strings.Join(scopes, ", "))
	}
}

// credentialName adds a credential's name to its id, so that a reader can find the record of who created it.
func (r *Reader) credentialName(id string) string {
	k, _ := identity.FindKey(r.View, store.ID(usable(id)))
	if k.Name == "" || identity.Within(r.View, k.Tenant, identity.MyPayVerse) { // There the name is encrypted.
		return "Credential " + id
	}
	return "Credential “" + k.Name + "” (" + id + ")"
}
