package books

import (
	"fmt"
	"strings"

	"coffer/fsm/identity"
)

// HasPartners reports whether a ledger is that of a payment API which keeps its customers' money in other ledgers, one for each partner.
func HasPartners(name string) bool {
	return name == identity.Qash || name == identity.VaultsPay || name == identity.MyPayVerse
}

// maxPartnersNamed is how many ledgers PartnersRemark lists.
const maxPartnersNamed = 10

// PartnersRemark tells whoever asks for a report on a ledger that HasPartners where the customers' money is. It takes the names
// of the partners' ledgers that have transactions, and is empty without any.
func PartnersRemark(platform string, partners []string) string {
	if len(partners) == 0 {
		return ""
	}
	names := strings.Join(partners[:min(len(partners), maxPartnersNamed)], ", ")
	if len(partners) > maxPartnersNamed {
		names += fmt.Sprintf(" and %d more", len(partners)-maxPartnersNamed)
	}
	return fmt.Sprintf("the customers' money is not in the ledger %s, but in those of its partners: %s. "+
		"Give one of them as --ledger, or leave --ledger out to report on all ledgers", platform, names)
}
