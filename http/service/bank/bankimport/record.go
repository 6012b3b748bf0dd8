package bankimport

import (
	"encoding/hex"
	"slices"
	"sync"

	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/statement"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// A step is small, so that payments are applied between two. A dry run holds up nobody, and its
// steps do not see each other's effects, so they are as long as a command may be.
const (
	StepLines = 250
	stepBytes = 256 << 10
)

// statements records the statements of the file.
func (j *job) statements() error {
	j.result = Result{}
	j.tried = newACHTried()
	if j.Planned != nil {
		*j.Planned = nil
	}
	for _, text := range j.notes {
		j.result.note("%s", text)
	}
	if len(j.file.Statements) == 0 {
		return nil
	}
	hashes, err := j.Personal.Hashes(j.ctx)
	if err != nil {
		return err
	}
	r := recorder{job: j, entries: j.firstOrdinal, ownerKeys: map[store.ID]*secret.Key{}}
	r.key, err = j.Personal.Of(j.ctx, "")
	if err != nil {
		return err
	}
	if err := j.view(func(v *store.View) error { return r.plan(v, hasher{hashes}) }); err != nil {
		return err
	}
	err = r.record()
	for _, text := range r.caveats { // they come last, because a result has room for only so many notes
		j.result.note("%s", text)
	}
	return err
}

// recorder takes the statements of one file through the log.
type recorder struct {
	*job
	key       *secret.Key              // of the appliance: a payer is no user
	credits   *screener.Credits        // nil if this import screens nothing
	ownerKeys map[store.ID]*secret.Key // of those whose payouts the file returns
	hasher    hasher
	sources   []*source
	recorded  map[uint64]bool // the statements whose balances are stored
	fileHash  uint64          // of a new file that is CSV, or that takes entries back
	suspense  int             // credits that were booked for nobody
	caveats   []string        // of all sources
	done, all int
	entries   uint32 // that were added
	triesACH  bool   // this is a dry run for a tenant that sends NACHA files

	step  payment.Step
	items []*item  // of the step
	keys  []string // of its lines, if it follows a plan
	bytes int
}

// plan compares the file with one view of the state.
func (r *recorder) plan(v *store.View, h hasher) error {
	intake := payment.IntakeOf(v, r.Tenant)
	r.hasher = h
	r.step = payment.Step{Tenant: r.Tenant, After: intake.Steps}
	r.recorded = map[uint64]bool{}
	if r.Columns != intake.Columns && statement.NamesColumns(r.Columns) {
		r.step.Columns = r.Columns
	}
	chain := payment.Statements(v, r.Tenant)
	for _, s := range chain {
		r.recorded[s.Source] = true
	}
	oldestFirst(r.file.Statements)
	ours := map[uint64]bool{}
	ach := r.splitSums(v)
	r.triesACH = ach != nil && r.Origin.DryRun
	for i := range r.file.Statements {
		dropPostdatedBalances(&r.file.Statements[i], payment.DayOf(v.Applied().Time))
		s := newSource(v, r.Tenant, h, &r.file.Statements[i])
		ach.mark(s, h)
		if b, ok := s.balances(r.account); ok && !r.recorded[s.id] && !ours[s.id] {
			b.At = v.Applied().Time + store.Time(i+1)
			chain = append(chain, b)
		}
		r.sources = append(r.sources, s)
		r.all += len(s.items)
		ours[s.id] = true
	}
	if err := r.consultLedger(v, chain); err != nil {
		return err
	}
	p := planner{view: v, tenant: r.Tenant, last: intake.Lines, lines: map[uint64]*stored{}, loaded: map[search][]*stored{}, planned: map[payment.Clue][]*stored{}}
	p.people = r.Personal.In(v)
	p.withdrawals = map[payment.Clue][]*stored{}
	p.today = payment.DayOf(v.Applied().Time)
	p.formats = slices.Clone(intake.Formats)
	bySource := make(map[uint64]*payment.Statement, len(chain))
	for i := range chain {
		bySource[chain[i].Source] = &chain[i]
	}
	order := sync.OnceValue(func() *succession { return newSuccession(chain) })
	hash := h.of("file " + r.digest)
	seen := payment.HasFile(v, r.Tenant, hash)
	withdraws := slices.ContainsFunc(r.sources, (*source).takesBack)
	for i, s := range r.sources {
		s.chain = bySource
		s.succession = order
		needsFileHash := s.Format == statement.CSV || withdraws
		if needsFileHash && !seen {
			r.fileHash = hash
		}
		s.seen = seen
		p.compare(s, withdraws || i < len(r.sources)-1)
		if err := r.findKeys(v, s); err != nil {
			return err
		}
	}
	p.doubtRestatements(r.sources)
	p.doubtManualEntries(r.sources)
	p.doubtManualReturns(r.sources)
	p.doubtDeposits(r.sources)
	p.doubtWaitingLines(r.sources)
	r.noteLeftOut()
	for _, gap := range payment.Gaps(chain) {
		if ours[gap.After.Source] || ours[gap.Before.Source] {
			r.result.note("%s", DescribeGap(gap))
		}
	}
	for _, s := range r.sources {
		r.caveats = append(r.caveats, s.caveats(chain, p.today)...)
	}
	if withdraws {
		r.addWithdrawals(p.withdraw(r.sources, h))
	}
	return nil
}

// splitSums gives the debits of whole batches their parts. It returns nil for a tenant that sends no NACHA files.
func (r *recorder) splitSums(v *store.View) *achSums {
	for i := range r.file.Statements {
		r.splitBatches(v, &r.file.Statements[i])
	}
	ach := r.newACHSums(v)
	ach.split(r.file.Statements)
	return ach
}

// addWithdrawals has the withdrawals recorded after the lines of the file, which they may take back.
func (r *recorder) addWithdrawals(s *source) {
	if len(s.items) == 0 {
		return
	}
	r.sources = append(r.sources, s)
	r.all += len(s.items)
	r.result.note("Entries that were imported as booked and that the bank has withdrawn: %d. "+
		"No balance has changed: for each, an unmatched line with the opposite amount now needs to be resolved. See coffer payment waiting.", len(s.items))
}

// noteLeftOut counts the entries of the file that the bank has not booked.
func (r *recorder) noteLeftOut() {
	pending, failed := 0, 0
	for _, s := range r.sources {
		pending += s.Pending
		failed += s.Failed
	}
	if pending > 0 {
		r.result.note("Entries that the bank has not booked yet are left out: %d.", pending)
	}
	if failed > 0 {
		r.result.note("Rows that have failed or were cancelled are left out: %d.", failed)
	}
}

// findKeys finds the keys under which the reasons of returned payouts are stored: their owners'.
func (r *recorder) findKeys(v *store.View, s *source) (err error) {
	for i := range s.items {
		if it := &s.items[i]; it.named != nil && it.named.payout != "" && it.detail().Reason != "" {
			r.ownerKeys[it.named.owner], err = r.Personal.Find(v, it.named.owner)
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *recorder) record() (err error) {
	if r.Screener != nil {
		r.credits, err = r.Screener.Credits(r.ctx, r.Origin.DryRun)
		if err != nil {
			return err
		}
	}
	for _, s := range r.sources {
		for i := range s.items {
			if err := r.add(s, &s.items[i]); err != nil {
				return err
			}
		}
		if b, ok := s.balances(r.account); ok && !r.recorded[s.id] {
			r.step.Statements = append(r.step.Statements, b)
			r.recorded[s.id] = true
		}
		if len(r.step.Statements) >= StepLines {
			if err := r.flush(); err != nil {
				return err
			}
		}
	}
	r.step.File = r.fileHash
	if err := r.flush(); err != nil {
		return err
	}
	if r.suspense > 0 {
		r.result.note("Credits that name no active customer are booked to the suspense account, from which staff can credit them to a customer: %d.", r.suspense)
	}
	return nil
}

// add puts an item into the step, and submits the step when it is full.
func (r *recorder) add(s *source, it *item) error {
	if it.part == nil {
		r.entries++
	}
	it.ordinal = r.entries
	r.items = append(r.items, it)
	if it.send && r.agreed != nil {
		r.keys = append(r.keys, it.key())
	}
	if it.send {
		stated := payment.Stated{Line: s.line(it), Receipt: r.receipt(it), Known: it.same != nil, Certain: it.certain, Closes: it.closes}
		stated.ByHand = it.byHand && stated.Known && it.same.waits != nil
		stated.Line.Account = r.account
		if !stated.Known || it.isFirstFinal {
			stated.Line.ReportedIn = r.nameOf(s)
		}
		stated.Line.Details = personal.SealValue(r.key, r.detailsOf(it))
		if it.named == nil {
			r.hasher.describeLikeness(&stated.Line, it.detail())
		}
		r.screen(&stated, it)
		const rest = 600 // bytes that the members of a line take at most, without its two encrypted texts
		r.step.Lines = append(r.step.Lines, stated)
		r.bytes = r.bytes + len(stated.Line.Details) + len(stated.Receipt.Reason) + rest
	}
	stepIsFull := len(r.step.Lines) == StepLines || r.bytes > stepBytes
	if len(r.step.Lines) == payment.MaxBatch || !r.Origin.DryRun && stepIsFull {
		return r.flush()
	}
	return nil
}

// nameOf names a statement for auditors. One without an id, a number and a closing day, as in many CSV files, gets the
// beginning of its file's SHA-256.
func (r *recorder) nameOf(s *source) string {
	var closing payment.Day
	if s.Closing != nil {
		closing = payment.Day(s.Closing.Day)
	}
	id, sequence := s.Names()
	name := payment.StatementName(id, sequence, closing)
	if name == "" {
		return "file " + hex.EncodeToString([]byte(r.digest[:8]))
	}
	return name
}

// flush records the step, and counts its items.
func (r *recorder) flush() (err error) {
	var done payment.Credits
	if len(r.step.Lines)+len(r.step.Statements) > 0 || r.step.Columns != "" || r.step.File != 0 {
		r.step.Plan = r.planFor(r.keys)
		done, err = submit(r.job, payment.RecordLines, r.step)
		if err != nil {
			return err
		}
		if !r.Origin.DryRun {
			r.step.After++
		}
	}
	for _, it := range r.items {
		credit := payment.Credit{Repeated: true}
		var effect payment.RowEffect
		if it.send && r.Planned != nil {
			effect = done.Followed.Effects[len(r.step.Lines)-len(done.Rows)]
		}
		if it.send && r.triesACH {
			r.tried.addLine(it, &r.step.Lines[len(r.step.Lines)-len(done.Rows)], done.Rows[0])
		}
		if it.send {
			credit = done.Rows[0]
			done.Rows = done.Rows[1:]
		} else if it.same.waits != nil {
			credit = *it.same.waits
		}
		if credit.Twice {
			r.result.note("Line %q was imported before, and its amount was also booked by hand or by an earlier release under that reference. "+
				"Check whether the amount was booked twice.", it.former())
		}
		if credit.Suspense {
			r.suspense++
		}
		repeatsUnbookedLine := it.again && credit.Reason != ""
		credit.Repeated = credit.Repeated || repeatsUnbookedLine
		if !it.split() {
			r.result.count(it.amount(), it.entry.Currency, credit)
		}
		if !it.split() && r.Planned != nil {
			r.planLine(it, credit, effect)
		}
	}
	if r.triesACH {
		r.tried.statements = append(r.tried.statements, r.step.Statements...)
	}
	r.done += len(r.items)
	if r.Progress != nil {
		r.Progress(r.done, r.all)
	}
	r.step = payment.Step{Tenant: r.Tenant, After: r.step.After, Offset: r.step.Offset}
	r.items = r.items[:0]
	r.keys = r.keys[:0]
	r.bytes = 0
	return nil
}
