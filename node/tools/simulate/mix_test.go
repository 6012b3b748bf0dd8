package simulate

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
)

// mix is the character of one year: which APIs it has, how often each operation comes, and which words it gets.
type mix struct {
	random  *rand.Rand
	inUS    story  // the steps that put APIs there
	release string // with whose data it begins, or empty
	apis    []string
	weights []int               // by the position in operations
	words   map[string][]string // by operation and argument
}

// newMix leaves out half of the APIs, a quarter of the features and a third of the words, so that the others meet more often.
// In the US, a year has only APIs that can be there, and always has restores.
func newMix(seed uint64, inUS bool) *mix {
	m := &mix{random: rand.New(rand.NewPCG(seed, 0)), words: map[string][]string{}}
	m.release = []string{"0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "", "", "", "", "", ""}[m.random.IntN(12)]
	for len(m.apis) == 0 {
		m.apis = those(allAPIs, func(api string) bool {
			mayOpen := !slices.Contains(releases[m.release].inherited, api) && (!inUS || slices.Contains(usAPIs, api))
			return m.random.IntN(2) == 0 && mayOpen
		})
	}
	m.drawHabits(seed, inUS)
	return m
}

// drawHabits decides where the banks are, how often each operation comes, and which words it gets.
func (m *mix) drawHabits(seed uint64, inUS bool) {
	m.inUS = usSteps(seed, m.apis, inUS)
	factors := map[feature]int{}
	for _, o := range operations {
		if o.isDrawnApart {
			m.weights = append(m.weights, 0)
			continue
		}
		if _, drawn := factors[o.feature]; !drawn {
			factors[o.feature] = m.random.IntN(4)
		}
		factor := factors[o.feature]
		if o.isEssential || inUS && o.feature == restores {
			factor = max(1, factor)
		}
		for i, a := range o.takes {
			m.words[fmt.Sprint(o.name, i)] = those(a.words, func(word string) bool { return word == a.words[0] || m.random.IntN(3) > 0 })
		}
		open := m.openAmong(o.apis)
		if len(o.apis) > 1 {
			m.words[fmt.Sprint(o.name, 0)] = open
		}
		if len(o.apis) > 0 && len(open) == 0 {
			factor = 0
		}
		m.weights = append(m.weights, o.weight*factor)
	}
}

func (m *mix) openAmong(apis []string) []string {
	return those(apis, func(api string) bool { return slices.Contains(m.apis, api) })
}

func (m *mix) stepOf(o operation) step {
	s := step{name: o.name, arguments: []string{}}
	for i, a := range o.takes {
		words := m.words[fmt.Sprint(o.name, i)]
		if len(words) == 0 {
			s.arguments = append(s.arguments, strconv.FormatInt(a.draw(m.random), 10))
			continue
		}
		s.arguments = append(s.arguments, words[m.random.IntN(len(words))])
	}
	return s
}

func (m *mix) next() step {
	total := 0
	for _, weight := range m.weights {
		total += weight
	}
	left := m.random.IntN(total)
	at := slices.IndexFunc(m.weights, func(weight int) bool {
		left -= weight
		return left < 0
	})
	return m.stepOf(operations[at])
}

// beginning returns the steps that come once: the APIs open, and each bank and the site get half of their traits.
func (m *mix) beginning() (s story) {
	if m.release != "" {
		s = append(s, step{name: beginWithName, arguments: []string{m.release}})
	}
	s = append(s, m.inUS...)
	for _, api := range m.apis {
		s = append(s, step{name: openName, arguments: []string{api}})
	}
	isTrait := func(o operation) bool {
		return o.weight == 0 && !o.isDrawnApart && !slices.Contains([]string{beginWithName, openName, nightName}, o.name)
	}
	for _, o := range those(operations, isTrait) {
		if len(o.apis) == 0 && m.random.IntN(2) == 0 {
			s = append(s, m.stepOf(o))
		}
		for _, api := range those(m.openAmong(o.apis), func(string) bool { return m.random.IntN(2) == 0 }) {
			trait := m.stepOf(o)
			if len(o.apis) > 1 {
				trait.arguments[0] = api
			}
			s = append(s, trait)
		}
	}
	return s
}

// unfinalizedSteps is how many steps follow the beginning before an upgrade may be finalized.
const unfinalizedSteps = 60

// storyOf returns the story of a seed for so many days. It does not depend on anything that a node does.
func storyOf(seed uint64, days int64) story { return newMix(seed, false).story(days) }

func (m *mix) story(days int64) story {
	s := m.beginning()
	unfinalized := len(s)
	if releases[m.release].mayWait {
		unfinalized += unfinalizedSteps
	}
	night, _ := operationOf(nightName)
	for days > 0 {
		for range 2 + m.random.IntN(16) {
			next := m.next()
			if o, _ := operationOf(next.name); o.isEssential || len(s) >= unfinalized {
				s = append(s, next)
			}
		}
		s = append(s, m.stepOf(night))
		days -= s[len(s)-1].number(0)
	}
	return append(s, windUpSteps(m.random, m.apis)...)
}
