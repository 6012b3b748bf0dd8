package ledger

import (
	"encoding/json/v2"
	"errors"
	"fmt"
	"hash/maphash"
	"maps"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

const mergeDescription = "The body has the pairs that change, and null removes one. At most 32 may remain. " +
	"Receipts, reports and the comparison of a repeated reference stay as they are."

func (a *area) accountMetadataRoute() api.Route {
	return api.Patch("/accounts/{name}/metadata", a.annotateAccount, api.Spec{
		Summary: "Merge pairs into the metadata of an account", Operation: "mergeAccountMetadata", Description: mergeDescription,
		Pairs: true, Rejections: fsm.Rejections{book.ErrReadOnly, book.ErrNoAccount, book.ErrInvalid},
	})
}

func (a *area) transactionMetadataRoute() api.Route {
	return api.Patch("/transactions/{id}/metadata", a.annotateTransaction, api.Spec{
		Summary: "Merge pairs into the metadata of a transaction", Operation: "mergeTransactionMetadata", Description: mergeDescription,
		Pairs: true, Rejections: fsm.Rejections{book.ErrReadOnly, book.ErrNoTransaction, book.ErrInvalid},
	})
}

func (a *area) annotateAccount(c *api.Call, in named) (accountView, error) {
	var changed book.Account
	var sent book.Texts
	err := a.merge(c, mergeTarget{
		kind: books.OfAccounts,
		of:   in.Name,
		read: func(v *store.View, l book.Ledger) string {
			found, err := find(v, l, "name", in.Name)
			if err != nil {
				return ""
			}
			return book.Describe(v, found).Texts
		},
		submit: func(caller fsm.Caller, change book.Annotation) (err error) {
			sent = change.Texts
			changed, err = book.AnnotateAccount.Submit(caller, a.Proposer, change)
			return err
		},
	})
	if err != nil {
		return accountView{}, err
	}
	return a.showChangedAccount(c, &changed, sent)
}

func (a *area) annotateTransaction(c *api.Call, in transactionID) (transactionView, error) {
	var changed book.Transaction
	var sealed string
	err := a.merge(c, mergeTarget{
		kind: books.OfTransactions,
		of:   in.ID,
		read: func(v *store.View, l book.Ledger) string {
			f, err := book.FindEntry(v, l.Name, in.ID)
			if err != nil {
				return ""
			}
			return book.TransactionOf(v, &f).Texts
		},
		submit: func(caller fsm.Caller, change book.Annotation) (err error) {
			watched := &replayWatch{Caller: caller}
			changed, err = book.AnnotateTransaction.Submit(watched, a.Proposer, change)
			sealed = change.Texts.Sealed
			if err == nil && watched.isReplay {
				sealed, err = a.firstTexts(c, &changed)
			}
			return err
		},
	})
	if err != nil {
		return transactionView{}, err
	}
	t, err := a.open(c, sealed)
	return showTransaction(&changed, t), err
}

// replayWatch wraps a caller, and records whether the outcome of its command was replayed. A replayed outcome is the stored
// result of an earlier request with the same idempotency key.
type replayWatch struct {
	fsm.Caller
	isReplay bool
}

// Settled implements fsm.Caller.
func (w *replayWatch) Settled(o fsm.Outcome) {
	w.isReplay = o.Replayed
	w.Caller.Settled(o)
}

// firstTexts returns the encrypted description and metadata that the first response to a repeated metadata change had. They are
// empty if they have been erased since. The command is committed, so a failed read is reported as api.ErrOutcomeUnknown: the
// client must not conclude that nothing has changed.
func (a *area) firstTexts(c *api.Call, result *book.Transaction) (sealed string, err error) {
	err = a.Reader.Read(c, fsm.Linearizable, func(v *store.View) (err error) {
		sealed, err = book.AnnotatedTexts(v, c.Actor().Tenant, result)
		return err
	})
	if err != nil {
		return "", fmt.Errorf("%w: read the metadata: %s", api.ErrOutcomeUnknown, err.Error())
	}
	return sealed, nil
}

// mergeTarget is the account or transaction whose metadata a request changes.
type mergeTarget struct {
	kind, of string
	// read returns the encrypted texts, or an empty string if it does not find the target. Only the
	// command refuses a missing target, because this node may be behind the leader.
	read   func(*store.View, book.Ledger) (sealed string)
	submit func(fsm.Caller, book.Annotation) error
}

// sameOrigin lets a request submit its command again after a rejection, under the same request id. It keeps the origin, because
// api.Call.Origin panics when it is called twice.
type sameOrigin struct {
	*api.Call
	origin fsm.Origin
}

// Origin implements fsm.Caller.
func (s sameOrigin) Origin() fsm.Origin { return s.origin }

// merge applies the request's body to the stored metadata, and starts again if another request has
// changed the metadata meanwhile. So no pair is lost, whichever nodes receive the requests.
func (a *area) merge(c *api.Call, m mergeTarget) error {
	var patch map[string]*string
	if json.Unmarshal([]byte(c.Body()), &patch) != nil || !fitPairs(patch, 2*book.MaxPairs) {
		return api.Invalid("body", "must have at most 64 keys of 1 to 64 characters, each with null or a string of at most 512 characters")
	}
	lock := a.mergeLocks.stripeOf(m.of)
	select {
	case lock <- struct{}{}:
		defer func() { <-lock }()
	case <-c.Done():
		return fmt.Errorf("%w: wait for other changes of the metadata", api.ErrNotApplied)
	}
	caller := sameOrigin{c, c.Origin()}
	// Do not store a rejection under the request id, or every retry would get the rejection of the first attempt.
	caller.origin.KeepRejection = false
	for reader := read; ; reader = a.readAgain {
		change, err := a.merged(c, reader, m, patch)
		if err == nil {
			err = m.submit(caller, change)
		}
		if !book.ErrStaleTexts.Is(err) {
			return err
		}
		if c.Err() != nil {
			return fmt.Errorf("%w: the metadata keeps changing", api.ErrNotApplied)
		}
	}
}

var errUnreadableTexts = errors.New("the stored metadata cannot be decrypted")

func (a *area) merged(c *api.Call, reader readFunc, m mergeTarget, patch map[string]*string) (change book.Annotation, err error) {
	var sealed string
	var now texts
	err = reader(c, func(v *store.View, l book.Ledger) error {
		if l.BuiltIn() {
			return book.ErrReadOnly
		}
		sealed = m.read(v, l)
		now = a.textsIn(v)(sealed)
		return nil
	})
	if err != nil {
		return change, err
	}
	if sealed != "" && now.Description == "" && len(now.Metadata) == 0 {
		return change, errUnreadableTexts // A merge would drop the stored pairs.
	}
	pairs := map[string]string{}
	maps.Copy(pairs, now.Metadata)
	for name, value := range patch {
		delete(pairs, name)
		if value != nil {
			pairs[name] = *value
		}
	}
	change = book.Annotation{Of: m.of, Read: book.Stamp(sealed)}
	change.Texts, err = a.seal(c, m.kind, texts{Description: now.Description, Metadata: pairs})
	return change, err
}

// stripedLock lets a node run only one merge at a time for each account or transaction. Of several concurrent merges,
// all but one would have to be repeated. Each stripe is a channel, so that waiting for it can end with the request.
type stripedLock struct {
	seed    maphash.Seed
	stripes [256]chan struct{}
}

func newStripedLock() *stripedLock {
	l := &stripedLock{seed: maphash.MakeSeed()}
	for i := range l.stripes {
		l.stripes[i] = make(chan struct{}, 1)
	}
	return l
}

func (l *stripedLock) stripeOf(name string) chan struct{} {
	return l.stripes[maphash.String(l.seed, name)%uint64(len(l.stripes))]
}
