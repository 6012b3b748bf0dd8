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
//	null:"refused"             null is always refused
type nullRule struct {
	always bool
	unless []string // members of the same object, which have such a tag too
}

// parseNullRule returns nil for an empty tag.
func parseNullRule(tag string) (rule *nullRule, err error) {
	others, hasOthers := strings.CutPrefix(tag, "strict,unless=")
	switch {
	case hasOthers:
		rule = &nullRule{unless: strings.Split(others, " ")}
	case tag == "strict", tag == "refused":
		rule = &nullRule{always: tag == "refused"}
	case tag != "":
		err = fmt.Errorf("tag null %q is not refused, strict or strict,unless=members", tag)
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

// Nulls is what a Pass or a Reading does about a null that only strict requests refuse.
type Nulls struct {
	Refuse bool // such a null is a fault
	Passed bool // the body has one that Refuse would have refused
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
		default:
			n.Passed = true
		}
	}
}
