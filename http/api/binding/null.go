package binding

import (
	"fmt"
	"slices"
	"strings"
)

// nullRule is the tag `null` of a member. Null otherwise reads as an absent member, and JSON libraries write it for an unset
// variable. That must not take all of a hold, or lift a limit.
//
//	null:"strict"              an absent member means "all" or "no limit", so strict requests refuse null
//	null:"strict,unless=a b"   the same, but null passes if a or b has a value, which then sets the limit
//	null:"money"               an absent member means "all the money", so every new request with null is refused; it also takes unless
//	null:"refused"             null is always refused
type nullRule struct {
	always  bool
	isMoney bool
	unless  []string // members of the same object, which have such a tag too
}

// parseNullRule returns nil for an empty tag.
func parseNullRule(tag string) (rule *nullRule, err error) {
	kind, others, hasOthers := strings.Cut(tag, ",unless=")
	switch {
	case kind == "strict", kind == "money":
		rule = &nullRule{isMoney: kind == "money"}
		if hasOthers {
			rule.unless = strings.Split(others, " ")
		}
	case tag == "refused":
		rule = &nullRule{always: true}
	case tag != "":
		err = fmt.Errorf("tag null %q is not refused, strict, money, or one of the last two with ,unless=members", tag)
	}
	return rule, err
}

// checkNullRules refuses a tag that would have no effect, or that names a member whose null would count as a value.
func (p *Plan) checkNullRules() error {
	for i := range p.Steps {
		s := &p.Steps[i]
		if s.onNull == nil {
			continue
		}
		if s.Source != FromBody {
			return fmt.Errorf("%s: %s has the tag null, but is no member of the body", p.Of, s.Name)
		}
		for _, name := range s.onNull.unless {
			other, known := p.byName[name]
			if !known || p.Steps[other].onNull == nil {
				return fmt.Errorf("%s: the tag null of %s names %q, which is no member with that tag", p.Of, s.Name, name)
			}
		}
	}
	return nil
}

// Nulls is what a Pass or a Reading does about a null that is not always refused.
type Nulls struct {
	Refuse bool // such a null is a fault
	Passed bool // the body has one that Refuse would have refused

	// These two are the same for only the members that are tagged as money.
	RefuseMoney bool
	PassedMoney bool
}

// judge notes the faults of an object that has been read. Of its members with a nullRule, the steps nulls were null.
func (n *Nulls) judge(p *Plan, nulls []int, f *Found) {
	hasValue := func(name string) bool {
		other := p.byName[name]
		return f.has(other) && !slices.Contains(nulls, other)
	}
	for _, i := range nulls {
		switch rule := p.Steps[i].onNull; {
		case rule.always:
			f.Note(i, Wrong("must not be null"))
		case slices.ContainsFunc(rule.unless, hasValue):
		case n.Refuse:
			f.Note(i, Wrong("must not be null while COFFER_STRICT_REQUESTS is on"))
		case n.RefuseMoney && rule.isMoney:
			f.Note(i, Wrong("must not be null: give a value, or leave it out to take the whole amount"))
		default:
			n.Passed = true
			n.PassedMoney = n.PassedMoney || rule.isMoney
		}
	}
}
