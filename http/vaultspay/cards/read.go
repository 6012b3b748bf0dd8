package cards

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/serial"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) readRoutes() []api.Route {
	return []api.Route{
		api.Get("/cards", a.list, api.Spec{Summary: "List cards", Scope: wire.Read, Rejections: fsm.Rejections{holder.ErrNoHolder, account.ErrNotFound}}),
		api.Post("/cards/details", a.details, api.Spec{Summary: "Read a card", Scope: wire.Read, ReadOnly: true, Rejections: fsm.Rejections{issuing.ErrNoCard}}),
		api.Get("/card-reported-issues", a.listReports, api.Spec{Summary: "List reports", Scope: wire.Read, Rejections: fsm.Rejections{holder.ErrNoHolder, issuing.ErrNoCard}}),
	}
}

func (a *area) details(c *api.Call, in Named) (out cardView, err error) {
	err = c.Read(func(v *store.View) error {
		card, err := in.find(v, c.Actor().Tenant)
		if people := a.Personal.In(v); err == nil {
			out = surroundingsOf(v, people, &card).show(people, &card)
		}
		return err
	})
	return out, err
}

// fits tells that a filter is absent or has this value.
func fits[T comparable](filter, value T) bool { return cmp.Or(filter, value) == value }

// listOf is the list of a user, or without one that of the app.
func listOf(v *store.View, kind serial.Kind, tenant string, user wire.ID) (serial.List, error) {
	if user == 0 {
		return kind.In(tenant), nil
	}
	h, found := holder.Get(v, tenant, uint64(user))
	if !found {
		return "", holder.ErrNoHolder
	}
	return kind.In(string(h.User)), nil
}

type cardsQuery struct {
	User    wire.ID        `query:"userId"`
	Account wire.ID        `query:"accountId"`
	Status  issuing.Status `query:"status" validate:"omitempty,oneof=PENDING ISSUANCE_IN_PROGRESS PENDING_VERIFICATION ACTIVE FREEZE BLOCK CLOSED EXPIRED"`
	Type    issuing.Type   `query:"cardType" validate:"omitempty,oneof=PHYSICAL VIRTUAL"`
	wire.Paging
}

func (q cardsQuery) rows(v *store.View, tenant string) (rows wire.Rows[issuing.Card], err error) {
	if rows.List, err = listOf(v, issuing.Cards, tenant, q.User); err != nil {
		return rows, err
	}
	switch a, found := account.Get(v, tenant, uint64(q.Account)); {
	case q.Account != 0 && !found:
		return rows, account.ErrNotFound
	case found && q.User == 0:
		rows.List = issuing.Cards.In(string(a.Owner))
	}
	rows.Get = func(number uint64) issuing.Card {
		card, _ := issuing.Get(v, tenant, number)
		return card
	}
	rows.At = func(card issuing.Card) store.Time { return card.Times.Created }
	if q.Account != 0 || q.Status != "" || q.Type != "" {
		rows.Keep = func(card issuing.Card) bool {
			return fits(uint64(q.Account), card.Account) && fits(q.Status, card.Status) && fits(q.Type, card.Type)
		}
	}
	return rows, nil
}

func (a *area) list(c *api.Call, in cardsQuery) (out wire.List[cardView], err error) {
	err = c.Read(func(v *store.View) error {
		rows, err := in.rows(v, c.Actor().Tenant)
		if err != nil {
			return err
		}
		people := a.Personal.In(v)
		out, err = wire.Page(c, v, in.Paging, rows, func(card issuing.Card) cardView { return surroundingsOf(v, people, &card).show(people, &card) })
		return err
	})
	return out, err
}

type reportsQuery struct {
	Card     wire.ID              `query:"cardId"`
	User     wire.ID              `query:"userId"`
	Incident issuing.Incident     `query:"issueType" validate:"omitempty,oneof=LOST STOLEN DAMAGED EXPIRED FRAUD NOT_RECEIVED OTHER"`
	Status   issuing.ReportStatus `query:"status" validate:"omitempty,oneof=REPORTED REVIEWED REPLACED RENEWED DECLINED"`
	wire.Paging
}

func (q reportsQuery) rows(v *store.View, tenant string) (rows wire.Rows[issuing.Report], err error) {
	if rows.List, err = listOf(v, issuing.Reports, tenant, q.User); err != nil {
		return rows, err
	}
	switch card, found := issuing.Get(v, tenant, uint64(q.Card)); {
	case q.Card != 0 && !found:
		return rows, issuing.ErrNoCard
	case found && q.User == 0:
		rows.List = card.Reports()
	}
	rows.Get = func(number uint64) issuing.Report {
		r, _ := issuing.GetReport(v, tenant, number)
		return r
	}
	rows.At = func(r issuing.Report) store.Time { return r.FiledAt }
	if q.Card != 0 || q.Incident != "" || q.Status != "" {
		rows.Keep = func(r issuing.Report) bool {
			return fits(uint64(q.Card), r.Card) && fits(q.Incident, r.Incident) && fits(q.Status, r.Status)
		}
	}
	return rows, nil
}

func (a *area) listReports(c *api.Call, in reportsQuery) (out wire.List[reportView], err error) {
	err = c.Read(func(v *store.View) error {
		rows, err := in.rows(v, c.Actor().Tenant)
		if err != nil {
			return err
		}
		people := a.Personal.In(v)
		out, err = wire.Page(c, v, in.Paging, rows, func(r issuing.Report) reportView {
			card, _ := issuing.Get(v, r.Tenant, r.Card)
			return reportOf(people, r, &card)
		})
		return err
	})
	return out, err
}
