package console

import (
	"iter"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"coffer/http/api"
	"coffer/http/api/personal"
)

// Search is one query in one of the consoles in which the reader is signed in. A finder adds only
// what the reader may open there, and scans only rows that the reader may know of.
type Search struct {
	*Visit
	Query
	Email string // keyed hash of Query.Address, if there is one
	Key   string // keyed hash of Query.Text, as state holds an Idempotency-Key

	words []string // of Query.Text, if it may be a name
	found *findings
}

// findings are those of all consoles.
type findings struct {
	hits    []Hit
	listed  bool       // a hit says what its page does not, so even a single one is shown
	resumed bool       // the scans go on that an earlier page has left unfinished
	places  url.Values // of the scans that this page leaves unfinished, by their names

	examined int // rows, by all scans of this page

	nameSteps    int  // that the index of names has taken for this search
	namesCurrent bool // it knows all names of the view
	lacksNames   bool // a search by name may have missed somebody

	lacksTenants bool // a platform has more partners than the search has read
}

// Hit is one thing that was found. Its Path is empty if it has no page.
type Hit struct{ Path, What, About, Where string }

// Add lists a hit, unless one has its page already.
func (s *Search) Add(hit Hit) {
	if !slices.ContainsFunc(s.found.hits, func(h Hit) bool { return h == hit || h.Path != "" && h.Path == hit.Path }) {
		s.found.hits = append(s.found.hits, hit)
	}
}

// TokenHash is what state holds of the token of a link. The text may be the whole link.
func (s *Search) TokenHash() string { return s.console.Tokens.Hash(path.Base(s.Text)) }

// AddRecord lists a transaction of a List.
func (s *Search) AddRecord(r Record) {
	what := r.Type + " of " + r.Values[0].String() + ", " + strings.ToLower(Words(r.Status))
	s.Add(Hit{r.Path, what, r.Description, s.console.office.Name})
}

// All scans of one page share mostSearched rows. A scan that comes after these are spent still examines leastScanned.
const (
	mostSearched = 2 * MaxExamined
	leastScanned = 250
)

// Scan looks for what has no index, because one would cost every payment. It examines a bounded
// number of rows, and the page offers to go on behind the last. Its name is a parameter of that page.
func Scan[T any](s *Search, name string, rows func(after string) iter.Seq2[string, T], examine func(T)) {
	after := s.Param(name)
	if s.found.resumed && after == "" {
		return
	}
	most := min(max(mostSearched-s.found.examined, leastScanned), MaxExamined)
	next := examineUpTo(most, rows(after), PageRows, func(row T) bool {
		s.found.examined++
		before := len(s.found.hits)
		examine(row)
		return len(s.found.hits) > before
	})
	if next != "" {
		s.found.places.Set(name, next)
	}
}

// Across joins the scans of several tenants into one. A place is a tenant, a dot and a place in it.
func Across[T any](tenants []string, rows func(tenant, after string) iter.Seq2[string, T]) func(string) iter.Seq2[string, T] {
	return func(after string) iter.Seq2[string, T] {
		return func(yield func(string, T) bool) {
			dot := strings.LastIndexByte(after, '.')
			first, within := after[:max(dot, 0)], after[dot+1:]
			for _, tenant := range tenants[max(slices.Index(tenants, first), 0):] {
				for place, row := range rows(tenant, within) {
					if !yield(tenant+"."+place, row) {
						return
					}
				}
				within = ""
			}
		}
	}
}

// Find looks in the list for the query's amount, on its day in the reader's time zone if it has one. An amount alone that
// may be the number or the reference of something else counts only if nothing else was found.
func (l List[T]) Find(s *Search) {
	mayBeOther := s.Number != 0 || s.Amount.Currency != "" && s.MayBeReference()
	if s.Date == 0 && (!s.IsAmountAlone() || mayBeOther && len(s.found.hits) > 0) {
		return
	}
	want := s.Selection()
	want.within(s.Date, s.Date, s.zone)
	Scan(s, s.console.named("amounts"), func(after string) iter.Seq2[string, T] { return l.Rows(&want, after) }, func(row T) {
		if l.Fits(&want, row) {
			s.AddRecord(l.Record(row))
		}
	})
}

