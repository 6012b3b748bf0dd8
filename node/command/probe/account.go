package probe

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"coffer/http/api"
	"coffer/http/service/bank/statement"
	"coffer/node/exit"
)

// Account is one that an operator lends to a test: a person's, or the words of a module's credential.
type Account struct {
	Email, Password string
	Words           []string
}

// ReadAccounts reads lines such as "payer ann@example.org correct horse": whom an account
// is for, its address, and its password up to the end of the line. The line of a module
// with a credential has its name and the words of that, such as "ledger KEY".
func ReadAccounts(file io.Reader) (map[string]*Account, error) {
	const maxBytes = 1 << 20
	accounts := map[string]*Account{}
	err := statement.EachLine(io.LimitReader(file, maxBytes), func(number int, line string) error {
		who, rest := cutWord(line)
		if who == "" || strings.HasPrefix(who, "#") {
			return nil
		}
		account, form := readAccount(strings.ToLower(who), rest)
		if account == nil {
			return fmt.Errorf("line %d of the --accounts file must have the form %s, with your own values for the words in capitals", number, form)
		}
		accounts[strings.ToUpper(who)] = account
		return nil
	})
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	return accounts, nil
}

func cutWord(text string) (word, rest string) {
	text = strings.TrimSpace(text)
	end := strings.IndexFunc(text, unicode.IsSpace)
	if end < 0 {
		return text, ""
	}
	return text[:end], strings.TrimSpace(text[end:])
}

// readAccount returns nil and the right form for a line that has another.
func readAccount(who, rest string) (account *Account, form string) {
	all := walks()
	at := slices.IndexFunc(all, func(w api.Walk) bool { return w.Module == who && w.Credential != nil })
	if at < 0 {
		email, password := cutWord(rest)
		if password == "" {
			return nil, `"payer EMAIL PASSWORD" (or with payee or admin as its first word)`
		}
		return &Account{Email: email, Password: password}, ""
	}
	words, names := strings.Fields(rest), all[at].Credential
	required := slices.DeleteFunc(slices.Clone(names), isOptional)
	if len(words) != len(required) && len(words) != len(names) {
		return nil, `"` + lineOf(&all[at]) + `"`
	}
	return &Account{Words: words}, ""
}

func isOptional(name string) bool { return strings.HasPrefix(name, "[") }

// lineOf is the form of a module's line in the file of accounts.
func lineOf(w *api.Walk) string {
	return w.Module + " " + strings.ReplaceAll(strings.Join(w.Credential, " "), "] [", " ")
}
