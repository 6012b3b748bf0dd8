package simulate

import (
	"math/rand/v2"
	"slices"
	"strconv"
)

// notInBusyYears are the features whose steps would repeat or copy all of a year's lines, or would open a case for each line
// of a listed customer. The usual years have them.
var notInBusyYears = []feature{restores, crashes, offsiteCopy, keys, screening, corrections}

// busyStoryOf returns a year of the busy firm, which has only the ledger. Five days a week are busy, and each also has a few of the usual steps.
func busyStoryOf(seed uint64, days int64, inUS bool) story {
	m := &mix{random: rand.New(rand.NewPCG(seed, 0)), words: map[string][]string{}, apis: []string{ledgerName}}
	m.drawHabits(seed, inUS)
	isLeftOut := func(o operation) bool { return slices.Contains(notInBusyYears, o.feature) }
	for i, o := range operations {
		if isLeftOut(o) {
			m.weights[i] = 0
		}
	}
	s := those(m.beginning(), func(next step) bool {
		o, _ := operationOf(next.name)
		return !isLeftOut(o)
	})
	for day := int64(0); day < days; day++ {
		if day%7 == 5 {
			s = append(s, step{name: nightName, arguments: []string{"2"}})
			day++
			continue
		}
		for range m.random.IntN(4) {
			s = append(s, m.next())
		}
		s = append(s, step{name: busyDayName, arguments: []string{strconv.Itoa(m.random.IntN(1_000_000))}})
	}
	return append(s, windUpSteps(m.random, m.apis)...)
}
