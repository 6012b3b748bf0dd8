package wallet

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// RequestStatus is the state of a payment request. All but Pending are final.
type RequestStatus string

// The states of a payment request.
const (
	Pending   RequestStatus = "pending"
	Paid      RequestStatus = "paid"
	Cancelled RequestStatus = "cancelled"
	Expired   RequestStatus = "expired"
)

// PaymentRequest asks whoever has its link for money.
type PaymentRequest struct {
	ID          store.ID      `cbor:"1,keyasint"`
	Tenant      string        `cbor:"2,keyasint"`
	Owner       store.ID      `cbor:"3,keyasint"` // of the wallet
	Wallet      store.ID      `cbor:"4,keyasint"` // to be paid into
	Currency    string        `cbor:"5,keyasint"`
	Amount      ledger.Amount `cbor:"6,keyasint"`
	Memo        string        `cbor:"7,keyasint,omitempty"`
	Token       string        `cbor:"8,keyasint"` // keyed hash of what the link holds
	Shown       string        `cbor:"9,keyasint"` // the token for the owner, encrypted like what follows
	NotifyURL   string        `cbor:"10,keyasint,omitempty"`
	Secret      string        `cbor:"11,keyasint,omitempty"` // signs what goes there
	Status      RequestStatus `cbor:"12,keyasint"`
	CreatedAt   store.Time    `cbor:"13,keyasint"`
	ExpiresAt   store.Time    `cbor:"14,keyasint,omitempty"` // 0 for never
	EndedAt     store.Time    `cbor:"15,keyasint,omitempty"`
	PaidBy      store.ID      `cbor:"16,keyasint,omitempty"` // wallet
	Transaction string        `cbor:"17,keyasint,omitempty"` // as the owner knows it
	Surface     string        `cbor:"18,keyasint,omitempty"` // whose words and signature NotifyURL gets
}

// StatusAt is the state at a time: it may be over before anybody has looked.
func (r *PaymentRequest) StatusAt(now store.Time) RequestStatus {
	if r.Status == Pending && r.ExpiresAt != 0 && r.ExpiresAt <= now {
		return Expired
	}
	return r.Status
}

// RequestCounts is how many payment requests a user has in each state.
type RequestCounts struct {
	Owner     store.ID `cbor:"1,keyasint"`
	Pending   int64    `cbor:"2,keyasint,omitempty"`
	Paid      int64    `cbor:"3,keyasint,omitempty"`
	Cancelled int64    `cbor:"4,keyasint,omitempty"`
	Expired   int64    `cbor:"5,keyasint,omitempty"`
}

// of is the count of a state.
func (c *RequestCounts) of(s RequestStatus) *int64 {
	switch s {
	case Paid:
		return &c.Paid
	case Cancelled:
		return &c.Cancelled
	case Expired:
		return &c.Expired
	}
	return &c.Pending
}

var (
	requests        = store.NewTable("wallet.requests", func(r *PaymentRequest) store.ID { return r.ID })
	requestsByToken = store.AddUnique(requests, "token", func(r *PaymentRequest) (store.Text, bool) { return store.Text(r.Token), true })
	requestsByOwner = store.AddIndex(requests, "owner", func(r *PaymentRequest) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(r.Owner, store.Newest(r.CreatedAt)), true
	})
	requestsByStatus = store.AddIndex(requests, "status", func(r *PaymentRequest) (store.Pair[store.Pair[store.ID, store.Text], store.Newest], bool) {
		return store.PairOf(store.PairOf(r.Owner, store.Text(r.Status)), store.Newest(r.CreatedAt)), true
	})
	requestsDue = store.AddIndex(requests, "due", func(r *PaymentRequest) (store.Time, bool) {
		return r.ExpiresAt, r.Status == Pending && r.ExpiresAt != 0
	})
	requestCounts = store.NewTable("wallet.request_counts", func(c *RequestCounts) store.ID { return c.Owner })
)

