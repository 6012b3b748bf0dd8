package router

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/julienschmidt/httprouter"
)

// Target is what a route leads to.
type Target[T any] interface {
	comparable
	// Pattern returns the method and the whole pattern of the route.
	Pattern() (method, pattern string)
	// On reports whether the target may be reached now.
	On() bool
	// Shares reports whether another target may have the same pattern.
	Shares(other T) bool
	// Rivals tells the target of all that share its pattern, itself among them.
	Rivals(all []T)
}

// Tree finds targets by method and path. The router under it cannot hold a
// literal beside a parameter, so a literal with such a sibling is widened to a
// parameter there, named by its position, and chosen by its text here.
type Tree[T Target[T]] struct {
	router  *httprouter.Router
	methods []string // sorted
}

// leaf holds the targets whose patterns are one path to the router.
type leaf[T Target[T]] struct{ candidates []candidate[T] } // literals before parameters

// candidate is a target and what its pattern says about the wildcards of the
// router: the text of a widened literal, or nothing for a parameter.
type candidate[T Target[T]] struct {
	target T
	expect []string
}

// Slot receives the leaf from the router's handle.
type Slot[T Target[T]] struct {
	http.ResponseWriter // never used, the router wants one
	leaf                *leaf[T]

	// FindsOff lets Find return targets that are switched off too.
	FindsOff bool
}

// placed is a pattern on its way into the router.
type placed[T Target[T]] struct {
	target   T
	full     string
	segments []segment
	path     string   // for the router
	expect   []string // per wildcard of path
}

// NewTree puts targets into the router. Equal patterns are an error, unless
// several surfaces share them.
func NewTree[T Target[T]](targets []T) (*Tree[T], error) {
	t := &Tree[T]{router: httprouter.New()}
	byMethod := map[string][]*placed[T]{}
	for _, target := range targets {
		method, full := target.Pattern()
		segments, err := ParsePattern(full)
		if err != nil {
			return nil, err
		}
		byMethod[method] = append(byMethod[method], &placed[T]{target: target, full: full, segments: segments})
	}
	for method, group := range byMethod {
		if err := widen(group, 0); err != nil {
			return nil, fmt.Errorf("%s: %w", method, err)
		}
		if err := t.add(method, group); err != nil {
			return nil, err
		}
		t.methods = append(t.methods, method)
	}
	slices.Sort(t.methods)
	return t, nil
}

// widen appends segment number depth to the paths of a group whose paths are
// equal so far, and goes on with the groups that are still equal.
func widen[T Target[T]](group []*placed[T], depth int) error {
	longer := map[string][]*placed[T]{}
	wide := slices.ContainsFunc(group, func(p *placed[T]) bool {
		return len(p.segments) > depth && p.segments[depth].Kind == parameter
	})
	for _, p := range group {
		if len(p.segments) == depth {
			continue
		}
		switch s := p.segments[depth]; {
		case s.Kind == remainder:
			if others := len(group) - ended(group, depth); others > 1 {
				return fmt.Errorf("%s has siblings, which {%s...} cannot have", p.full, s.Text)
			}
			p.path += "/*rest"
			p.expect = append(p.expect, "")
		case wide:
			p.path += fmt.Sprintf("/:%d", depth)
			p.expect = append(p.expect, "")
			if s.Kind == Literal {
				p.expect[len(p.expect)-1] = s.Text
			}
		default:
			p.path += "/" + s.Text
		}
		longer[p.path] = append(longer[p.path], p)
	}
	for _, next := range longer {
		if err := widen(next, depth+1); err != nil {
			return err
		}
	}
	return nil
}

func ended[T Target[T]](group []*placed[T], depth int) (count int) {
	for _, p := range group {
		if len(p.segments) == depth {
			count++
		}
	}
	return count
}

// add registers the leaves of one method.
func (t *Tree[T]) add(method string, group []*placed[T]) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("%s: %v", method, reason)
		}
	}()
	leaves := map[string]*leaf[T]{}
	for _, p := range group {
		path := cmp.Or(p.path, "/")
		at := leaves[path]
		if at == nil {
			at = &leaf[T]{}
			leaves[path] = at
			t.router.Handle(method, path, func(w http.ResponseWriter, _ *http.Request, _ httprouter.Params) {
				w.(*Slot[T]).leaf = at
			})
		}
		at.candidates = append(at.candidates, candidate[T]{p.target, p.expect})
	}
	for _, at := range leaves {
		slices.SortStableFunc(at.candidates, moreLiteral)
		for i := 1; i < len(at.candidates); i++ {
			one, two := at.candidates[i-1], at.candidates[i]
			if slices.Equal(one.expect, two.expect) && !one.target.Shares(two.target) {
				_, first := one.target.Pattern()
				_, second := two.target.Pattern()
				return fmt.Errorf("%s %s and %s are the same pattern", method, first, second)
			}
		}
		joinRivals(at.candidates)
	}
	return nil
}

// moreLiteral orders candidates: at the first difference a literal comes before
// a parameter.
func moreLiteral[T Target[T]](a, b candidate[T]) int {
	for i := range a.expect {
		if one, two := a.expect[i], b.expect[i]; one != two {
			if one == "" || two == "" {
				return -cmp.Compare(len(one), len(two))
			}
			return strings.Compare(one, two)
		}
	}
	return 0
}

// Find returns the target of a path and the values of its parameters, still
// percent-encoded if the path is.
func (t *Tree[T]) Find(s *Slot[T], method, path string) (none T, values []string) {
	handle, wildcards, _ := t.router.Lookup(method, path)
	if handle == nil {
		return none, nil
	}
	handle(s, nil, nil)
	for i := range s.leaf.candidates {
		found := &s.leaf.candidates[i]
		if (s.FindsOff || found.target.On()) && found.fits(wildcards) {
			return found.target, found.values(wildcards)
		}
	}
	return none, nil
}

func (c *candidate[T]) fits(wildcards httprouter.Params) bool {
	for i, text := range c.expect {
		if text != "" && wildcards[i].Value != text {
			return false
		}
	}
	return true
}

func (c *candidate[T]) values(wildcards httprouter.Params) []string {
	if len(c.expect) == 0 {
		return nil
	}
	values := make([]string, 0, len(c.expect))
	for i, text := range c.expect {
		if text == "" {
			// The router keeps the slash before a remainder.
			values = append(values, strings.TrimPrefix(wildcards[i].Value, "/"))
		}
	}
	return values
}

// Allowed lists the methods that a path answers, OPTIONS included, and a target
// of one of them. It is empty for an unknown path.
func (t *Tree[T]) Allowed(s *Slot[T], path string) (methods []string, of T) {
	var none T
	for _, method := range t.methods {
		found, _ := t.Find(s, method, path)
		if found == none {
			continue
		}
		of = found
		methods = append(methods, method)
		if method == http.MethodGet {
			methods = append(methods, http.MethodHead)
		}
	}
	if of != none {
		methods = append(methods, http.MethodOptions)
		slices.Sort(methods)
	}
	return methods, of
}

// joinRivals tells sorted candidates of equal patterns of each other.
func joinRivals[T Target[T]](sorted []candidate[T]) {
	for from := 0; from < len(sorted); {
		to := from + 1
		for to < len(sorted) && slices.Equal(sorted[from].expect, sorted[to].expect) {
			to++
		}
		if to > from+1 {
			rivals := make([]T, 0, to-from)
			for _, c := range sorted[from:to] {
				rivals = append(rivals, c.target)
			}
			for _, t := range rivals {
				t.Rivals(rivals)
			}
		}
		from = to
	}
}
