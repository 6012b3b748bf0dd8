package settings

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// BIN is a range of card numbers. A network may have several.
type BIN struct{ Network, Digits string }

var binForm = regexp.MustCompile(`^(VISA|MASTERCARD)=([1-9]\d{7})$`)

func parseBINs(text string) (list []BIN, err error) {
	for _, item := range words(text) {
		parts := binForm.FindStringSubmatch(item)
		if parts == nil {
			return nil, fmt.Errorf("%q is not VISA or MASTERCARD, = and eight digits", item)
		}
		list = append(list, BIN{parts[1], parts[2]})
	}
	return list, nil
}

func parseSwitch(text string) (bool, error) {
	return text == "true" || text == "1", among("it", cmp.Or(text, "0"), "true", "false", "1", "0")
}

// parseOffset reads how far a zone is ahead of UTC, in microseconds. Names are resolved
// before the log: two machines may know them differently.
func parseOffset(text string) (int64, error) {
	if text == "UTC" {
		return 0, nil
	}
	midnight, err := time.Parse(time.RFC3339, "1970-01-01T00:00:00"+text)
	return -midnight.UnixMicro(), unless(err == nil && len(text) == len("+04:00"), "is neither a zone without summer time nor an offset such as +04:00")
}

// Tier is one kind of card.
type Tier struct {
	ID          uint64 `json:"id"`
	Title       string `json:"title"`
	Description string `json:"description"`
	Category    string `json:"cardCategory"`
	Consumer    string `json:"consumerType"`
	Network     string `json:"cardNetwork"`
	Funding     string `json:"paymentCardType"`
	Types       string `json:"cardTypes"`
	Currency    string `json:"billingCurrencyCode"`
	Months      int64  `json:"expiryPeriod"`
	Cards       int64  `json:"cardLimit"` // that an app may have
	Renews      bool   `json:"enableAutoRenewalCard"`
	ThreeDS     bool   `json:"is3DS"`
	FraudRules  bool   `json:"enableFraudRules"`
	Limits      bool   `json:"enableLimits"`
	Offered     bool   `json:"status"`
}

var standardTier = Tier{
	Category: "STANDARD", Consumer: "INDIVIDUAL", Network: "MASTERCARD", Funding: "DEBIT", Types: "BOTH", Currency: "AED",
	Months: 60, Cards: 10_000, ThreeDS: true, FraudRules: true, Limits: true, Offered: true,
}

const standardTiers = `[{"id":1,"title":"Standard Debit AED"},
{"id":2,"title":"Standard Debit USD","cardNetwork":"VISA","billingCurrencyCode":"USD"},
{"id":3,"title":"Prepaid AED","paymentCardType":"PREPAID","cardTypes":"VIRTUAL"}]`

// UnmarshalJSON takes what is left out from the standard tier.
func (t *Tier) UnmarshalJSON(text []byte) error {
	type members Tier
	*t = standardTier
	if _, err := fromJSON[members](string(text)); err != nil {
		return err
	}
	return json.Unmarshal(text, (*members)(t))
}

func (t Tier) check() error {
	return cmp.Or(
		unless(t.ID > 0 && t.Title != "" && len(t.Currency) == 3, "needs id, title and billingCurrencyCode"),
		unless(t.Months >= 1 && t.Months <= 120 && t.Cards >= 0, "needs an expiryPeriod of 1 to 120 and a cardLimit"),
		among("cardNetwork", t.Network, "VISA", "MASTERCARD"), among("paymentCardType", t.Funding, "DEBIT", "PREPAID", "CREDIT"),
		among("cardTypes", t.Types, "PHYSICAL", "VIRTUAL", "BOTH"))
}

func parseTiers(text string) ([]Tier, error) {
	list, err := listOf[Tier](cmp.Or(text, standardTiers))
	return list, cmp.Or(err, distinct(list, func(t Tier) uint64 { return t.ID }))
}

func distinct[T any, K comparable](list []T, key func(T) K) error {
	seen := map[K]bool{}
	for _, item := range list {
		if seen[key(item)] {
			return fmt.Errorf("has %v twice", key(item))
		}
		seen[key(item)] = true
	}
	return nil
}

// Limit bounds payments of one type, in minor units or by their count.
type Limit struct {
	Type      string `json:"transactionType"`
	Frequency string `json:"frequency"`
	Measure   string `json:"limitType"`
	Usual     Whole  `json:"limit"`
	Highest   Whole  `json:"allowedLimit"`
}

