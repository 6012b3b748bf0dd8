package qmaskcard

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"net/http"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) maskRoutes() []api.Route {
	return []api.Route{
		api.Post("/masks", a.issue, api.Spec{
			Summary:     "Issue a mask",
			Description: "Give its virtualPan to the merchant. A single-use mask ends with its first payment; locks hold whatever the kind.",
			Auth:        api.Bearer, Rate: api.RateStrict, Status: http.StatusCreated, Rejections: mask.IssueCard.Rejects, Codes: []string{"invalid_kind"},
		}),
		api.Get("/masks", a.masks, api.Spec{
			Summary: "List own masks, newest first", Auth: api.Bearer,
			Description: "Those that can pay, unless status or includeRevoked asks for others. A call examines at most 5,000 masks, so a filtered page may be short and still carry nextCursor.",
		}),
		api.Post("/masks/{id}/revoke", a.revoke, api.Spec{
			Summary: "End a mask for good", Auth: api.Bearer, Rate: api.RateStrict, Rejections: mask.RevokeCard.Rejects, NotFound: mask.ErrNotOpen,
			Unknown: api.AcceptUnknown,
		}),
	}
}

// The kinds of masks.
const (
	singleUse      = "single-use"
	merchantLocked = "merchant-locked"
	categoryLocked = "category-locked"
)

type issueRequest struct {
	Label            string `json:"label" mod:"trim" validate:"required,max=80"`
	Kind             string `json:"kind,omitempty" validate:"omitempty,oneof=single-use recurring merchant-locked category-locked" code:"invalid_kind" doc:"Default single-use"`
	LockedToMerchant string `json:"lockedToMerchant,omitempty" null:"strict" mod:"trim" validate:"max=100" doc:"Only this merchantName can charge it; letter case does not count"`
	LockedToCategory string `json:"lockedToCategory,omitempty" null:"strict" mod:"trim" validate:"max=50" doc:"The same for merchantCategory"`
	currency
	SpendLimit      api.Integer `json:"spendLimitCents" validate:"required,min=100,max=100000000" doc:"Minor units"`
	LimitPeriod     mask.Window `json:"limitPeriod,omitempty" validate:"omitempty,oneof=total month" doc:"month starts anew on the first, in UTC; default total"`
	ExpiresAt       api.Time    `json:"expiresAt,omitzero" doc:"At most 5 years from now"`
	TTL             api.Integer `json:"ttlHours,omitzero" validate:"min=1,max=43800" doc:"Instead of expiresAt; default 168"`
	ExpectedCountry string      `json:"expectedCountry,omitempty" mod:"trim,upper" validate:"omitempty,len=2,alpha" doc:"Charges from elsewhere are risky"`
	WalletID        store.ID    `json:"walletId,omitempty" validate:"omitempty,id" doc:"Wallet that pays. Without it the primary one of the currency does; on the sandbox nothing moves"`
}

// currency is an optional one, three letters.
type currency struct {
	Currency string `json:"currency,omitempty" mod:"trim,upper" validate:"omitempty,len=3,alpha" doc:"ISO 4217. A new mask is in USD without it"`
}

// Check wants what the kind is named after, and one end.
func (r *issueRequest) Check() *api.Violation {
	switch {
	case r.Kind == merchantLocked && r.LockedToMerchant == "":
		return &api.Violation{Field: "lockedToMerchant", Reason: "is required"}
	case r.Kind == categoryLocked && r.LockedToCategory == "":
		return &api.Violation{Field: "lockedToCategory", Reason: "is required"}
	case !r.ExpiresAt.IsZero() && r.TTL.Set:
		return &api.Violation{Field: "ttlHours", Reason: "give either expiresAt or ttlHours"}
	}
	return nil
}

const (
	longestLife = 5*365*store.Day + 2*store.Day // with its leap days
	usualHours  = 168
)

// plain is a name as locks compare it.
func plain(name string) string { return strings.ToLower(strings.TrimSpace(name)) }

// hidden is the form of a name that state compares; empty for none.
func (a *Area) hidden(c *api.Call, kind personal.Kind, name string) (string, error) {
	if name = plain(name); name == "" {
		return "", nil
	}
	return a.Personal.Hash(c, kind, name)
}

// proof is how state finds the number of a mask, which it does not hold.
func (a *Area) proof(number string) string {
	name := a.Tokens.Name(number)
	return string(hex.AppendEncode(nil, name[:]))
}

