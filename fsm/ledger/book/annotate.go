package book

import (
	"crypto/sha256"
	"math"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// MaxPairs is the maximum number of key-value pairs in the metadata of one object.
const MaxPairs = 32

// Annotation is the input of AnnotateAccount and AnnotateTransaction. The state machine cannot decrypt, so the caller
// merges the old and new metadata itself. Read identifies the texts on which the caller based that merge.
type Annotation struct {
	Of    string        `cbor:"1,keyasint"` // the name of an account, or the id of a transaction
	Read  store.Bytes16 `cbor:"2,keyasint"` // see Stamp
	Texts Texts         `cbor:"3,keyasint,omitempty"`
}

// Stamp returns a hash that identifies one version of encrypted texts.
func Stamp(sealed string) store.Bytes16 {
	sum := sha256.Sum256([]byte(sealed))
	return store.Bytes16(sum[:16])
}

// ErrStaleTexts refuses an annotation if the texts have changed since the caller read them. The caller
// must read and merge them again.
var ErrStaleTexts = fsm.Reject(fsm.Conflict, "metadata_changed")

// checkChange validates the annotation against the current texts, and reports whether it changes the metadata.
func (a *Annotation) checkChange(now Texts) (changes bool, err error) {
	if a.Read != Stamp(now.Sealed) {
		return false, ErrStaleTexts
	}
	if len(a.Texts.Tags) > MaxPairs {
		return false, invalid("metadata", "must have at most 32 pairs after the change")
	}
	return !slices.Equal(a.Texts.Tags, now.Tags), nil
}

// AnnotateAccount replaces the metadata of an account. If the pairs are unchanged, it records no event.
var AnnotateAccount = fsm.Command[Annotation, Account]{
	Name: "book.annotate_account/1", Since: 3, Rejects: fsm.Rejections{ErrReadOnly, ErrNoAccount, ErrStaleTexts, ErrInvalid},
}

func annotateAccount(ctx *fsm.Context, c Annotation) (Account, error) {
	a, err := writableAccount(ctx, c.Of)
	if err != nil {
		return Account{}, err
	}
	now, _ := accountTexts.Get(ctx, a.ID)
	changes, err := c.checkChange(now.Texts)
	if !changes {
		return Describe(ctx, a), err
	}
	setTexts(ctx, a.ID, c.Of, c.Texts)
	changed := Describe(ctx, a)
	recordAccount(ctx, AccountUpdated, &changed)
	return changed, nil
}

// revision holds the texts that a transaction had from one annotation until the next. The transaction's details keep
// the texts with which it was booked. So every event can show the texts as they were at its time.
type revision struct {
	Height uint64     `cbor:"1,keyasint"`
	Until  store.Time `cbor:"2,keyasint"`
	Texts  Texts      `cbor:"3,keyasint,omitempty"`
}

// openEnded is the value of Until in the latest revision.
const openEnded store.Time = math.MaxInt64

func (r *revision) key() store.Pair[store.Uint64, store.Time] {
	return store.PairOf(store.Uint64(r.Height), r.Until)
}

var revisions = store.NewTable("book.revisions", (*revision).key).Since(3)

// textsNow returns the current texts of a transaction: those of its latest revision, or booked if it has no revision.
func textsNow(r store.Reader, height uint64, booked Texts) Texts {
	if latest, revised := revisions.Get(r, store.PairOf(store.Uint64(height), openEnded)); revised {
		return latest.Texts
	}
	return booked
}

// revisedAt returns the texts that a transaction got from the annotation made at the given time.
func revisedAt(r store.Reader, height uint64, at store.Time) Texts {
	for _, then := range revisions.Scan(r, store.Uint64(height), store.CursorBefore(at)) {
		return then.Texts
	}
	return Texts{}
}

// AnnotateTransaction replaces the texts of a transaction. The transaction's entry and reference do not change, so the
// command is allowed in a closed period. If the pairs are unchanged, it records no event.
var AnnotateTransaction = fsm.Command[Annotation, Transaction]{
	Name: "book.annotate_transaction/1", Since: 3, Rejects: fsm.Rejections{ErrReadOnly, ErrNoTransaction, ErrStaleTexts, ErrInvalid},
}

func annotateTransaction(ctx *fsm.Context, c Annotation) (Transaction, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return Transaction{}, err
	}
	f, err := FindEntry(ctx, name, c.Of)
	if err != nil {
		return Transaction{}, err
	}
	height := f.Entry.Index + 1
	d, _ := detailsOf(ctx, &f)
	now := textsNow(ctx, height, d.Texts)
	changes, err := c.checkChange(now)
	if err != nil {
		return Transaction{}, err
	}
	if !changes {
		return annotated(ctx, &f), nil
	}
	at := ctx.Tick()
	latest := revision{Height: height, Until: openEnded, Texts: c.Texts}
	if revisions.Has(ctx, latest.key()) {
		revisions.Put(ctx, revision{Height: height, Until: at, Texts: now})
	}
	revisions.Put(ctx, latest)
	retag(ctx, &f, now.Tags, c.Texts.Tags)
	record(ctx, Event{Ledger: name, At: at, Type: TransactionUpdated, Height: height})
	return annotated(ctx, &f), nil
}

// annotated returns the result of AnnotateTransaction. A result holds no texts (see resultOf). Instead, its field TextsAt
// is a time at which the current texts applied, by which AnnotatedTexts finds them later.
func annotated(ctx *fsm.Context, f *ledger.Fact) Transaction {
	t := resultOf(ctx, f)
	if legacyKeepsTextsInResults(ctx) {
		return t
	}
	t.TextsAt = t.At
	if revisions.Has(ctx, store.PairOf(store.Uint64(f.Entry.Index+1), openEnded)) {
		t.TextsAt = ctx.Tick()
	}
	return t
}

// AnnotatedTexts returns the encrypted texts that a transaction had right after an annotation, given the result of
// AnnotateTransaction. Later annotations do not change what it returns, but after an erasure it returns no texts. The
// state that r reads must already include the annotation.
func AnnotatedTexts(r store.Reader, name string, result *Transaction) (string, error) {
	if result.TextsAt == 0 {
		return result.Texts, nil
	}
	f, err := FindEntry(r, name, result.ID)
	if err != nil {
		return "", err
	}
	if result.TextsAt == result.At {
		return Summary(r, &f).Texts, nil
	}
	return revisedAt(r, f.Entry.Index+1, result.TextsAt).Sealed, nil
}

// retag replaces the tags under which a search finds a transaction.
func retag(ctx *fsm.Context, f *ledger.Fact, before, after []store.Bytes16) {
	row := transactionTag{Day: f.Day(ctx), Height: f.Entry.Index + 1}
	for _, row.Tag = range before {
		transactionTags.Delete(ctx, row.key())
	}
	for _, row.Tag = range after {
		transactionTags.Put(ctx, row)
	}
}

// eraseRevisions deletes all texts that annotations have given a transaction. It leaves an empty latest revision. A
// later annotation then ends that revision, so the new texts do not appear in earlier events.
func eraseRevisions(ctx *fsm.Context, f *ledger.Fact) {
	var all []revision
	for _, r := range revisions.Scan(ctx, store.Uint64(f.Entry.Index+1), nil) {
		all = append(all, r)
	}
	if len(all) == 0 {
		return
	}
	for _, r := range all {
		revisions.Delete(ctx, r.key())
	}
	latest := all[len(all)-1]
	retag(ctx, f, latest.Texts.Tags, nil)
	revisions.Put(ctx, revision{Height: latest.Height, Until: openEnded})
}
