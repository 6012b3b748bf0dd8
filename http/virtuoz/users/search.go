package users

import (
	"iter"
	"slices"
	"strings"

	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/auth"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// maxExamined bounds the accounts that one call decrypts. An index of prefixes would
// show in the state whose names begin alike.
const maxExamined = 5000

type searchRequest struct {
	wire.Page
	Start  string        `query:"q" mod:"trim" validate:"max=254" doc:"Start of the e-mail or the name, in any case"`
	Role   string        `query:"role" validate:"omitempty,oneof=customer support editor compliance operator auditor admin"`
	Status member.Status `query:"status" validate:"omitempty,oneof=active suspended closed erased"`
}

// search is a request at work in one view.
type search struct {
	searchRequest
	text     func(string) string // decrypts
	address  string              // keyed hash of Start, if that is a whole address
	examined int
}

func (a *area) list(c *api.Call, in searchRequest) (out wire.List[auth.User], err error) {
	s := search{searchRequest: in}
	if address, whole := binding.CanonicalMail(in.Start); whole {
		if s.address, err = a.Personal.Hash(c, personal.Mail, address); err != nil {
			return out, err
		}
	}
	err = c.Read(func(v *store.View) error {
		s.text = a.Personal.In(v).Text
		page, next := s.page(v, maxExamined)
		for _, m := range page {
			out.Items = append(out.Items, auth.ShowUser(m.At(v, store.TimeOf(c.Time())), s.text))
		}
		out.Next = wire.Text(next.String())
		return nil
	})
	c.Examined(s.examined)
	return out, err
}

// page looks at so many accounts at most. Where it gives up without a find, the owner of a
// whole address is the answer.
func (s *search) page(r store.Reader, most int) (page []member.Member, next store.Cursor) {
	for at, m := range s.candidates(r) {
		found := s.matches(m)
		if found && len(page) == s.Size() || s.examined == most {
			if owner, ok := member.ByEmail(r, s.address); ok && len(page) == 0 && s.Cursor.IsZero() && s.matches(owner) {
				return []member.Member{owner}, nil
			}
			return page, next
		}
		if found {
			page = append(page, m)
		}
		s.examined++
		next = slices.Clone(at)
	}
	return page, nil
}

// candidates visits the shortest list that holds all who match, newest first.
func (s *search) candidates(r store.Reader) iter.Seq2[store.Cursor, member.Member] {
	switch {
	case s.Status != "" && s.Status != member.Active:
		return member.WithStatus(r, s.Status, s.Cursor.Store())
	case s.Role != "":
		return member.WithRole(r, s.Role, s.Cursor.Store())
	}
	return member.All(r, s.Cursor.Store())
}

func (s *search) matches(m member.Member) bool {
	if s.Role != "" && m.Role != s.Role || s.Status != "" && m.Status != s.Status {
		return false
	}
	return s.Start == "" || s.address != "" && m.User.Email == s.address || s.begins(m.User.Address) || s.begins(m.User.Name)
}

func (s *search) begins(sealed string) bool {
	return strings.HasPrefix(strings.ToLower(s.text(sealed)), strings.ToLower(s.Start))
}
