package settings

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// Values of the VirtuOZ surface (contract, section 15).
var (
	VirtuOZAdmins      = addressList("VIRTUOZ_ADMIN_EMAILS", "e-mail addresses of the VirtuOZ administrators, who get the role once they have confirmed the address; empty means nobody")
	VirtuOZBankAccount = accountOf("VIRTUOZ_BANK_ACCOUNT", "bank account for customers' deposits and payouts, as NAME;IBAN;BIC (an account number may replace the IBAN); empty means no bank", anyNumber).withAddress("VIRTUOZ_HOLDER_ADDRESS")
	VirtuOZHosts       = wordList("COFFER_HOST_VIRTUOZ", "", "host names of the VirtuOZ API; if another API has the same path, requests to these hosts go to VirtuOZ")
	VirtuOZOrigins     = wordList("VIRTUOZ_ALLOWED_ORIGINS", "", "further web origins that may use cookies")
	VirtuOZDocs        = truth("VIRTUOZ_DOCS_ENABLED", true, true, "the interactive API documentation includes VirtuOZ")

	OperatorKeys = parsed("VIRTUOZ_OPERATOR_KEYS", "", "", "keys that may sign operator requests, such as reloads, each as key_id:Ed25519 public key in base64url", parseKeys)
	Audience     = freeText("VIRTUOZ_CLUSTER_ID", "", "name by which signed requests must address this installation; empty means the installation's --ledger-id")
	StaffMFA     = truth("VIRTUOZ_STAFF_MFA_REQUIRED", false, true, "staff without a second factor can access only their own account")

	OpeningBalance = parsed("VIRTUOZ_OPENING_BALANCE", "USD:10000.00", "", "opening balance of each new customer on the sandbox", parseFigures)
	EscrowFee      = integer("VIRTUOZ_ESCROW_FEE_BPS", 0, 0, 500, "fee that the seller of an escrow contract pays, in basis points")
	EscrowLimits   = parsed("VIRTUOZ_ESCROW_LIMITS", "10000,1000000", "", "largest escrow contract in whole USD, as two numbers: without and with verified KYC", parseBounds)
	OutLimit       = integer("VIRTUOZ_OUT_LIMIT", 100_000, 0, maxDollars, "most that a verified customer may send out in 24 hours, in whole USD")
	Approvals      = parsed("VIRTUOZ_APPROVALS", "0:1,1000:2,50000:3", "", "how many people must approve an amount, as pairs of a threshold in whole USD and a number of people; 1000:2 means two people from 1000 USD upwards", parseQuorums)
	USDRates       = parsed("VIRTUOZ_USD_RATES", usdRates, "", "value of one unit of each currency in USD, used for limits only and never to convert money", parseUSDRates)

	VirtuOZRateRead   = integer("VIRTUOZ_RATE_READ", 240, 0, maxCount, "reads per minute for each client; 0 is no limit")
	VirtuOZRateWrite  = integer("VIRTUOZ_RATE_WRITE", 60, 0, maxCount, "writes per minute for each client; 0 is no limit")
	VirtuOZRateMoney  = integer("VIRTUOZ_RATE_MONEY", 30, 0, maxCount, "money movements per minute for each client; 0 is no limit")
	VirtuOZRateStrict = integer("VIRTUOZ_RATE_STRICT", 20, 0, maxCount, "attempts with passwords and codes per minute for each client; 0 is no limit")
)

// VirtuOZSuspense is on as in earlier releases. Money in suspense cannot become the operator's, so the bank's interest and the
// operator's own money need it off.
var VirtuOZSuspense = Since(4, boolean("VIRTUOZ_SUSPENSE", true, true,
	"what happens to an incoming bank payment that names no active customer: if on, it is booked to the suspense account; if off, its statement line stays unmatched, as in the other APIs"))

const (
	maxDollars = 1<<40 - 1
	maxQuorum  = 9
	usdRates   = "USD:1,EUR:1.10,GBP:1.25,CHF:1.10,TRY:0.03,AED:0.27,KZT:0.002,SGD:0.75,HKD:0.13,CAD:0.73,AUD:0.66," +
		"JPY:0.0067,KRW:0.00073,KWD:3.25,BHD:2.65,BTC:60000,ETH:3000,USDT:1,USDC:1,TRX:0.10"
)

// truth declares a switch that is written true or false, with its defaults in both modes.
func truth(name string, development, production bool, doc string) Parsed[bool] {
	s := parsed(name, strconv.FormatBool(development), "", doc, func(text string) (bool, error) {
		return text == "true" || text == "1", among("it", text, "true", "false", "1", "0")
	})
	s.production = strconv.FormatBool(production)
	return s
}

// FigureDecimals is how many decimals a Figure has.
const FigureDecimals = 9

// Figure is a number that belongs to a currency.
type Figure struct {
	Currency   string
	Billionths int64
}

var figureForm = regexp.MustCompile(`^([A-Z]{3,4})[: =](\d{1,9})(?:\.(\d{1,9}))?$`)

func parseFigures(text string) (list []Figure, err error) {
	for _, item := range words(text) {
		parts := figureForm.FindStringSubmatch(item)
		if parts == nil {
			return nil, fmt.Errorf("%q is not like USD:1.50", item)
		}
		n, _ := strconv.ParseInt(parts[2]+parts[3]+strings.Repeat("0", FigureDecimals-len(parts[3])), 10, 64) // 18 digits fit
		list = append(list, Figure{parts[1], n})
	}
	return list, distinct(list, func(f Figure) string { return f.Currency })
}

// parseUSDRates refuses a rate of zero, at which any amount would be below every limit.
func parseUSDRates(text string) ([]Figure, error) {
	rates, err := parseFigures(text)
	for _, rate := range rates {
		err = cmp.Or(err, unless(rate.Billionths > 0, "the rate of "+rate.Currency+" is zero"))
	}
	return rates, err
}

// Bounds are whole USD before and after KYC.
type Bounds struct{ Unverified, Verified int64 }

func parseBounds(text string) (Bounds, error) {
	first, second, _ := strings.Cut(text, ",")
	low, lowOK := parseDollars(first)
	high, highOK := parseDollars(second)
	return Bounds{low, high}, unless(lowOK && highOK && low <= high, "is not two whole numbers, the lower one first")
}

func parseDollars(text string) (int64, bool) {
	n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	return n, err == nil && n >= 0 && n <= maxDollars
}

// Quorum is how many people decide from so many whole USD on.
type Quorum struct{ From, People int64 }

func parseQuorums(text string) (list []Quorum, err error) {
	pairs, err := parsePairs(text)
	last := Quorum{From: -1, People: 1}
	for _, p := range pairs {
		from, ok := parseDollars(p.Name)
		if !ok || from <= last.From || p.Number < last.People || p.Number > maxQuorum {
			return nil, fmt.Errorf("needs bounds that rise, and 1 to %d people who do not get fewer", maxQuorum)
		}
		last = Quorum{from, p.Number}
		list = append(list, last)
	}
	return list, cmp.Or(err, unless(len(list) > 0 && list[0].From == 0, "the first bound is not 0"))
}

// parseKeys reads public keys of Ed25519 by their names.
func parseKeys(text string) (map[string][]byte, error) {
	keys := map[string][]byte{}
	for _, item := range words(text) {
		name, encoded, _ := strings.Cut(item, ":")
		key, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(encoded, "="))
		if err != nil || len(key) != 32 || name == "" || keys[name] != nil {
			return nil, errors.New("is not a list of key_id:32 bytes in base64url, each key_id once")
		}
		keys[name] = key
	}
	return keys, printable(text)
}
