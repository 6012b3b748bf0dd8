package bankimport

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/bank/statement"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// PlannedRow is what a dry run has made of one line of a file, or of one payout that the file ends.
type PlannedRow struct {
	Key      string        // the same in each import of the file
	Party    string        `json:",omitempty"`
	Account  string        `json:",omitempty"` // of the party
	Text     string        `json:",omitempty"`
	Amount   ledger.Amount // below zero for a debit
	Currency string
	Effect   payment.RowEffect
	Waits    string `json:",omitempty"` // the reason
	// Reference is the pay-in reference that the line names. Screening may let it be credited later.
	Reference string `json:",omitempty"`
	// Pays is the payout that the row is taken to debit, as a part of a sum. Its Effect lacks that if it changes no status.
	Pays string `json:",omitempty"`
}

// Plan has a row for all that a file would book, let wait or skip.
type Plan []PlannedRow

// Keep stores a plan for nine days, encrypted, with the largest amount first. Equal plans get equal ids.
func (i Importer) Keep(ctx context.Context, by fsm.Actor, plan Plan) (payment.PlanID, error) {
	slices.SortStableFunc(plan, func(a, b PlannedRow) int { return cmp.Compare(max(b.Amount, -b.Amount), max(a.Amount, -a.Amount)) })
	var packed bytes.Buffer
	packer := gzip.NewWriter(&packed)
	for row := range plan {
		line, err := json.Marshal(&plan[row])
		if err != nil {
			return "", fmt.Errorf("encode the plan of a file: %w", err)
		}
		_, _ = packer.Write(append(line, '\n')) // A buffer takes every write.
	}
	_ = packer.Close()
	bundle, err := screener.Keep(ctx, i.Proposer, i.Personal, fsm.Origin{Actor: by}, packed.Bytes())
	return payment.PlanID(fmt.Sprintf("%s %d %d", bundle.Hash, bundle.Chunks, len(plan))), err
}

// ErrPlanGone means that a plan is no longer stored.
var ErrPlanGone = errors.New("the preview of what the bank file would book is no longer stored")

// ReadPlan returns up to limit rows of a stored plan from an index on, and how many rows it has in all.
func ReadPlan(v *store.View, keys *personal.Keys, id payment.PlanID, from, limit int) (rows Plan, all int, err error) {
	var bundle screening.Bundle
	if _, err := fmt.Sscan(string(id), &bundle.Hash, &bundle.Chunks, &all); err != nil {
		return nil, 0, ErrPlanGone
	}
	packed, isKept, err := screener.Kept(v, keys, bundle)
	if err != nil || !isKept {
		return nil, 0, cmp.Or(err, ErrPlanGone)
	}
	text, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, 0, err
	}
	const maxRowBytes = 1 << 20
	lines := bufio.NewScanner(text)
	lines.Buffer(nil, maxRowBytes)
	for index := 0; len(rows) < limit && lines.Scan(); index++ {
		if index < from {
			continue
		}
		var row PlannedRow
		if err := json.Unmarshal(lines.Bytes(), &row); err != nil {
			return nil, 0, err
		}
		rows = append(rows, row)
	}
	return rows, all, lines.Err()
}

// WholePlan is the limit with which ReadPlan returns all rows.
const WholePlan = 1 << 30

func (p Plan) digests() map[string]uint64 {
	byKey := make(map[string]uint64, len(p))
	for i := range p {
		byKey[p[i].Key] = p[i].Effect.Digest()
	}
	return byKey
}

// agreedDebit says in which form a plan has the debit of a payout. The zero value is none.
type agreedDebit int

const (
	asLineOfFile agreedDebit = iota + 1
	asPartOfWaitingLine
)

// debits is keyed by the digits of the payouts' ids.
func (p Plan) debits() map[string]agreedDebit {
	byPayout := map[string]agreedDebit{}
	for i := range p {
		switch row := &p[i]; {
		case row.Amount < 0 && strings.HasPrefix(row.Key, lineKey): // A plan of version 5 has only the Effect.
			byPayout[cmp.Or(row.Pays, statement.FindPayout(string(row.Effect.Payout)))] = asLineOfFile
		case row.Pays != "":
			byPayout[row.Pays] = asPartOfWaitingLine
		}
	}
	return byPayout
}

// Allows reports whether a later plan of the same file books nothing that this one lacks.
func (p Plan) Allows(later Plan) bool {
	agreed, debits := p.digests(), p.debits()
	return !slices.ContainsFunc(later, func(row PlannedRow) bool {
		digest := row.Effect.Digest()
		return digest != 0 && digest != agreed[row.Key] || row.Pays != "" && debits[row.Pays] == 0
	})
}

// loadPlan reads what the import is tied to. If that is gone, nothing counts as agreed, and every line waits.
func (j *job) loadPlan() error {
	if j.Follows == "" {
		return nil
	}
	return j.view(func(v *store.View) error {
		plan, _, err := ReadPlan(v, j.Personal, j.Follows, 0, WholePlan)
		j.agreed = plan.digests()
		j.agreedDebits = plan.debits()
		if errors.Is(err, ErrPlanGone) {
			return nil
		}
		return err
	})
}

// planFor ties the rows of a step, which have these keys.
func (j *job) planFor(keys []string) payment.Plan {
	plan := payment.Plan{Wanted: j.Planned != nil, File: j.allowed}
	if j.agreed == nil {
		return plan
	}
	for _, key := range keys {
		plan.Agreed = append(plan.Agreed, j.agreed[key])
	}
	return plan
}

// planLine adds an item to the plan that is being made.
func (j *job) planLine(it *item, credit payment.Credit, effect payment.RowEffect) {
	d := detailsOf(it.detail())
	row := PlannedRow{Key: it.key(), Party: d.Name, Account: d.Account, Text: d.Text, Amount: it.amount(), Currency: it.entry.Currency, Effect: effect}
	if !credit.Repeated && !credit.Ended {
		row.Waits = credit.Reason
	}
	if it.named != nil {
		row.Reference = it.named.reference
	}
	if it.part != nil && it.part.Inferred && it.amount() < 0 {
		row.Pays = it.part.EndToEnd
	}
	*j.Planned = append(*j.Planned, row)
}

// lineKey begins the key of each row for a line of the file.
const lineKey = "line "

// key does not depend on how the state splits other entries into parts.
func (it *item) key() string {
	if it.part == nil {
		return fmt.Sprint(lineKey, it.ordinal)
	}
	return fmt.Sprint(lineKey, it.ordinal, " ", it.part.Position)
}

// followPayouts adds the payouts that a step ends to the plan that is being made, and tells of those that have departed from one.
func (j *job) followPayouts(keys []string, f payment.Followed) error {
	for _, row := range f.Departed {
		j.result.note("The %s is not booked, because the payout has changed since this file was approved. "+
			"Check the payout, and import the file again if it still applies.", keys[row])
	}
	if len(f.Effects) == 0 {
		return nil
	}
	return j.view(func(v *store.View) error {
		for row, effect := range f.Effects {
			p, ends := payment.Get(v, j.Tenant, effect.Payout)
			if !ends {
				continue
			}
			planned := PlannedRow{Key: keys[row], Amount: p.Amount, Currency: p.Currency, Effect: effect}
			if effect.Status == payment.Settled {
				planned.Amount = -p.Amount
			}
			*j.Planned = append(*j.Planned, planned)
		}
		return nil
	})
}
