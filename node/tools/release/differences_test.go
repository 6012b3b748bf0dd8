package release

import (
	"regexp"
	"slices"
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

// The following lists have the deliberate breaks with the pinned release. Each needs an upgrade step in the release
// notes, and the lists are emptied when the next release is pinned.

// offeredDifferences concern commands, flags, variables, settings, metrics, alarms and make targets.
var offeredDifferences = []difference{
	{
		`(setting|variable) COFFER_GUARD_LEVEL\b`,
		"every safety check is on from version 7, so that no installation keeps a known way to lose money",
	},
	{
		`(setting|variable) (COFFER_(DUAL_CONTROL_STRICT|DUAL_CONTROL_KEYS|STRICT_SCOPES|STRICT_SCREENING|OIDC_TWO_FACTORS|PAUSE_EXPORTS|` +
			`CHECK_PAYOUTS|PAYOUTS_WITHOUT_ADDRESS)|QASH_CHECK_ENTRIES|VIRTUOZ_(BRANCH_AFTER_RESTORE|REQUIRE_ACCOUNT_KEY))\b`,
		"each of these switches could only turn a safety check off",
	},
	{
		`^after finalizing, .* setting (AEVION_(PRIVATE_LEDGER|STAFF_ENTRIES)|MYPAYVERSE_(INDEPENDENT_APPROVAL|REQUIRE_MFA)|` +
			`QPAYNET_STRIPE_LIVE_ONLY|VAULTSPAY_RATE_LIMIT_NO_TOKEN) in \w+ defaults to "0"$`,
		"an upgraded installation gets the safe default that a new one had",
	},
	{`: alarm guard_off$`, "it reported a safety check that was off, and none can be off now"},
}

// clientDifferences concern what the clients export.
var clientDifferences = []difference{
	{`python ledger\.Ledger: def (capture_hold|reverse)\(`, "None in place of a capture or a reversal took all the money, and is refused now"},
}

// requestDifferences are the calls of the released client for Go that make another request today.
var requestDifferences = []difference{
	{`^(CaptureHold|Reverse) sent .*, and now sends nothing\s*$`, "without an amount or postings they took all the money, and now need All for that"},
	{`^\w+ sent GET \S+ ?, and now sends nothing\s*$`, "a filter without a value listed everybody's rows, and is refused now"},
}

// apiDifferences concern the OpenAPI documents.
var apiDifferences = []difference{
	{
		`GET \S*/health: response-property-became-optional: .*(wallets|rankedUsers|height)`,
		"in production, these counts need a token unless the operator publishes the chain",
	},
	{
		`^POST webhook:(account|hold)\.\w+: request-property-enum-value-added: added the new .(account|hold)\.erased. enum value`,
		"the events of one subject share a schema, and an application must learn that it is to delete erased texts",
	},
}
