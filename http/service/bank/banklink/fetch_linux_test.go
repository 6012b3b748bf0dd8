package banklink

import "testing"

func TestAFileCountsWhateverBytesItsNameHas(t *testing.T) {
	s := newSite(t, Values{Trust: "channel"})
	s.offer("M\xe4rz\x1b[2J.xml", s.credit("A"))
	s.must(s.run())
	s.shows("imported")
	s.Equal(s.status().Files[0].Name, "M\ufffdrz [2J.xml")
	s.Equal([]int{s.credits(), len(s.names(s.out))}, []int{1, 0})
}
