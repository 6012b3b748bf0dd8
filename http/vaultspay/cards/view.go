package cards

import (
	"strings"

	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

var labels = map[issuing.Status]string{
	issuing.Ordered: "NOT_ACTIVATED", issuing.InProgress: "NOT_ACTIVATED", issuing.Arrived: "NOT_ACTIVATED",
	issuing.Active: "FULLY_OPERATIONAL", issuing.Frozen: "DECLINE_ALL_TXNS", issuing.Blocked: "DECLINE_ALL_TXNS",
	issuing.Closed: "CARD_CLOSED", issuing.Expired: "CARD_EXPIRED",
}

type cardView struct {
	ID            uint64              `json:"id"`
	Token         uint64              `json:"token"`
	User          uint64              `json:"userId"`
	Status        issuing.Status      `json:"status"`
	Reason        string              `json:"statusReason"`
	Label         string              `json:"cardText"`
	Type          issuing.Type        `json:"cardType"`
	Network       string              `json:"cardNetwork"`
	Funding       string              `json:"paymentCardType"`
	Category      string              `json:"cardCategory"`
	Consumer      string              `json:"consumerType"`
	Name          string              `json:"embossName"`
	LastFour      string              `json:"lastFourDigits"`
	Currency      string              `json:"billingCurrency"`
	PINSet        bool                `json:"pinSet"`
	Conversion    *issuing.Conversion `json:"cardConversionStatus"`
	Config        string              `json:"thirdPartyConfigSlug"`
	CreatedAt     wire.Time           `json:"createdAt"`
	UpdatedAt     wire.Time           `json:"updatedAt"`
	Profile       person.Person       `json:"userProfile"`
	Account       cardAccount         `json:"account"`
	Tier          cardTier            `json:"cardTier"`
	ThreeDS       threeDS             `json:"_3dSecure"`
	Activation    activationView      `json:"activation"`
	Manufacturing *manufacturingView  `json:"manufacturing"`
	Delivery      *shippingView       `json:"delivery"`
	Reports       []reportView        `json:"reportedCards" doc:"The newest 20"`
}

type cardAccount struct {
	ID       uint64  `json:"id"`
	Account  uint64  `json:"accountId"`
	User     uint64  `json:"userId"`
	Type     string  `json:"accountType"`
	Currency string  `json:"currencyCode"`
	Title    string  `json:"accountTitle"`
	Number   string  `json:"accountNumber"`
	IBAN     *string `json:"iban"`
}

type cardTier struct {
	ID         uint64 `json:"id"`
	Title      string `json:"title"`
	FraudRules bool   `json:"enableFraudRules"`
	Limits     bool   `json:"enableLimits"`
}

type threeDS struct {
	ID       uint64 `json:"id"`
	Config   uint64 `json:"configId" doc:"The tier"`
	Enrolled bool   `json:"status"`
}

func threeDSOf(c *issuing.Card) threeDS { return threeDS{c.Number, c.Tier.ID, c.Enrolled} }

type activationView struct {
	Activated bool      `json:"status"`
	At        wire.Time `json:"activatedAt" nullable:"true"`
}

type manufacturingView struct {
	ID        uint64        `json:"id"`
	Stage     issuing.Stage `json:"status"`
	Estimate  wire.Time     `json:"estimatedTime" nullable:"true"`
	UpdatedAt wire.Time     `json:"updatedAt"`
}

type shippingView struct {
	ID        uint64           `json:"id"`
	Stage     issuing.Stage    `json:"status"`
	Estimate  wire.Time        `json:"estimatedDeliveryTime" nullable:"true"`
	Address   *shippingAddress `json:"address"`
	UpdatedAt wire.Time        `json:"updatedAt"`
}

// surroundings are what a card is shown with. A write reads them before its command.
type surroundings struct {
	profile person.Person
	account cardAccount
	tier    cardTier
	reports []issuing.Report
}

const mostReports = 20

func surroundingsOf(v *store.View, people *personal.Reader, c *issuing.Card) surroundings {
	h, _ := holder.Get(v, c.Tenant, c.Holder)
	a, _ := account.Get(v, c.Tenant, c.Account)
	terms := c.Terms(v)
	s := surroundings{
		profile: person.Of(v, people, h),
		account: cardAccount{a.Number, a.Number, a.Holder, "DIGITAL", a.Currency, people.Text(a.Title(v)), a.Digits, wire.OrNull(a.IBAN(v))},
		tier:    cardTier{c.Tier.ID, c.Tier.Title, terms.FraudRules, terms.Limits},
	}
	for i := c.Reports().Len(v) - 1; i >= 0 && len(s.reports) < mostReports; i-- {
		r, _ := issuing.GetReport(v, c.Tenant, c.Reports().At(v, i))
		s.reports = append(s.reports, r)
	}
	return s
}

// surround reads them along with a subject.
func (a *area) surround(into *surroundings) func(*store.View, *subject) error {
	return func(v *store.View, s *subject) error {
		*into = surroundingsOf(v, a.Personal.In(v), &s.card)
		return nil
	}
}

// texts decrypts: it is the holder's key, or a reader of a view.
type texts interface{ Text(stored string) string }

func (s surroundings) show(t texts, c *issuing.Card) cardView {
	out := cardView{
		ID: c.Number, Token: c.Token, User: c.Holder, Status: c.Status, Reason: t.Text(c.Reason), Label: labels[c.Status],
		Type: c.Type, Network: c.Tier.Network, Funding: c.Tier.Funding, Category: c.Tier.Category, Consumer: c.Tier.Consumer,
		Name: t.Text(c.Name), LastFour: c.PAN.LastFour, Currency: c.Tier.Currency, PINSet: c.HasPIN(),
		Conversion: wire.OrNull(c.Plastic.Conversion), Config: "pmt-" + strings.ToLower(c.Tier.Network) + "-issuing",
		CreatedAt: wire.Time(c.Times.Created), UpdatedAt: wire.Time(c.Times.Updated),
		Profile: s.profile, Account: s.account, Tier: s.tier, ThreeDS: threeDSOf(c),
		Activation: activationView{c.Activated(), wire.Time(c.Times.Activated)},
	}
	if m, d := c.Plastic.Manufacturing, c.Plastic.Delivery; c.Type == issuing.Physical {
		out.Manufacturing = &manufacturingView{c.Number, m.Stage, wire.Time(m.Estimate), wire.Time(m.UpdatedAt)}
		out.Delivery = &shippingView{c.Number, d.Stage, wire.Time(d.Estimate), addressOf(t, c), wire.Time(d.UpdatedAt)}
	}
	for _, r := range s.reports {
		out.Reports = append(out.Reports, reportOf(t, r, c))
	}
	return out
}
