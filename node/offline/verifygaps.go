package offline

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/node/display"
	"coffer/store"
)

const withoutArchive = "archived history and what follows from it, because no --archive-dir was given"

// coverage gathers what a good verdict on a state leaves open. A table that it does not name cannot differ
// from what the chain says of it.
type coverage struct {
	*verifier
	books *rules.Books
	seal  rules.Seal // the latest one that counts; zero for none
	gaps  []rules.Gap
}

// notCovered is for a state in which no check has found anything.
func (v *verifier) notCovered() []rules.Gap {
	leftOut := slices.DeleteFunc(slices.Clone(checksOfMeaning), v.wanted)
	if len(leftOut) > 0 {
		return []rules.Gap{rules.Gapf("whether the state follows from its hash chain, because these checks were left out: %s", strings.Join(leftOut, ", "))}
	}
	c := &coverage{verifier: v, books: v.pass.replay.Books}
	for _, s := range c.books.Seals {
		isSigned := v.given.Policy == nil || s.Index < v.signed // Anybody can append a seal to the signed entries.
		if isSigned && s.AuditHash != "" {
			c.seal = s
		}
	}
	c.addChain()
	c.addAuditLog()
	c.addTables()
	return c.gaps
}

// add names tables under a reason, together with those that have the same one.
func (c *coverage) add(what string, tables ...store.Shape) {
	at := slices.IndexFunc(c.gaps, func(g rules.Gap) bool { return g.What == what })
	if at < 0 {
		at = len(c.gaps)
		c.gaps = append(c.gaps, rules.Gap{What: what})
	}
	for _, table := range tables {
		c.gaps[at].Tables = append(c.gaps[at].Tables, store.NameOf(table))
	}
	slices.Sort(c.gaps[at].Tables)
}

func (c *coverage) addChain() {
	switch unsigned := c.report.Entries - c.signed; {
	case c.given.Policy == nil:
		c.add("who has written this history, which only a verification with --policy checks")
	case unsigned > 0:
		c.add(fmt.Sprintf("the entries after the signed checkpoint (%d), and every balance change or erasure that those entries made", unsigned), ledgerchain.Journal())
	}
	c.add("a rollback to older data, because an older copy would pass this verification too")
	if c.salts == nil {
		c.add("the entries' keyed hashes, because no HMAC key was given (COFFER_HMAC_KEY or --salt-file)")
	}
	c.gaps = append(c.gaps, c.books.Gaps()...)
	if len(c.books.Erased) > 0 {
		c.add("which account owners the erased entries belonged to", ledger.OwnersTable())
	}
	if !ledger.Indexed(c.view) {
		c.add("the index tables for account statements, which the node has not finished building "+
			"(this is no failure; to check them, verify again after the node has run for a while)", ledger.LineTables()...)
	}
	if ledger.LacksBackdated(c.view) {
		c.add("the index of back-dated transactions, which is being built", ledger.BackdatedTable())
	}
}

func (c *coverage) addAuditLog() {
	if records, _ := fsm.AuditLength(c.view); c.seal.AuditHash == "" {
		c.add("the audit log, because its hash is not in any signed seal (an entry that coffer audit seal writes)", fsm.AuditTables()...)
	} else {
		// Also without later records, since the last ones can be cut off.
		c.add(fmt.Sprintf("the audit log after record %d of %d, because later records are not hashed into a seal (an entry that coffer audit seal writes)",
			c.seal.AuditRecords, records), fsm.AuditTables()...)
	}
}