const searchHelp = "Enter whole words of a customer’s name, a part of an account’s name, an e-mail address, an id or a reference, the last four digits of a card, " +
	"an amount such as “12.50” or “12.50 2026-12-01”, the number of an entry, or at least 8 digits of its hash."

func serveSearch(v *Visit) (answer api.Responder, err error) {
	s := Search{Query: readQuery(v.Param("q")), found: &findings{resumed: v.Param("more") != "", places: url.Values{}}}
	if s.Text == "" {
		return v.Answer(http.StatusOK, Content{Headline: "There is nothing to search for", Blocks: []Block{Table{Empty: searchHelp}}}), nil
	}
	s.words = nameIn(&s.Query)
	if s.Address != "" {
		if s.Email, err = v.console.Personal.Hash(v.Call, personal.Mail, s.Address); err != nil {
			return nil, err
		}
	}
	if s.Key, err = v.console.Personal.Hash(v.Call, personal.Facts, s.Text); err != nil {
		return nil, err
	}
	err = v.Read(func() error {
		for _, s.Visit = range v.offices() {
			s.run()
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	if s.settled() {
		return Redirect(s.found.hits[0].Path), nil
	}
	return v.Answer(http.StatusOK, s.content()), nil
}

// run searches in one console.
func (s *Search) run() {
	if s.console.main() && (!s.Reads(s.console.bookReaders()...) || s.byID()) {
		return
	}
	for _, part := range s.console.ServedParts() {
		if !s.Reads(part.Staff...) {
			continue
		}
		if part.Find != nil {
			part.Find(s)
		}
		if s.console.main() {
			s.onPlatform(part.Platform)
			s.Named(part.Platform, true, s.customerHit)
		}
		s.amongLines(part.Platform)
	}
	if s.console.main() {
		s.inLedgers()
	}
}

// settled tells that the only hit is the answer. It is none while cards or amounts remain to be
// read, but nobody has to read the whole chain to open an entry by its number.
func (s *Search) settled() bool {
	if s.found.lacksNames || s.found.lacksTenants {
		return false
	}
	unfinished := len(s.found.places)
	if s.found.places.Has(chainScan) {
		unfinished--
	}
	return len(s.found.hits) == 1 && s.found.hits[0].Path != "" && !s.found.listed && unfinished == 0 && (!s.found.resumed || s.LastFour == "" && s.Date == 0)
}

func (s *Search) content() Content {
	table := Table{Columns: []Column{Main("What"), State("Where")}, Empty: searchHelp}
	for _, h := range s.found.hits {
		what := Plain(h.What)
		if h.Path != "" {
			what = Link(h.Path, h.What)
		}
		table.Add(Text("%v %v", what, Quiet(h.About)), h.Where)
	}
	content := Content{Headline: Count(len(table.Rows), "hit", "hits") + " for “" + s.Text + "”", Lead: Plain(s.wrong)}
	if len(table.Rows) == 0 {
		content.Headline = "Nothing was found for “" + s.Text + "”"
	}
	if len(s.found.places) > 0 {
		table.Older = WithQuery(Path("search"), s.found.places, "q", s.Text, "more", "1")
		content.Lead += Text(" The search is incomplete: it reads up to %v records of each kind at a time. Choose “Older” to search further back.", Number(MaxExamined))
		if s.IsAmountAlone() {
			content.Lead += " To go straight to a day, write it behind the amount, as in “12.50 2026-12-01”."
		}
	}
	if s.found.lacksNames {
		content.Lead += namesIncomplete
	}
	if s.found.lacksTenants {
		content.Lead += Text(" The search covered only the oldest %v partners, apps or ledgers of each API. For a newer one, search by an id or open its own page.", Number(MaxSummed))
	}
	content.Blocks = []Block{table}
	return content
}