// RequestByToken returns the payment request of a tenant whose link holds a token.
func RequestByToken(r store.Reader, tenant, hash string) (PaymentRequest, bool) {
	p, ok := requestsByToken.Get(r, store.Text(hash))
	if !ok || p.Tenant != tenant {
		return PaymentRequest{}, false
	}
	return p, true
}

// OwnRequest returns a payment request if it is the user's.
func OwnRequest(r store.Reader, user, id store.ID) (PaymentRequest, bool) {
	p, ok := requests.Get(r, id)
	if !ok || p.Owner != user {
		return PaymentRequest{}, false
	}
	return p, true
}

// RequestsOf visits a user's payment requests, newest first; in one state, unless it
// is empty.
func RequestsOf(r store.Reader, user store.ID, s RequestStatus, after store.Cursor) iter.Seq2[store.Cursor, PaymentRequest] {
	if s == "" {
		return requestsByOwner.Scan(r, user, after)
	}
	return requestsByStatus.Scan(r, store.PairOf(user, store.Text(s)), after)
}

// RequestCountsOf returns how many payment requests a user has.
func RequestCountsOf(r store.Reader, user store.ID) RequestCounts {
	c, _ := requestCounts.Get(r, user)
	return c
}

// Rejections of payment requests.
var (
	ErrRequestCap       = fsm.Reject(fsm.Limited, "request_amount_exceeds_max")
	ErrNoRequest        = fsm.Reject(fsm.NotFound, "request_not_found")
	ErrRequestPaid      = fsm.Reject(fsm.Conflict, "request_paid")
	ErrRequestExpired   = fsm.Reject(fsm.Conflict, "request_expired")
	ErrRequestCancelled = fsm.Reject(fsm.Conflict, "request_cancelled")
	ErrOwnRequest       = fsm.Reject(fsm.Invalid, "cannot_pay_own_request")
	ErrRequestNotDue    = fsm.Reject(fsm.Conflict, "request_is_not_due")
	ErrNoPending        = fsm.Reject(fsm.NotFound, "not_found_or_not_pending") // also of KYC
)

// Ask is the input of RequestPayment. Its texts are encrypted.
type Ask struct {
	Wallet    store.ID      `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint"`
	Currency  string        `cbor:"3,keyasint,omitempty"` // as the caller named it; empty for the wallet's
	Memo      string        `cbor:"4,keyasint,omitempty"`
	Token     string        `cbor:"5,keyasint"` // keyed hash
	Shown     string        `cbor:"6,keyasint"`
	NotifyURL string        `cbor:"7,keyasint,omitempty"`
	Secret    string        `cbor:"8,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"9,keyasint,omitempty"`
	Surface   string        `cbor:"10,keyasint,omitempty"` // see PaymentRequest
}

// Asked is a payment request with where its link leads.
type Asked struct {
	Request  PaymentRequest `cbor:"1,keyasint"`
	Frontend string         `cbor:"2,keyasint"`
}

// RequestPayment makes a link by which anybody with an account can pay the acting
// user.
var RequestPayment = fsm.Command[Ask, Asked]{
	Name:    "wallet.request/1",
	Rejects: fsm.Rejections{ErrNotFound, ErrInactive, ErrRequestCap, ledger.ErrCurrency, identity.ErrAuthRequired},
	Words:   fsm.Words{Title: "Payment request"},
}

