package users

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/http/api"
	"coffer/store"
)

func TestASearchIsBoundedAndMissesNobody(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	for _, name := range []string{"Ann", "anton", "bob", "eve", "joanna", "andy", "zoe"} {
		b.Join(name)
	}
	pages := func(start, address string) (all []string) {
		in := searchRequest{Start: start}
		for more := true; more; more = !in.Cursor.IsZero() {
			b.Read(func(v *store.View) {
				s := search{searchRequest: in, address: address, text: func(text string) string { return text }}
				page, next := s.page(v, 2)
				for _, m := range page {
					all = append(all, m.User.Name)
				}
				all, in.Cursor = append(all, "|"), api.Cursor(next)
			})
		}
		return all
	}
	b.Equal(pages("AN", ""), []string{"andy", "|", "|", "anton", "|", "Ann", "|"})
	b.Equal(pages("anton", "anton"), []string{"anton", "|"})
}