// Whole is a number from 0 to 2^53 - 1, which JSON may write as a string.
type Whole int64

// UnmarshalJSON reads either form.
func (w *Whole) UnmarshalJSON(text []byte) error {
	n, err := strconv.ParseUint(strings.Trim(string(text), `"`), 10, 53)
	*w = Whole(n)
	return unless(err == nil, string(text)+" is no whole number")
}

var paymentTypes = []string{"PURCHASE", "ATM_WITHDRAWAL", "TRANSFER"}

func (l Limit) check() error {
	return cmp.Or(among("transactionType", l.Type, paymentTypes...), among("frequency", l.Frequency, "ONE_TIME", "DAILY", "MONTHLY"),
		among("limitType", l.Measure, "LIMIT", "COUNT"), unless(l.Usual <= l.Highest, "limit is above allowedLimit"))
}

var standardLimits = []Limit{
	{"PURCHASE", "ONE_TIME", "LIMIT", 1_000_000, 5_000_000}, {"PURCHASE", "DAILY", "LIMIT", 2_000_000, 10_000_000},
	{"PURCHASE", "MONTHLY", "LIMIT", 10_000_000, 50_000_000}, {"PURCHASE", "DAILY", "COUNT", 50, 200},
	{"ATM_WITHDRAWAL", "ONE_TIME", "LIMIT", 300_000, 1_000_000}, {"ATM_WITHDRAWAL", "DAILY", "LIMIT", 500_000, 2_000_000},
	{"ATM_WITHDRAWAL", "MONTHLY", "LIMIT", 2_000_000, 10_000_000}, {"ATM_WITHDRAWAL", "DAILY", "COUNT", 5, 20},
	{"TRANSFER", "ONE_TIME", "LIMIT", 5_000_000, 20_000_000}, {"TRANSFER", "DAILY", "LIMIT", 10_000_000, 50_000_000},
	{"TRANSFER", "MONTHLY", "LIMIT", 50_000_000, 200_000_000},
}

func parseLimits(text string) ([]Limit, error) {
	if text == "" {
		return standardLimits, nil
	}
	list, err := listOf[Limit](text)
	return list, cmp.Or(err, distinct(list, func(l Limit) [3]string { return [3]string{l.Type, l.Frequency, l.Measure} }))
}

// Charge is what payments of one type cost.
type Charge struct {
	Type    string `json:"transactionType"`
	Foreign *bool  `json:"foreign"` // nil for at home and abroad
	Fixed   Whole  `json:"fixed"`   // minor units
	Percent string `json:"percent"` // below 100, at most four decimals; empty for none
}

var percentForm = regexp.MustCompile(`^(\d{1,2}(\.\d{1,4})?)?$`)

func (c Charge) check() error {
	return cmp.Or(among("transactionType", c.Type, paymentTypes...), unless(percentForm.MatchString(c.Percent), "percent is not like 2.00"))
}

// Bank is one in the directory.
type Bank struct {
	Name string `json:"bankName"`
	BIC  string `json:"swiftCode"`
}

const (
	sandboxRates = `{"USD/AED":"3.6725","EUR/AED":"4.00","GBP/AED":"4.65","SAR/AED":"0.9793","AED/USD":"0.272294","EUR/USD":"1.09","GBP/USD":"1.27"}`
	sandboxBanks = `{"030":{"bankName":"INVESTBANK","swiftCode":"IBTFAEASXXX"},"044":{"bankName":"Test Bank 044","swiftCode":"TESTAEA0044"},
"096":{"bankName":"Test Bank 096","swiftCode":"TESTAEA0096"},"998":{"bankName":"Sandbox","swiftCode":"TESTAEA0998"},"999":{"bankName":"Returning Bank","swiftCode":"TESTAEA0999"}}`
)

var cardRateForm = regexp.MustCompile(`^[A-Z]{3}/[A-Z]{3} \d{1,7}(\.\d{1,8})?$`)

// parseRates reads decimals of at most eight places by pairs of currencies.
func parseRates(text string) (map[string]string, error) {
	rates, err := fromJSON[map[string]string](text)
	for _, pair := range slices.Sorted(maps.Keys(rates)) {
		if !cardRateForm.MatchString(pair+" "+rates[pair]) || strings.Trim(rates[pair], "0.") == "" {
			return nil, fmt.Errorf(`%s is not like "USD/AED":"3.6725"`, pair)
		}
	}
	return rates, err
}
