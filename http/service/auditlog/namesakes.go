package auditlog

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/service/names"
	"coffer/store"
)

// shortID is how many bytes of an id stand behind a name that could be taken for another person's.
const shortID = 12

// shorten is the same for all users that one person has by single sign-on.
func shorten(id string) string { return id[:min(len(id), shortID)] }

// folded is a text without case, accents and punctuation, as the search reads it.
func folded(text string) string { return strings.Join(names.Words(text), " ") }

// alike reports whether one name has all the words of the other, so that adding a word or a false id hides nothing.
func alike(one, other string) bool {
	return one == other || names.Fits(one, names.Words(other)) || names.Fits(other, names.Words(one))
}

func (p Part) namesPerson() bool { return p.ID != "" && (p.Kind == ActorPart || p.Kind == userPart) }

// tellApart puts the beginning of their id behind each user who could be taken for another person
// of the line, or for one who acts elsewhere in the log. Names are today's, and users choose them.
func (r *Reader) tellApart(l *Line) {
	var parts []Part
	for _, p := range l.Parts {
		parts = append(parts, p)
		if r.isMistakable(l, p) {
			parts = append(parts, Part{Text: " (" + shorten(p.ID) + ")"})
		}
	}
	l.Parts = parts
}

func (r *Reader) isMistakable(l *Line, p Part) bool {
	isUser := p.Kind == userPart || p.ID == l.Who.ID && l.Who.User || p.ID == l.Second.ID && l.Second.User
	if !p.namesPerson() || !isUser || p.Text == p.ID {
		return false
	}
	isNamesake := func(other Part) bool { return other.namesPerson() && other.ID != p.ID && alike(p.Text, other.Text) }
	if slices.ContainsFunc(l.Parts, isNamesake) {
		return true
	}
	if p.Kind != userPart {
		return false
	}
	staff := r.staffCalled(p.Text)
	if len(staff) == 0 {
		return r.lacksStaff // Somebody of this name may be among those who were not read.
	}
	return !slices.Contains(staff, shorten(p.ID))
}

// staffCalled lists the short ids of the users of a name who have acted or decided. It knows the first maxPeople of the index.
func (r *Reader) staffCalled(name string) []string {
	if r.staffByName == nil {
		r.staffByName = r.readStaff()
	}
	return r.staffByName[folded(name)]
}

func (r *Reader) readStaff() map[string][]string {
	byName := map[string][]string{}
	if _, hasIndex := fsm.StaffAuditStart(r.View); !hasIndex {
		return byName
	}
	seen := 0
	for id := range fsm.AuditPeople(r.View) {
		if seen == maxPeople {
			r.lacksStaff = true
			break
		}
		seen++
		if u, isUser := r.findUser(store.ID(usable(id))); isUser {
			name := folded(r.name(u))
			byName[name] = append(byName[name], shorten(id))
		}
	}
	return byName
}
