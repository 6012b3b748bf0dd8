package screener

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/service/screening/list"
	"coffer/store"
)

// ErrOlder refuses the files of a list that are older than those which it has. Its detail "reason" says how that shows.
var ErrOlder = fsm.Reject(fsm.Conflict, "list_older")

// importRules is what the state says of how to compare new files with a list.
type importRules struct {
	refusesOlder bool
	// repeats is the number of an earlier version of an authority's list that had the same files, or zero.
	repeats uint64
}

func importRulesOf(r store.Reader, l *list.List, before *screening.Version) importRules {
	rules := importRules{refusesOlder: !legacyImportsOlderFiles(r)}
	hash := l.SHA256()
	for number := uint64(1); number < before.Number && l.Format != list.Own; number++ {
		if earlier, _ := screening.VersionOf(r, before.List, number); earlier.SHA256 == hash {
			rules.repeats = number
		}
	}
	return rules
}

// checkAge refuses files that are older than the list's, unless the operator insists. OFAC's files state no date. They count as
// older if the list has had them before, or if they lack its newest entry, since OFAC numbers its entries upwards.
func (rules importRules) checkAge(old, fresh *list.List, insists bool) (isOlder bool, err error) {
	var reason string
	switch {
	case !rules.refusesOlder:
		return false, nil
	case !fresh.Published.IsZero() && fresh.Published.Before(old.Published):
		reason = fmt.Sprintf("the files were published on %s, and the current list on %s", fresh.Published.Format(time.DateTime), old.Published.Format(time.DateTime))
	case fresh.Published.IsZero() && rules.repeats != 0:
		reason = fmt.Sprintf("the files are the same as those of the earlier version %d", rules.repeats)
	case fresh.Format == old.Format && newestOfOFAC(fresh) < newestOfOFAC(old):
		reason = fmt.Sprintf("the highest entry number in the files is %d, and in the current list %d; "+
			"OFAC may also have delisted that entry", newestOfOFAC(fresh), newestOfOFAC(old))
	default:
		return false, nil
	}
	if !insists {
		return false, ErrOlder.With(fsm.Text("reason", reason))
	}
	return true, nil
}

// newestOfOFAC is the highest number of an entry. It is zero for a list of anybody else.
func newestOfOFAC(l *list.List) (highest int) {
	if l.Format != list.SDN && l.Format != list.NonSDN {
		return 0
	}
	for i := range l.Entries {
		number, _ := strconv.Atoi(l.Entries[i].ID) // An id that is no number counts as zero.
		highest = max(highest, number)
	}
	return highest
}

// compare counts what a version changes. Aliases that go with their entry count as lost too.
func compare(old, fresh []list.Entry, v *screening.Version) {
	byID := make(map[string]*list.Entry, len(old))
	for i := range old {
		byID[old[i].ID] = &old[i]
	}
	for i := range fresh {
		e := &fresh[i]
		v.Addresses += addressesOf(e)
		was, known := byID[e.ID]
		delete(byID, e.ID)
		switch {
		case !known:
			v.Added++
		case was.Digest() != e.Digest():
			v.Changed++
			v.LostAliases += lostAliases(was, e.Names)
			v.LostAddresses += max(addressesOf(was)-addressesOf(e), 0)
			if isWeaker(e, was) {
				v.Weakened++
			} else if isNarrower(e, was) {
				v.Narrowed++
			}
		default:
			continue
		}
		v.Fresh = append(v.Fresh, e.ID)
	}
	for _, was := range byID {
		v.Removed++
		v.LostAliases += lostAliases(was, nil)
	}
	v.AllFresh = v.AllFresh || len(v.Fresh) > screening.MaxFresh
	if v.AllFresh {
		v.Fresh = nil
	}
}

// isWeaker reports whether an entry has lost its main name or an identifier.
func isWeaker(e, was *list.Entry) bool {
	lacksName := len(was.Names) > 0 && !slices.Contains(e.Names, was.Names[0])
	return lacksName || slices.ContainsFunc(was.Identifiers, func(id list.Identifier) bool { return !slices.Contains(e.Identifiers, id) })
}

// isNarrower reports whether a name that has hit an entry may now pass for its birth or its type.
func isNarrower(e, was *list.Entry) bool {
	isLost := func(birth list.Birth) bool { return !slices.Contains(e.Births, birth) }
	narrowsBirth := len(e.Births) > 0 && (len(was.Births) == 0 || slices.ContainsFunc(was.Births, isLost))
	return narrowsBirth || e.Type != was.Type && e.Type != list.Any
}

func addressesOf(e *list.Entry) (count int64) {
	for _, id := range e.Identifiers {
		if id.Kind == list.Address {
			count++
		}
	}
	return count
}

func lostAliases(was *list.Entry, kept []list.Name) (lost int64) {
	for i, name := range was.Names {
		if i > 0 && !slices.Contains(kept, name) {
			lost++
		}
	}
	return lost
}
