package audit

import (
	"bytes"
	"cmp"
	"fmt"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
)

// openBooks reads what the snapshot states, ahead of the entries. What is wrong with it waits for the check of the balances.
func (v *verification) openBooks() {
	v.balances, v.faults.stated = v.readBalances()
	stated, wrong := v.readStated()
	v.faults.stated = cmp.Or(v.faults.stated, wrong)
	v.books = rules.NewBooks(rules.Given{Stated: stated, Reread: v.reread, Cores: v.Cores})
	for _, balance := range v.balances {
		v.books.State(balance)
	}
}

// reread visits entries whose hashes have been checked.
func (v *verification) reread(from, to uint64, visit func(*rules.Entry)) {
	files := Verified{Size: v.manifest.size, Erased: v.books.Erased, dir: v.Dir, roots: v.roots}
	var e rules.Entry
	for index := from; index < to && v.faults.stated == nil; index++ {
		row, err := files.Row(index)
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			v.faults.stated = failedIO(err)
			return
		}
		e.Read(index, row)
		visit(&e)
	}
}

func brokenRule(f *rules.Fault) *Finding {
	if f == nil {
		return nil
	}
	wrong := found(ExitAccounts, f.Reason, f.Expected, f.Found)
	wrong.Index = f.Index
	if f.Reason == "balance_mismatch" {
		wrong.File = balancesFile
	}
	return wrong
}

// checkBalances reports what the rules have found.
func (v *verification) checkBalances() (string, *Finding) {
	broken := brokenRule(v.books.Finish())
	if wrong := cmp.Or(v.faults.stated, broken); wrong != nil {
		return "", wrong
	}
	if seal, isTrusted := v.books.TrustedSeal(); isTrusted {
		return fmt.Sprintf("in part: %d accounts, replayed from the seal at entry %d, which is taken on trust", len(v.balances), seal.Index), notMade
	}
	return fmt.Sprintf("%d accounts, replayed from the start", len(v.balances)), nil
}

// checkClosings wants the key of each closing, unless release 0.4 or an earlier one can have made the snapshot.
func (v *verification) checkClosings() (string, *Finding) {
	names, hasKeys := v.manifest.statedFiles()
	if !hasKeys && v.books.RecordsErasures {
		return "", unlisted(accountsFile)
	}
	if len(v.books.Closings) == 0 {
		return "the entries show no closed period", nil
	}
	derived := 0
	for _, c := range v.books.Closings {
		if hasKeys && !c.HasKey {
			return "", found(ExitAccounts, "closing_key_missing", "a key for checking the balances of every closed period", "none").in(names.closings).at(c.Index)
		}
		if c.IsDerived {
			derived++
		}
	}
	note := fmt.Sprintf("%d of %d recomputed, and no posting into a closed period", derived, len(v.books.Closings))
	if derived < len(v.books.Closings) {
		return "in part: " + note, notMade
	}
	return note, nil
}

// readBalances returns balances.jsonl if it has the root and the totals of the manifest.
func (v *verification) readBalances() ([]ledgerchain.Balance, *Finding) {
	key, wrong := readFile(v.Dir, sealKeyFile, new(bytes.Buffer))
	if len(key) != 32 {
		return nil, cmp.Or(wrong, damaged(sealKeyFile, "a file that is not 32 bytes long"))
	}
	v.sealKey = [32]byte(key)
	file, wrong := openFile(v.Dir, balancesFile)
	if wrong != nil {
		return nil, wrong
	}
	defer file.Close()
	stated, wrong := parseBalances(file)
	if wrong != nil {
		return nil, wrong
	}
	m := &v.manifest
	return stated, cmp.Or(checkRoot(stated, &v.sealKey, m.balances, m.balancesRoot), checkTotals(totalsOf(stated), m.totals))
}

func checkRoot(balances []ledgerchain.Balance, key *[32]byte, count uint64, root ledgerchain.Hash) *Finding {
	if expected, actual := describeTree(count, root), describeTree(uint64(len(balances)), ledgerchain.BalancesRoot(balances, key)); actual != expected {
		return found(ExitAccounts, "balances_root_mismatch", expected, actual)
	}
	return nil
}

func checkTotals(totals, stated []total) *Finding {
	if expected, actual := totalLines(totals), totalLines(stated); actual != expected {
		return found(ExitAccounts, "total_mismatch", fmt.Sprintf("%q", expected), fmt.Sprintf("%q", actual)).in(manifestFile)
	}
	for _, t := range totals {
		if t.positive.CmpAbs(t.negative) != 0 {
			return found(ExitAccounts, "unbalanced_total", "a sum of 0 in "+t.currency, fmt.Sprint(t.positive, t.negative))
		}
	}
	return nil
}