func (c *coverage) addTables() {
	unbound := c.view.Shapes()
	for _, module := range fsm.WithSystem(modules.All()) {
		declared := module.Tables
		if c.lacksArchive {
			c.add(withoutArchive, declared.Derived...)
		}
		for _, table := range slices.Concat(declared.Bound, declared.Unbound) {
			isBound := slices.Contains(declared.Bound, table)
			switch part := declared.Underived[table]; {
			case isBound && store.IsJournal(table): // It has a hash chain of its own.
			case isBound && c.isSealed(table):
				c.addSealed(table)
			case isBound && (part == "" || c.lacksArchive):
				c.add(c.whyUnsealed(), table)
			case part != "" && !c.lacksArchive:
				c.add(part, table)
			default:
				continue
			}
			unbound = slices.DeleteFunc(unbound, func(s store.Shape) bool { return s == table })
		}
		unbound = slices.DeleteFunc(unbound, func(s store.Shape) bool { return slices.Contains(declared.Derived, s) })
	}
	c.add("tables that no signature protects, so changes to them cannot be detected", unbound...)
}

// isSealed reports whether a bound table has the rows that it had at the seal.
func (c *coverage) isSealed(table store.Shape) bool {
	if c.seal.AuditHash == "" {
		return false
	}
	sealed := rules.TableHash(ledgerchain.RowAt(c.view, c.seal.Index).Payload(), store.NameOf(table))
	return sealed == ledgerchain.Hash(c.view.HashRows(table)).String()
}

// addSealed takes a table that is as at the seal. If entries follow that, a forger may have taken its later changes back.
func (c *coverage) addSealed(table store.Shape) {
	if c.report.Entries > c.seal.Size+1 {
		c.add(fmt.Sprintf("whether somebody has undone later changes to these tables, which still match the hashes that coffer audit seal recorded at entry %d",
			c.seal.Index), table)
	}
}

func (c *coverage) whyUnsealed() string {
	if c.seal.AuditHash == "" {
		return "tables whose hashes coffer audit seal has not recorded yet (possible from data version 5 on)"
	}
	return fmt.Sprintf("tables that no longer match the hashes that coffer audit seal recorded at entry %d, because of either normal later activity or tampering", c.seal.Index)
}

// GapLines words what a verification has not covered. Unless verbose is set, it sums up in one line the gaps that only concern
// tables, and keeps a line for each gap that concerns the history itself.
func GapLines(gaps []rules.Gap, verbose bool) (lines []string) {
	if verbose {
		return describeGaps(gaps)
	}
	tables := map[string]bool{}
	for _, gap := range gaps {
		isOfHistory := len(gap.Tables) == 0 || slices.Contains(gap.Tables, store.NameOf(ledgerchain.Journal())) || gap.What == withoutArchive
		if isOfHistory {
			lines = append(lines, "not covered: "+gap.What)
			continue
		}
		for _, table := range gap.Tables {
			tables[table] = true
		}
	}
	if len(tables) > 0 {
		lines = append(lines, "not covered: "+english.Plural(len(tables), "table", "")+" that the hash chain does not prove in full; --verbose lists them, with the reasons")
	}
	return lines
}

// describeGaps words each gap for a report, with its tables below it. A name such as outbox.* stands for all tables that begin so.
func describeGaps(gaps []rules.Gap) (lines []string) {
	families := map[string][]string{}
	for _, module := range fsm.WithSystem(modules.All()) {
		for _, table := range module.Tables.All() {
			family, _, _ := strings.Cut(store.NameOf(table), ".")
			families[family] = append(families[family], store.NameOf(table))
		}
	}
	for _, gap := range gaps {
		var names []string
		for _, name := range gap.Tables {
			family, _, _ := strings.Cut(name, ".")
			isWhole := !slices.ContainsFunc(families[family], func(other string) bool { return !slices.Contains(gap.Tables, other) })
			if isWhole && len(families[family]) > 1 {
				name = family + ".*"
			}
			names = append(names, name)
		}
		if len(names) == 0 {
			lines = append(lines, "not covered: "+gap.What)
			continue
		}
		lines = append(lines, "not covered: "+gap.What+":")
		for line := range strings.Lines(display.Wrap(strings.Join(slices.Compact(names), " "), 120, 4, 4)) {
			lines = append(lines, strings.TrimSuffix(line, "\n"))
		}
	}
	return lines
}