func request(ctx *fsm.Context, c Ask) (Asked, error) {
	owner, err := user(ctx)
	if err != nil {
		return Asked{}, err
	}
	w, ok := Owned(ctx, owner, c.Wallet)
	switch {
	case !ok:
		return Asked{}, ErrNotFound
	case !w.active():
		return Asked{}, ErrInactive
	case c.Currency != "" && c.Currency != w.Currency:
		return Asked{}, ledger.ErrCurrency.With(fsm.Text("currency", c.Currency), fsm.Text("walletCurrency", w.Currency))
	}
	caps := capsOf(ctx, w.Tenant, owner)
	if err := caps.single(ctx, ErrRequestCap, c.Amount, w.Currency); err != nil {
		return Asked{}, err
	}
	r := PaymentRequest{
		ID: ctx.NewID("pr"), Tenant: w.Tenant, Owner: owner, Wallet: w.ID, Currency: w.Currency, Amount: c.Amount, Memo: c.Memo,
		Token: c.Token, Shown: c.Shown, NotifyURL: c.NotifyURL, Secret: c.Secret, Surface: c.Surface, Status: Pending, CreatedAt: ctx.Now, ExpiresAt: c.ExpiresAt,
	}
	requests.Put(ctx, r)
	counts := RequestCountsOf(ctx, owner)
	counts.Owner, counts.Pending = owner, counts.Pending+1
	requestCounts.Put(ctx, counts)
	identity.Audit(ctx, identity.MoneyTrail, owner, "request_created", fsm.Text("requestId", string(r.ID)))
	return Asked{r, settings.Frontend(ctx)}, nil
}

// end brings a pending request into its last state.
func (r *PaymentRequest) end(ctx *fsm.Context, s RequestStatus) {
	counts := RequestCountsOf(ctx, r.Owner)
	*counts.of(r.Status)--
	*counts.of(s)++
	requestCounts.Put(ctx, counts)
	r.Status, r.EndedAt = s, ctx.Now
	requests.Put(ctx, *r)
}

// EndRequest is the input of CancelRequest and ExpireRequest.
type EndRequest struct {
	ID store.ID `cbor:"1,keyasint"`
}

// CancelRequest ends a pending payment request of the acting user.
var CancelRequest = fsm.Command[EndRequest, fsm.Nothing]{
	Name: "wallet.cancel_request/1", Rejects: fsm.Rejections{ErrNoPending, identity.ErrAuthRequired},
}

func cancelRequest(ctx *fsm.Context, c EndRequest) (fsm.Nothing, error) {
	owner, err := user(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	r, ok := OwnRequest(ctx, owner, c.ID)
	if !ok || r.StatusAt(ctx.Now) != Pending {
		return fsm.Nothing{}, ErrNoPending
	}
	r.end(ctx, Cancelled)
	identity.Audit(ctx, identity.MoneyTrail, owner, "request_cancelled", fsm.Text("requestId", string(r.ID)))
	r.tell(ctx)
	return fsm.Nothing{}, nil
}

// ExpireRequest ends a payment request whose time has come. The leader submits it; the
// handler looks at the log time again.
var ExpireRequest = fsm.Command[EndRequest, fsm.Nothing]{
	Name: "wallet.expire_request/1", Rejects: fsm.Rejections{ErrNoPending, ErrRequestNotDue, fsm.ErrNotPermitted},
}

func expireRequest(ctx *fsm.Context, c EndRequest) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	r, _ := requests.Get(ctx, c.ID)
	switch {
	case r.Status != Pending:
		return fsm.Nothing{}, ErrNoPending
	case r.StatusAt(ctx.Now) == Pending:
		return fsm.Nothing{}, ErrRequestNotDue
	}
	r.end(ctx, Expired)
	r.tell(ctx)
	return fsm.Nothing{}, nil
}

// tell queues that a request has ended unpaid.
func (r *PaymentRequest) tell(ctx *fsm.Context) {
	outbox.Emit(ctx, outbox.Event{
		Kind: "wallet.request_" + string(r.Status), Users: []store.ID{r.Owner}, Facts: []fsm.Detail{fsm.Text("requestId", string(r.ID))},
	})
}

// RequestsDue visits the pending requests that expire, the earliest first.
func RequestsDue(r store.Reader) iter.Seq[PaymentRequest] {
	return func(yield func(PaymentRequest) bool) {
		for _, p := range requestsDue.Scan(r, store.All{}, nil) {
			if !yield(p) {
				return
			}
		}
	}
}
