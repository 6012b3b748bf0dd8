package dev

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/http/service/bank/banklink/double"
)

// maxDepositBytes keeps the text within the 140 characters of a transfer.
const maxDepositBytes = 140

var errDeposit = fmt.Errorf("a deposit is one line of UTF-8 with an amount and a text, such as 25.00 RF18539007547034, in up to %d bytes", maxDepositBytes)

// takeDeposits credits and removes each file in deposits/. Its name is the payer's. One that cannot be read stays.
func (b *playedBank) takeDeposits() error {
	entries, err := os.ReadDir(b.path(depositsDir))
	for _, entry := range entries {
		if !entry.Type().IsRegular() || strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		if failure := b.takeDeposit(entry); failure != nil {
			err = errors.Join(err, fmt.Errorf("a file in %s: %w", b.path(depositsDir), failure))
		}
	}
	return err
}

func (b *playedBank) takeDeposit(entry fs.DirEntry) error {
	info, err := entry.Info()
	if err != nil || info.Size() == 0 { // A shell makes the file before it writes.
		return err
	}
	if info.Size() > maxDepositBytes {
		return errDeposit
	}
	path := filepath.Join(b.path(depositsDir), entry.Name())
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	decimal, text, _ := strings.Cut(strings.TrimSpace(string(content)), " ")
	amount, isAmount := double.ReadAmount(decimal)
	if !isAmount || !isOneLine(text) || !isOneLine(entry.Name()) {
		return errDeposit
	}
	if err := os.Remove(path); err != nil {
		return err
	}
	b.Account.Book(double.Movement{Amount: amount, Payer: entry.Name(), Text: text})
	return nil
}

func isOneLine(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsGraphic(r) })
}
