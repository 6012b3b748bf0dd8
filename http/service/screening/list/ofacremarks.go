package list

import (
	"regexp"
	"strings"
)

var (
	weakAlias     = regexp.MustCompile(`^[afn]\.k\.a\. '(.+)'$`)
	cryptoAddress = regexp.MustCompile(`Digital Currency Address - \S+ (\S+)`)
	swiftCode     = regexp.MustCompile(`^SWIFT/BIC (\S+)`)
	// documentNumber takes a number behind the kind of a person's or a company's document.
	documentNumber = regexp.MustCompile(`^(?:Diplomatic Passport|Passport|National ID No\.|Tax ID No\.|Cedula No\.|(?:Business )?Registration (?:Number|ID)|` +
		`Identification Number|Personal ID Card|Company Number|Legal Entity Number|V\.A\.T\. Number|Unified Social Credit Code \(USCC\)|` +
		`C\.U\.R\.P\.|R\.F\.C\.|D\.N\.I\.|SSN|(?:NIT|RUC|RIF) #) ([^(]+?)(?: \(| issued| expires|$)`)
)

// addRemarks takes dates of birth, weak aliases and identifiers from the remarks of an entry. It
// copies what it keeps, so that the remarks need not stay in memory.
func (e *Entry) addRemarks(remarks string) {
	for remark := range strings.SplitSeq(strings.TrimSuffix(strings.TrimSpace(remarks), "."), ";") {
		remark = strings.TrimPrefix(strings.TrimSpace(remark), "alt. ")
		if len(remark) < len("DOB 1971") { // No shorter one says anything.
			continue
		}
		if birth, is := strings.CutPrefix(remark, "DOB "); is {
			e.addBirth(birth)
		}
		if found := weakAlias.FindStringSubmatch(remark); found != nil {
			e.addName(true, strings.Clone(found[1]))
		}
		for _, form := range [...]struct {
			kind    string
			pattern *regexp.Regexp
		}{{Address, cryptoAddress}, {BIC, swiftCode}, {Document, documentNumber}} {
			if found := form.pattern.FindStringSubmatch(remark); found != nil {
				e.addIdentifier(form.kind, strings.Clone(found[1]))
			}
		}
	}
	e.addIMONumbers(remarks)
}
