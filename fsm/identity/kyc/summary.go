package kyc

import "coffer/store"

// Summary is what a user may know of a periodic case. Results of commands can carry it.
type Summary struct {
	Status Status     `cbor:"1,keyasint"`
	Note   string     `cbor:"2,keyasint,omitempty"` // of the decision, encrypted
	Until  store.Time `cbor:"3,keyasint,omitempty"` // the end of the term, if verified or lapsed
}

// SummaryOf says how a tenant's user stands. A term ends whether the leader has noticed or not.
func SummaryOf(r store.Reader, tenant string, user store.ID, now store.Time) Summary {
	k := Of(r, tenant, user)
	s := Summary{Status: k.Status.at(k.Until, now), Until: k.Until}
	if k.periodic() && s.Status != Lapsed {
		s.Note = k.Steps[len(k.Steps)-1].Note
	}
	return s
}

// Approved tells that a tenant's user is verified, and the term is not over. It reads one small row.
func Approved(r store.Reader, tenant string, user store.ID, now store.Time) bool {
	s, ok := standings.Get(r, user)
	return ok && s.Tenant == tenant && s.Status.at(s.Until, now) == Verified
}

// Word names the state of a periodic case in events and answers: a verified one is "approved".
func (s Status) Word() string {
	if s == Verified {
		return "approved"
	}
	return string(s)
}

// at is the state at a time, given the end of a term or zero.
func (s Status) at(until, now store.Time) Status {
	if s == Verified && until != 0 && until <= now {
		return Lapsed
	}
	return s
}
