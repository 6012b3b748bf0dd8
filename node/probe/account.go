package probe

import (
	"fmt"
	"strings"

	"coffer/node/exit"
)

// Account is one that an operator lends to a test.
type Account struct{ Email, Password string }

// ReadAccounts reads lines such as "payer ann@example.org correct horse": whom an account
// is for, its address, and its password up to the end of the line.
func ReadAccounts(text string) (map[string]*Account, error) {
	accounts := map[string]*Account{}
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		who, rest, _ := strings.Cut(line, " ")
		email, password, complete := strings.Cut(strings.TrimSpace(rest), " ")
		if !complete {
			return nil, exit.Usage{Err: fmt.Errorf("line %d of the accounts is not like: payer ann@example.org PASSWORD", i+1)}
		}
		accounts[strings.ToUpper(who)] = &Account{email, strings.TrimSpace(password)}
	}
	return accounts, nil
}
