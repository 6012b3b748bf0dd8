package audit

import (
	"bytes"
	"encoding/hex"
	"encoding/json/v2"
	"errors"
	"fmt"

	"coffer/ledgerchain"
)

// balanceCheck is a receiptCheck whose entry must be the closing that has a balance.
type balanceCheck struct {
	receiptCheck
	proof ledgerchain.BalanceProof
	leaf  ledgerchain.Hash
	path  []ledgerchain.Hash
}

// VerifyBalance checks the proof of one closing balance. Only a report that is OK has the Balance.
func VerifyBalance(policy *Policy, path string) *Report {
	var r Report
	var c balanceCheck
	r.run([]step{
		{"proof", func() (string, *Finding) { return "well-formed", readProof(path, "the proof of a balance", c.parse) }},
		{"checkpoint", func() (_ string, wrong *Finding) {
			c.tree, wrong = policy.accept(&r, path, c.Checkpoint)
			return r.signers(), wrong
		}},
		{"inclusion", c.checkInclusion}, {"content", c.checkContent}, {"balance", c.checkBalance},
	})
	if r.OK {
		r.Balance = &c.proof.ClosingBalance
	}
	return &r
}

// parse refuses unknown and repeated members, so the file shows nothing that is not proven.
func (c *balanceCheck) parse(text []byte) error {
	if err := json.Unmarshal(bytes.TrimPrefix(text, []byte("\uFEFF")), &c.proof, json.RejectUnknownMembers(true)); err != nil {
		return err
	}
	salt, err := hex.DecodeString(c.proof.Salt)
	if err != nil || len(salt) != ledgerchain.BlindSize {
		return errors.New("the field \"salt\" is not 32 hexadecimal digits")
	}
	c.leaf = c.proof.Leaf(salt)
	for _, digits := range c.proof.Path {
		hash, err := ledgerchain.ParseHash(digits)
		if err != nil {
			return fmt.Errorf("path: %w", err)
		}
		c.path = append(c.path, hash)
	}
	return c.receiptCheck.parse([]byte(c.proof.Receipt))
}

// checkBalance looks at the module too: users can write entries of any kind, but of no module of their choice.
func (c *balanceCheck) checkBalance() (string, *Finding) {
	text := func(object []byte, name string) string {
		value, _ := ledgerchain.Member(object, name)
		parsed, _ := ledgerchain.ParseString(value)
		return parsed
	}
	payload := ledgerchain.Row{Opening: c.Opening}.Payload()
	closing, _ := ledgerchain.Member(payload, "private")
	digits, _ := ledgerchain.Member(closing, "accounts")
	accounts, _ := ledgerchain.ParseInt(digits)
	root, err := ledgerchain.ParseHash(text(closing, "root"))
	if err != nil || c.entry.Kind != ledgerchain.KindClosing || text(payload, "module") != "audit" {
		return "", found(ExitAccounts, "not_a_closing", "the entry that closed a period, with its content", c.entry.Kind).at(c.Index)
	}
	if stated, proven := c.proof.Ledger+" through "+c.proof.Through, text(closing, "ledger")+" through "+text(closing, "through"); stated != proven {
		return "", found(ExitAccounts, "other_closing", stated, proven).at(c.Index)
	}
	if ledgerchain.CheckInclusion(c.path, uint64(accounts), root, c.proof.Index, c.leaf) != nil {
		return "", found(ExitTree, "balance_not_included", "a balance that was recorded when the period was closed", "another account, currency, amount or path").at(c.Index)
	}
	return "is one of the closing", nil
}

// describeBalance is a line for people, with the decimals in place.
func describeBalance(b *ledgerchain.ClosingBalance) string {
	sign, size := "", uint64(b.Balance)
	if b.Balance < 0 {
		sign, size = "-", -size
	}
	decimals := min(max(b.Decimals, 0), 18)
	digits := fmt.Sprintf("%0*d", decimals+1, size)
	if point := len(digits) - decimals; decimals > 0 {
		digits = digits[:point] + "." + digits[point:]
	}
	return fmt.Sprintf("%s in ledger %s had %s%s %s at the end of %s", b.Account, b.Ledger, sign, digits, b.Currency, b.Through)
}
