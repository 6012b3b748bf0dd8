package console

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/secret"
	"coffer/store"
)

// lineCost is what decoding and decrypting a line takes of recordBudget.
const lineCost = 4

func operatorLines(v *Visit, below uint64) iter.Seq2[uint64, recordLine] {
	return func(yield func(uint64, recordLine) bool) {
		number, _ := fsm.AuditLength(v.View)
		if below > 0 {
			number = min(number, below-1)
		}
		for ; number > 0; number-- {
			r := fsm.Audit(v.View, number-1, 1)[0]
			line := v.operatorLine(r)
			if line.cost = lineCost + len(r.Input)/128; !yield(number, line) {
				return
			}
		}
	}
}

// nodeNotes are the actions without a command that concern no customer.
var nodeNotes = []string{"backup", "verify", "transfer", "promote", "demote", "remove", "membership"}

func (v *Visit) operatorLine(r fsm.AuditRecord) recordLine {
	command, _, _ := strings.Cut(r.Command, "/")
	domain, verb, _ := strings.Cut(command, ".")
	line, ofNodes := recordLine{action: Words(domain + ": " + verb), at: r.Time}, domain == "system" || domain == "settings"
	var note fsm.Note
	var update settings.Update
	var closing book.Closing
	switch {
	case r.Command == fsm.RecordAction.Name && store.Decode(r.Input, &note) == nil:
		line.action, line.about, ofNodes = Words(note.Action), note.About, slices.Contains(nodeNotes, note.Action)
		if note.Action == "transfer" {
			line.action = "Change of leader"
		}
	case r.Command == settings.UpdateSettings.Name && store.Decode(r.Input, &update) == nil:
		line.about = describeUpdate(update)
	case r.Command == book.ClosePeriod.Name && store.Decode(r.Input, &closing) == nil:
		line.action, line.about = "Closing of a period", closing.Ledger+" through "+closing.Through.String()
	default:
		line.about = v.describeInput(r)
	}
	if v.console.apart(r.Actor.Tenant) || !ofNodes && !v.Holds(identity.Auditor) {
		return recordLine{}
	}
	line.who, line.user = v.operatorName(r.Actor)
	line.reason = v.People.Text(r.Reason)
	if r.Second != "" {
		line.who += " and " + r.Second
	}
	if r.Refused != "" {
		line.refused = "Refused: " + strings.ToLower(Words(r.Refused))
	}
	return line
}

// operatorName resolves a user's id only where the console has vouched for it: at the
// admin socket a name is a claim.
func (v *Visit) operatorName(who fsm.Actor) (name, user string) {
	if who.From == fromConsole || who.Tenant != "" {
		if name := v.Name(identity.AEVION, store.ID(who.ID)); name != who.ID {
			return name, who.ID
		}
	}
	return fsm.Signature(who), ""
}

func describeUpdate(update settings.Update) string {
	changes := make([]string, len(update.Changes))
	for i, c := range update.Changes {
		if changes[i] = c.Name + " to " + settingText(c.Name, c.Text); c.Reset {
			changes[i] = c.Name + " to its default"
		}
	}
	return strings.Join(changes, ", ")
}

func (v *Visit) describeInput(r fsm.AuditRecord) string {
	const longest = 2 << 10
	elsewhere := byteSize(int64(len(r.Input))) + ": see coffer audit list"
	if len(r.Input) > longest {
		return elsewhere
	}
	text, err := v.console.Node.Describe(r.Command, r.Input)
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var input any
	if err != nil || decoder.Decode(&input) != nil {
		return elsewhere
	}
	return strings.Join(readableMembers("", input), ", ")
}

// readableMembers lists what JSON says to a person: no credential, ciphertext or bytes.
func readableMembers(name string, value any) (list []string) {
	if slices.ContainsFunc([]string{"hash", "secret", "token", "wrapped"}, func(word string) bool { return strings.Contains(strings.ToLower(name), word) }) {
		return nil
	}
	switch value := value.(type) {
	case map[string]any:
		for _, member := range slices.Sorted(maps.Keys(value)) {
			list = append(list, readableMembers(member, value[member])...)
		}
	case []any:
		for _, item := range value {
			if _, isByte := item.(json.Number); !isByte {
				list = append(list, readableMembers(name, item)...)
			}
		}
	case string:
		if _, sealed := secret.KeyOf(value); !sealed && value != "" {
			list = []string{name + " " + value}
		}
	case json.Number, bool:
		list = []string{fmt.Sprint(name, " ", value)}
	}
	return list
}

func administratorLines(v *Visit, below uint64) iter.Seq2[uint64, recordLine] {
	return func(yield func(uint64, recordLine) bool) {
		for number, row := range identity.AuditRows(v.View, identity.AEVION, identity.MoneyTrail, below) {
			if !yield(number, v.administratorLine(row)) {
				return
			}
		}
	}
}

// administratorLine is what a user did to another one, asked approval for, or did while
// they hold a role now.
func (v *Visit) administratorLine(row identity.AuditRow) recordLine {
	if row.ID == "" {
		return recordLine{}
	}
	actor, known := identity.Get(v.View, identity.AEVION, cmp.Or(row.Actor, row.User))
	if !known || row.Actor == "" && !strings.HasPrefix(row.Action, "approval_") && len(identity.RolesOf(v.View, actor)) == 0 {
		return recordLine{cost: lineCost / 2}
	}
	line := recordLine{action: Words(row.Action), who: v.Name(identity.AEVION, actor.ID), user: string(actor.ID), at: row.At, cost: lineCost}
	about := []string{v.Name(identity.AEVION, row.User) + " (" + string(row.User) + ")"}
	for _, d := range row.Details {
		switch {
		case d.Name == "reason":
			line.reason = v.People.Text(d.Text)
		case d.Name == "approvedBy":
			line.who += " and " + v.Name(identity.AEVION, store.ID(d.Text))
		case d.IsText:
			about = append(about, d.Name+" "+v.People.Text(d.Text))
		default:
			about = append(about, fmt.Sprint(d.Name, " ", d.Number))
		}
	}
	line.about = strings.Join(about, ", ")
	return line
}
