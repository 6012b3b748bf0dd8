package screener

import (
	"context"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/screening/list"
	"coffer/store"
)

// subject is what the state knows of somebody or something that is screened.
type subject struct {
	ref   screening.Ref
	asked uint64
	names []Name
	// account is the other party's number in a payment. A false alarm is remembered for a name together with it.
	account string
	// only tells a payment without an account from all others, so that its name is not cleared for everybody.
	only    string
	wayBack *payment.BankAccount
}

// add leaves out what is empty or known.
func (s *subject) add(n Name) {
	n.Identifiers = slices.DeleteFunc(slices.Clone(n.Identifiers), func(id list.Identifier) bool { return list.Plain(id.Text) == "" })
	isKnown := func(known Name) bool {
		return known.Name == n.Name && known.Field != textField && len(n.Identifiers) == 0
	}
	if (n.Name != "" || len(n.Identifiers) > 0) && !slices.ContainsFunc(s.names, isKnown) {
		s.names = append(s.names, n)
	}
}

// side is the subject's half of a pair. That of a customer changes with any of their names.
func (s *subject) side(n *Name) string {
	switch {
	case !s.ref.Kind.IsPayment():
		return fmt.Sprintf("%q %q", s.ref.ID, s.names)
	case list.Plain(s.account) == "":
		return fmt.Sprintf("%q %q", s.only, *n)
	case n.paysFrom != "": // The payee's account alone would clear every namesake who pays the same landlord.
		return fmt.Sprintf("payer %q %q %q %q", n.paysFrom, list.Plain(s.account), n.Name, n.Birth)
	}
	return fmt.Sprintf("%q %q %q %q", list.Plain(s.account), n.Name, n.Birth, n.Identifiers)
}

// checker makes checks on one basis.
type checker struct {
	*lists
	basis  screening.Basis
	key    *secret.Key
	hashes *secret.Tokens
}

func (s *Screener) checker(ctx context.Context, level fsm.Level) (c checker, err error) {
	c.lists, c.basis, err = s.current(ctx, level)
	if err == nil {
		c.key, err = s.Personal.Of(ctx, "")
	}
	if err == nil {
		c.hashes, err = s.Personal.Hashes(ctx)
	}
	return c, err
}

// maxFindings is how many findings one check has, so that it fits into a command. Those that stop come first,
// and the last one stands for all further hits.
const maxFindings = 100

func (c *checker) check(s *subject, among func(list, id string) bool) screening.Check {
	var stopping, others []screening.Finding
	seen := map[string]bool{}
	for i := range s.names {
		n := &s.names[i]
		for _, h := range c.match(n, c.basis, among) {
			pair := c.hashes.Hash(fmt.Sprintf("pair %s %s %x", s.side(n), h.List, h.Entry.Digest()))[:32]
			if seen[pair] {
				continue
			}
			seen[pair] = true
			version := c.versions[h.List]
			found := Finding{Hit: hitOf(&h), Version: version.Number, Effect: version.Effect, Checked: *n, Listed: listedOf(h.Entry)}
			f := screening.Finding{Pair: pair, Stops: version.Effect == screening.Stop, Sealed: personal.SealValue(c.key, found)}
			f.Listed = c.listed.since(h.List, h.Entry.ID)
			if f.Stops {
				stopping = append(stopping, f)
			} else {
				others = append(others, f)
			}
		}
	}
	all := slices.Concat(stopping, others)
	if len(all) > maxFindings {
		all[maxFindings-1] = c.combine(all[maxFindings-1:])
	}
	made := screening.Check{Ref: s.ref, Asked: s.asked, Findings: all[:min(len(all), maxFindings)]}
	if len(all) > 0 && s.wayBack != nil {
		made.WayBack = personal.SealValue(c.key, s.wayBack)
	}
	return made
}

// Bounds of one command with checks.
const (
	subjectsAtOnce = 256
	bytesAtOnce    = 256 << 10
)

func sizeOf(c *screening.Check) (bytes int) {
	for _, f := range c.Findings {
		bytes += len(f.Sealed)
	}
	return bytes
}

// CheckDue matches the subjects that have waited longest, for screening.RecordChecks.
func (s *Screener) CheckDue(ctx context.Context) (screening.Checks, error) {
	c, err := s.checker(ctx, fsm.Stale)
	if err != nil {
		return screening.Checks{}, err
	}
	var due []subject
	err = s.read(ctx, func(r *reading) {
		rows, _ := store.Collect(screening.Due(r.view), subjectsAtOnce)
		for _, row := range rows {
			due = append(due, r.subject(row.Ref))
		}
	})
	made := screening.Checks{Basis: c.basis}
	for i, bytes := 0, 0; i < len(due) && bytes < bytesAtOnce; i++ {
		made.Checks = append(made.Checks, c.check(&due[i], nil))
		bytes += sizeOf(&made.Checks[i])
	}
	return made, err
}

// Credits checks the credits of one import of a statement.
type Credits struct {
	checker checker
	isDry   bool
}

// Credits returns nil while screening is off. Those of a dry run find nobody.
func (s *Screener) Credits(ctx context.Context, dryRun bool) (*Credits, error) {
	c, err := s.checker(ctx, fsm.Linearizable)
	if screening.ErrNoList.Is(err) {
		return nil, nil
	}
	return &Credits{c, dryRun}, err
}

// Basis is that of all its checks.
func (c *Credits) Basis() screening.Basis { return c.checker.basis }

// Check matches payer and text of a line. It also returns about how many bytes the check takes.
func (c *Credits) Check(tenant string, number uint64, d payment.Details) (check *screening.Check, bytes int) {
	if c.isDry {
		return new(screening.Check), 0
	}
	s := subject{ref: screening.Ref{Kind: screening.Credit}}
	s.addPayer(tenant, number, d)
	check = new(c.checker.check(&s, nil))
	return check, sizeOf(check)
}