func (a *Area) issue(c *api.Call, in issueRequest) (maskView, error) {
	now := wire.Now(c).Store()
	ends := in.ExpiresAt.Store()
	if ends != 0 && ends <= now {
		return maskView{}, api.Invalid("expiresAt", "has already passed; it must be in the future")
	}
	if ends > now.Add(longestLife) {
		return maskView{}, api.Invalid("expiresAt", "must be within the next 5 years")
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return maskView{}, err
	}
	var bits [16]byte
	_, _ = rand.Read(bits[:]) // never fails: the runtime stops the program instead
	number := "aev-mask-" + hex.EncodeToString(bits[:])
	terms := mask.Terms{
		Kind: cmp.Or(in.Kind, singleUse), Label: key.Seal(in.Label), Number: key.Seal(number), Proof: a.proof(number),
		Currency: cmp.Or(in.Currency, "USD"), Wallet: in.WalletID, Country: in.ExpectedCountry,
		Limits: []mask.Limit{{Window: cmp.Or(in.LimitPeriod, mask.Total), Amount: ledger.Amount(in.SpendLimit.Value)}},
	}
	terms.Once, terms.Loyal = terms.Kind == singleUse, terms.Kind == merchantLocked
	for _, lock := range []struct {
		fact mask.Fact
		kind personal.Kind
		name string
	}{{mask.Merchant, personal.Merchant, in.LockedToMerchant}, {mask.Category, personal.Category, in.LockedToCategory}} {
		value, err := a.hidden(c, lock.kind, lock.name)
		if err != nil {
			return maskView{}, err
		}
		if value != "" {
			terms.Controls = append(terms.Controls, mask.Control{Fact: lock.fact, Values: []string{value}, Shown: key.Seal(lock.name)})
		}
	}
	hours := int64(usualHours)
	if in.TTL.Set {
		hours = in.TTL.Value
	}
	issued, err := mask.IssueCard.Submit(c, a.Proposer, mask.Issue{Terms: terms, ExpiresAt: in.ExpiresAt.Store(), Lifetime: hours * store.Hour})
	if err != nil {
		return maskView{}, err
	}
	return maskOf(&issued, &mask.Usage{}, issued.CreatedAt, key.Text), nil
}

type maskView struct {
	ID               store.ID      `json:"id"`
	Label            string        `json:"label"`
	VirtualPAN       string        `json:"virtualPan" doc:"What the merchant charges"`
	Kind             string        `json:"kind"`
	LockedToMerchant *string       `json:"lockedToMerchant"`
	LockedToCategory *string       `json:"lockedToCategory"`
	Currency         string        `json:"currency"`
	SpendLimitCents  ledger.Amount `json:"spendLimitCents"`
	LimitPeriod      mask.Window   `json:"limitPeriod"`
	RemainingCents   ledger.Amount `json:"remainingCents"`
	ExpectedCountry  *string       `json:"expectedCountry"`
	WalletID         *store.ID     `json:"walletId"`
	Status           mask.Status   `json:"status"`
	ExpiresAt        api.Time      `json:"expiresAt"`
	RevokedAt        api.Time      `json:"revokedAt" nullable:"true"`
	CreatedAt        api.Time      `json:"createdAt"`
}

// maskOf shows a mask to its owner, whose texts are read by text.
func maskOf(m *mask.Card, used *mask.Usage, now store.Time, text func(string) string) maskView {
	t, left := &m.Terms, used.Left(m, now)
	return maskView{
		ID: m.ID, Label: text(t.Label), VirtualPAN: text(t.Number), Kind: t.Kind,
		LockedToMerchant: wire.Given(text(t.Shown(mask.Merchant))), LockedToCategory: wire.Given(text(t.Shown(mask.Category))),
		Currency: t.Currency, SpendLimitCents: t.Limits[0].Amount, LimitPeriod: t.Limits[0].Window, RemainingCents: left,
		ExpectedCountry: wire.Given(t.Country), WalletID: wire.Given(t.Wallet), Status: m.StatusAt(left, now),
		ExpiresAt: api.Time(m.ExpiresAt), RevokedAt: api.Time(m.RevokedAt), CreatedAt: api.Time(m.CreatedAt),
	}
}

type masksRequest struct {
	wire.Page
	Status         mask.Status `query:"status" validate:"omitempty,oneof=active exhausted expired revoked"`
	IncludeRevoked string      `query:"includeRevoked" validate:"omitempty,oneof=0 1" doc:"1 lists expired and revoked masks, too"`
}

type masksResponse struct {
	Masks []maskView `json:"masks"`
	Total int64      `json:"total"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func (a *Area) masks(c *api.Call, in masksRequest) (masksResponse, error) {
	out := masksResponse{Masks: []maskView{}}
	all := in.IncludeRevoked == "1" || in.Status == mask.Expired || in.Status == mask.Revoked
	err := c.Read(func(v *store.View) error {
		own, now, examined := a.Personal.In(v), wire.Now(c).Store(), 0
		var last store.Cursor
		for cursor, m := range mask.Of(v, user(c), all, in.After()) {
			if len(out.Masks) == in.Limit || examined == ledger.MaxExamined {
				out.Next = api.Cursor(last)
				break
			}
			examined++
			last = append(last[:0], cursor...)
			if in.Status == "" || in.Status == m.Status {
				used := mask.UsageOf(v, m.ID)
				out.Masks = append(out.Masks, maskOf(&m, &used, now, own.Text))
			}
		}
		c.Examined(examined)
		out.Total = mask.StatsOf(v, user(c)).Cards(in.Status, all)
		return nil
	})
	return out, err
}

type revokeRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type revokeResponse struct {
	OK        bool     `json:"ok"`
	RevokedID store.ID `json:"revokedId"`
	RevokedAt api.Time `json:"revokedAt"`
}

func (a *Area) revoke(c *api.Call, in revokeRequest) (revokeResponse, error) {
	m, err := mask.RevokeCard.Submit(c, a.Proposer, mask.Subject{ID: in.ID})
	return revokeResponse{OK: true, RevokedID: m.ID, RevokedAt: api.Time(m.RevokedAt)}, err
}
