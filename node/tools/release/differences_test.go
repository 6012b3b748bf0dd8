package release

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// difference is a known break with a release: a pattern for the lines that report it, and its reason.
type difference struct{ pattern, reason string }

// expectOnly fails for every break that no difference explains, and for every
// difference that explains none.
func expectOnly(t *testing.T, known []difference, breaks []string) {
	t.Helper()
	unexplained := slices.Clone(breaks)
	for _, d := range known {
		explains := regexp.MustCompile(d.pattern).MatchString
		if !slices.ContainsFunc(breaks, explains) {
			t.Errorf("%q (%s) matches nothing: take it off the list", d.pattern, d.reason)
		}
		unexplained = slices.DeleteFunc(unexplained, explains)
	}
	for _, line := range unexplained {
		t.Error(line)
	}
}

// storedDifferences are by release. Only a field that is renamed in Go, and keeps its meaning, belongs here.
var storedDifferences = map[string][]difference{"38a5aa41": {tenantOfBank}, "a5479d73": {tenantOfBank}, "6d008242": {tenantOfBank}}

var tenantOfBank = difference{
	`member book\.((banks|lines|bind/1 result|book_line/1 result) |(screening_)?events 15\.)1: (Ledger|Tenant) string`,
	"the field is now called Tenant, and the tenant of a ledger's first bank account is still the ledger's name",
}

// offeredDifferences are by release. Where 8e3049b and b52b99c contradict each other, b52b99c stands.
var offeredDifferences = map[string][]difference{
	"8e3049b": {
		{`setting AEVION_ADMIN_REQUIRE_VERIFIED_EMAIL in `, "it is the former name of AEVION_REQUIRE_VERIFIED_EMAIL, and is still accepted"},
		{`setting FRONTEND_URL in `, "without it, links lead to the node and not to https://aevion.app"},
		{`setting QPAYNET_HIDE_COUNTERPARTY_BALANCE in production `, "a payer could learn the balance of any payee"},
	},
	"b52b99c":  {obviousLedger},
	"55a99afe": {obviousLedger},
	"38a5aa41": {silenceByFormat, obviousLedger},
	"a5479d73": {silenceByFormat, obviousLedger},
	"6d008242": {obviousLedger},
}

var obviousLedger = difference{`command (payment|report)[a-z -]*: --tenant defaults to "aevion"`, "that is still the default wherever AEVION is served or was used, and the node now applies it"}

var silenceByFormat = difference{`command payment link set: --silence defaults to "4h"`, "that is still the default for every format of the release, and the node now applies it"}

// clientDifferences are by release. Only a change with which all callers still compile belongs here, such as a new optional parameter.
var clientDifferences = map[string][]difference{"38a5aa41": {optionalSpeed}, "a5479d73": {optionalSpeed}, "6d008242": {widerTestbed, furtherAttention}}

// movedInClients names the module that now defines a name. The module in which a release had it still exports it.
var movedInClients = strings.NewReplacer(
	"python ledger: class Options(", "python models: class Options(",
	"python ledger.Options: ", "python models.Options: ",
)

var widerTestbed = difference{`Testbed: .*\(.*ledger: Ledger\)`, "it takes an interface that every Ledger satisfies"}

var furtherAttention = difference{`python bank.Payout: attention: `, "it has the same values as before, and left_out"}

var optionalSpeed = difference{`typescript interface Payout extends Required<NewPayout>`, "it requires the same members as before, and not the new speed"}

// requestDifferences are by release: the calls of its client for Go that make another request today.
var requestDifferences = map[string][]difference{
	"38a5aa41": {
		{`^CaptureHold .* now sends \S+ \S+ \{"postings":\[\]`, "a split that had stayed empty took the whole hold, and is refused"},
	},
	"a5479d73": {
		{`^CaptureHold sent \S+ \S+ \{"amount":\d+,"postings":\[\]`, "the node refused that request"},
	},
}

var keyWithSpaces = difference{"`Idempotency-Key` from " + regexp.QuoteMeta("`^[!-~]+$` to `^[ -~]+$`"), "the new pattern takes all that the old one took"}

var namedDates = difference{"(/ledger/v1/|webhook:).*`format` (was )?changed from `none` to `date`", "the node takes the same dates as before, and the document now says so"}

// apiDifferences are by release. The document for partners has the paths of QPayNet without their prefix.
var apiDifferences = map[string][]difference{
	"6d008242": {namedDates, stringMetadata},
	"a5479d73": {wideNumbers, typedEvents, listOrText, namedDates, stringMetadata},
	"38a5aa41": {wideNumbers, typedEvents, listOrText, namedDates, stringMetadata},
	"55a99afe": {
		namedDates,
		stringMetadata,
		wideNumbers,
		typedEvents,
		listOrText,
		{"/import: response-property-max-length-increased: the `options`", "the answer repeats the request, which may now be longer"},
	},
	"b52b99c": {
		keyWithSpaces,
		{"request-property-type-changed: the `(matchRatio|amount|fromAmount|autoLimit|daily(User)?Limit|hotwallet\\w+|(sweepM|m)inimum|.*(latitude|longitude))` .* from `any` to",
			"only the document has changed: it gave these members no type"},
		{"/webhook-subs\\S*: (response-property-any-of-added|request-property-(became-not-nullable|type-changed)): .*events`", "only the document has changed: it gave this member no type"},
	},
	"8e3049b": {
		keyWithSpaces,
		{`^DELETE /api/auth/account: request-(body|property)-became-`, "a token alone could delete an account: now it takes the password"},
		{"^\\w+ /api/auth/(register|login|password/change|account): request-parameter-removed: .*`dryRun`", "a dry run could guess passwords without a trace"},
		{"/kyc/status: response-property-became-nullable: .*`remainingKztBeforeKycRequired`", "it is null for a verified user"},
		{"/(transactions|wallets): request-parameter-became-enum: .*`(type|kind|status)`", "an unknown value of a filter answers 400"},
		{"/kyc/submit: request-property-became-required: .*`iin`", "only the document has changed: 8e3049b refused a request without it"},
		{"/wallets(/{id})?: request-property-type-changed: the `metadata` .* from `any` to `object`", "only the document has changed: 8e3049b took nothing but an object"},
		{"request-property-type-changed: the `[a-z/]*(amount|amountCents|amountKzt|weight)` .* from `none` to `int64`", "only the document has changed: these were 64-bit numbers"},
	},
}

var wideNumbers = difference{
	"request-property-type-changed: the `(matchRatio|amount|fromAmount|autoLimit|daily(User)?Limit|(sweepM|m)inimum|.*(latitude|longitude))` .* from `none` to `double`",
	"only the document has changed: it gave these numbers no width",
}

var typedEvents = difference{
	"^GET /ledger/v1/events: response-property-any-of-added: .*data`",
	"only the document has changed: it allowed any object as the data of an event",
}

var listOrText = difference{
	"/webhook-subs\\S*: response-property-list-of-types-widened: .*events` .* `string`",
	"only the document has changed: it writes the same two types as alternatives",
}

var stringMetadata = difference{
	"^\\w+ /ledger/v1/\\S+: request-property-additional-properties-narrowed: .*[`/]metadata` from `true` to `schema`",
	"only the document has changed: the node has always refused metadata whose values are not strings",
}
