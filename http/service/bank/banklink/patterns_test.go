package banklink

import (
	"testing"

	"coffer/fsm/payment/link"
)

func TestAFileThatFitsNoPatternIsNeitherReadNorRemoved(t *testing.T) {
	s := newSite(t, Values{Trust: "channel", FetchOnly: "camt*.xml, *.sta"})
	for _, name := range []string{"CAMT.054.XML", "day.sta", "payroll.xml"} {
		s.offer(name, s.credit(name))
	}
	s.must(s.run())
	s.shows("imported imported")
	s.Equal([][]string{s.names(s.out), s.names(s.kept(inboxDir))}, [][]string{{"payroll.xml"}, nil})
}

func TestAPatternThatCanFitNoNameIsRefused(t *testing.T) {
	for _, list := range []string{"camt[", "out/*.xml", "*.xml,", "*.{xml,sta}"} {
		if _, err := readPatterns(list); !link.ErrInvalid.Is(err) {
			t.Errorf("%q: got %v", list, err)
		}
	}
}
