package simulate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// meetings counts the objects on which two features have met. An object is a payout, a credit, a payment, a hold or a card.
type meetings struct {
	counts  map[[2]feature]int
	events  map[string]int       // how often something has happened that concerns no single object
	objects map[string][]feature // of the present story
	open    map[string]bool      // those that are still under way
}

func newMeetings() *meetings {
	return &meetings{counts: map[[2]feature]int{}, events: map[string]int{}}
}

func (m *meetings) beginStory() {
	m.objects = map[string][]feature{}
	m.open = map[string]bool{}
}

// note says that features have acted on an object.
func (m *meetings) note(object string, acted ...feature) {
	for _, f := range acted {
		if slices.Contains(m.objects[object], f) {
			continue
		}
		for _, earlier := range m.objects[object] {
			m.counts[[2]feature{min(f, earlier), max(f, earlier)}]++
		}
		m.objects[object] = append(m.objects[object], f)
	}
}

// count says that something has happened once more.
func (m *meetings) count(event string) { m.events[event]++ }

// begin is note for an object that is under way from now on, so that whatever happens to the site meets it.
func (m *meetings) begin(object string, acted ...feature) {
	m.open[object] = true
	m.note(object, acted...)
}

func (m *meetings) end(object string) { delete(m.open, object) }

// noteIfOpen is note for an object that may have ended.
func (m *meetings) noteIfOpen(object string, f feature) {
	if m.open[object] {
		m.note(object, f)
	}
}

// noteOnAllOpenOf is for a feature that acts on all of one API.
func (m *meetings) noteOnAllOpenOf(api, f feature) {
	for object := range m.open {
		if slices.Contains(m.objects[object], api) {
			m.note(object, f)
		}
	}
}

// noteOnAllOpen is for a feature that acts on the whole site, such as a crash.
func (m *meetings) noteOnAllOpen(f feature) {
	for object := range m.open {
		m.note(object, f)
	}
}

// String has one line for each feature, with those that it has met and how often.
func (m *meetings) String() string {
	partners := map[feature][]string{}
	for pair, count := range m.counts {
		partners[pair[0]] = append(partners[pair[0]], fmt.Sprint(pair[1], " ", count))
	}
	text := fmt.Sprintf("%d pairs of features or APIs have met on one object. Each pair stands once, with its number of objects:\n", len(m.counts))
	for _, f := range slices.Sorted(maps.Keys(partners)) {
		text += fmt.Sprintf("  %-15s%s\n", f, strings.Join(slices.Sorted(slices.Values(partners[f])), ", "))
	}
	if len(m.events) > 0 {
		text += "This has happened at firms with several banks:\n"
	}
	for _, event := range slices.Sorted(maps.Keys(m.events)) {
		text += fmt.Sprintf("  %6d %s\n", m.events[event], event)
	}
	return text
}
