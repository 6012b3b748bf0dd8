package auditlog

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/modules"
)

// Group is a kind of acts that a filter can ask for. A command names its group in fsm.Words.
type Group struct {
	Name, Label string
}

// Groups lists the kinds of acts.
func Groups() []Group { return slices.Clone(groups) }

const otherGroup = "other"

var groups = []Group{
	{"money", "Money"},
	{"customers", "Customers"},
	{"access", "Roles and keys"},
	{"books", "Books"},
	{"content", "Texts and votes"},
	{"settings", "Settings"},
	{"cluster", "Cluster"},
	{otherGroup, "Other"},
}

// trailWords are the words of trailCommand, which no domain declares.
var trailWords = fsm.Words{
	Act:          "record “{words:Action}” for {user:User}",
	Group:        otherGroup,
	VariantField: "Action",
	Variants: map[string]fsm.Words{
		"campaign_disbursed":   {Act: "pay money out of a campaign to {user:User}", Group: "money"},
		"donation_refunded":    {Act: "refund a donation of {user:User}", Group: "money"},
		"matching_pool_opened": {Act: "open a matching pool", Group: "money"},
		"payout_rejected":      {Act: "reject a payout of {user:User}", Group: "money"},
		"refund_issued":        {Act: "refund a payment of {user:User}", Group: "money"},
	},
}

// declaredWords returns the words of a command that is named without its version.
func declaredWords(command string) fsm.Words {
	if command == trailCommand {
		return trailWords
	}
	return modules.WordsOf(command + "/1")
}

// wording is how the log speaks of one act.
type wording struct{ group, verb, noun string }

// wordingOf finds the words for a command without its version. One that has none is named as it is.
// A row of a user's trail has only texts in place of an input, so its variant can only come from a field.
func wordingOf(command string, in input) wording {
	words := declaredWords(command)
	switch {
	case words.Act == "":
		return wording{group: otherGroup, verb: "run the command " + command}
	case words.Variant != nil && in.encoded != nil:
		words = words.ForInput(in.encoded)
	case words.VariantField != "":
		words = words.ForKey(in.text(words.VariantField))
	}
	return wording{group: words.Group, verb: words.Act, noun: words.Noun}
}

var irregular = map[string]string{
	"carry": "carried", "supply": "supplied", "try": "tried", "split": "split", "withdraw": "withdrew",
	"admit": "admitted", "cancel": "cancelled", "flag": "flagged", "freeze": "froze", "give": "gave", "leave": "left", "let": "let",
	"make": "made", "pay": "paid", "permit": "permitted", "run": "ran", "send": "sent", "set": "set", "stop": "stopped", "sweep": "swept",
	"take": "took", "unfreeze": "unfroze", "verify": "verified", "write": "wrote",
}

// Past puts the first word of a wording into the past tense.
func Past(words string) string {
	verb, rest, _ := strings.Cut(words, " ")
	if form, found := irregular[verb]; found {
		return form + " " + rest
	}
	return strings.TrimSuffix(verb, "e") + "ed " + rest
}
