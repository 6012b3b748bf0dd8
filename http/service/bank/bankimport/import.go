package bankimport

import (
	"context"
	"fmt"
	"io"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/statement"
	"coffer/http/service/collector"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// Importer imports files on one node.
type Importer struct {
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Personal *personal.Keys
	// Screener checks the payers of credits. Without it, they wait for the leader's check.
	Screener *screener.Screener
}

// Request is one file of a bank.
type Request struct {
	// Origin says who imports and why, and whether this is a dry run. Each step gets an id of its own.
	Origin fsm.Origin
	Tenant string // which holds the bank account
	Reach  Reach
	File   io.Reader
	// Columns names those of a bank's own CSV. They are kept for later files of the account.
	Columns string
	// Progress is told after each step how many lines are done. It may be nil.
	Progress func(done, all int)
	// Described is told what the file is for each of its bank accounts, once it has been read. It may be nil.
	Described func(payment.WantedFile)
	// Agreed says that two members of staff have agreed on this very file, so no operator is asked.
	Agreed bool
	// Planned gets a row for each line of a dry run. It may be nil.
	Planned *Plan
	// Follows is the plan on which two people have agreed. A line that would book anything else waits. It may be empty.
	Follows payment.PlanID
	// SumsOutcomes adds a note with the sums of the payouts that a file of outcomes settles and returns.
	SumsOutcomes bool
	// Unattended says that nobody reads the notes, so a status report for another sender is refused.
	// Only a link and the test bank may set it, because no second operator is asked for such a file.
	Unattended bool
	// ReadOnly ends the import once the file has proved whole and of this account.
	ReadOnly bool
}

// ErrFile refuses a whole file. Its detail "reason" says why, and "name" where.
var ErrFile = fsm.Reject(fsm.Invalid, "invalid_file")

// Rejections are all that Import can answer.
var Rejections = payment.ImportOutcomes.Rejects.And(payment.CreditReceipts.Rejects...).And(payment.ErrOtherImport, ErrFile)

func refuse(at statement.Place, format string, values ...any) error {
	return ErrFile.With(fsm.Text("name", at.String()), fsm.Text("reason", fmt.Sprintf(format, values...)))
}

// turn lets one import run at a time in a process, which bounds their memory.
var turn = make(chan struct{}, 1)

// Import takes a file, or with a dry run says what it would do. After an error other than ErrFile
// some steps may have been recorded. A large file takes minutes, so ctx should have no deadline.
func (i Importer) Import(ctx context.Context, r Request) (Result, error) {
	release, err := takeTurn(ctx)
	if err != nil {
		return Result{}, err
	}
	defer release()
	file := &weighed{Reader: r.File}
	defer file.release()
	whole := job{Importer: i, Request: r, ctx: ctx}
	tenants, err := whole.readAndFindAccounts(file)
	if err != nil {
		return Result{}, err
	}
	jobs, err := whole.jobsFor(tenants)
	if err != nil {
		return Result{}, err
	}
	for _, j := range jobs {
		if r.Described != nil {
			r.Described(j.wanted())
		}
		if err := j.refuseForeignReports(); err != nil {
			return Result{}, err
		}
	}
	if r.ReadOnly {
		return Result{}, nil
	}
	if err := askPermits(jobs); err != nil {
		return Result{}, err
	}
	return runAll(jobs, r.Planned)
}

func takeTurn(ctx context.Context) (release func(), err error) {
	select {
	case turn <- struct{}{}:
		return func() { <-turn }, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("wait for another import: %w", ctx.Err())
	}
}

// run takes a file that has been read through the log.
func (j *job) run() error {
	err := j.statements()
	// An import on another node has come between two steps. What both have recorded is known now.
	for tries := 1; tries < 5 && payment.ErrOtherImport.Is(err); tries++ {
		err = j.statements()
	}
	if err == nil && j.SumsOutcomes {
		err = j.sumOutcomes()
	}
	if err == nil {
		err = j.outcomes()
	}
	if err == nil {
		err = j.reports()
	}
	if err == nil {
		err = j.achAnswers()
	}
	if err == nil {
		err = j.attachReturns()
	}
	if err == nil {
		err = j.settleWaitingDebits()
	}
	if err == nil {
		err = j.confirmBatches()
	}
	return err
}

// weighed makes the collector work harder once a file has turned out to be large.
type weighed struct {
	io.Reader
	bytes int
	relax func() // nil until the collector is hurried
}

func (w *weighed) Read(p []byte) (int, error) {
	const large = 256 << 10
	n, err := w.Reader.Read(p)
	w.bytes += n
	if w.bytes > large && w.relax == nil {
		w.relax = collector.LowerGCPercent()
	}
	return n, err
}

func (w *weighed) release() {
	if w.relax != nil {
		w.relax()
	}
}

// job is one import.
type job struct {
	Importer
	Request
	ctx     context.Context
	account string // the number that is set up
	holder  string // its name
	columns string // by which a CSV file is read
	file    *statement.File
	digest  string   // of its bytes
	allowed string   // see payment.Plan.File
	notes   []string // about the file itself
	result  Result
	agreed  map[string]uint64 // the digests of Follows by key; nil without one
	// agreedDebits has the payouts whose debits are in that plan.
	agreedDebits map[string]agreedDebit

	hasSiblings  bool     // the ledger has other bank accounts
	concerned    []string // the tenants for which the file is imported
	firstOrdinal uint32   // is added to the ordinals of the file's entries

	answered []payment.ACHAnswer // what its NACHA files say about payouts
	tried    *achTried
	// hasGivenUp says that the last matching of unmatched ACH debits has not tried all their ways.
	hasGivenUp bool
}

// step is the caller of one command.
type step struct {
	context.Context
	origin fsm.Origin
}

func (s step) Origin() fsm.Origin  { return s.origin }
func (s step) Settled(fsm.Outcome) {}

// stepTimeout is how long one step waits for a leader and its answer.
const stepTimeout = 10 * time.Second

// submit asks for one command of an import.
func submit[In, Out any](j *job, command fsm.Command[In, Out], in In) (Out, error) {
	ctx, cancel := context.WithTimeout(j.ctx, stepTimeout)
	defer cancel()
	origin := fsm.Origin{Actor: j.Origin.Actor, Reason: j.Origin.Reason, DryRun: j.Origin.DryRun, RequestID: fsm.NewRequestID()}
	return command.Submit(step{ctx, origin}, j.Proposer, in)
}

// view reads the latest state.
func (j *job) view(read func(*store.View) error) error {
	return j.Reader.Read(j.ctx, fsm.Linearizable, read)
}
