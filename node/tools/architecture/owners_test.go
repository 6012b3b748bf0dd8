package architecture

import (
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// productUsers may import the domains of every payment API, because they list, wire or test them all.
// Apart from these, only an API's own folders in fsm/product and in http may import its domains.
const productUsers = "fsm/modules http node node/task TESTING"

// ownerExceptions is the one list of shared code that imports a payment API's domains all the same.
// It may only shrink. New shared code gets what it needs through a hook, or from a column of a table such as banks in fsm/payment.
var ownerExceptions = []ownerException{
	// These packages serve mainly one API.
	{"fsm/custody", allFiles, "virtuoz", "Its commands are VirtuOZ's, but MyPayVerse shares its states and amounts."},
	{"http/service/evm", allFiles, "mypayverse", "It signs and watches the transfers of the hot wallet."},
	{"http/service/markdown", allFiles, "virtuoz", "It renders the published texts."},
	{"http/service/screening/identified", allFiles, "virtuoz", "It copies customers and counterparties into a report."},
	{"http/service/travelrule", allFiles, "virtuoz", "It reads the records of the Travel Rule."},
	{"node/command/risk", allFiles, "aevion", "It trains the models that score card charges."},

	// These files of shared packages know one API or more.
	{"fsm/identity/sso", "signin.go", "virtuoz", "A sign-in changes the role of a member."},
	{
		"fsm/payment/unclaimed", "list.go mypayverse.go pay.go unclaimed.go virtuoz.go",
		"aevion mypayverse qash vaultspay virtuoz", "One rule says which money is unclaimed on all APIs.",
	},
	{"fsm/regulatory", "report.go", "virtuoz", "A report gets an event in its history."},
	{
		"http/admin", "approvals.go pause.go resume.go risk.go riskcharges.go users.go",
		"aevion vaultspay virtuoz", "Operators install risk models, find card holders, and resume payouts.",
	},
	{"http/console/screening", "routes.go subject.go", "mypayverse virtuoz", "A case shows its payment."},
	{"http/service/auditlog", "writers.go", "vaultspay", "A sentence names the owner of a numbered account."},
	{"http/service/bank/bankimport", "byhand.go byhanddeposits.go names.go", "vaultspay virtuoz", "A line names an account or a customer."},
	{"http/service/effects", "effects.go", "vaultspay", "A preview shows the number of an account."},
	{"http/service/mail", "drafts.go event.go office.go template.go", "virtuoz", "Mails follow from events and published templates."},
	{"http/service/screening/cases", "partyfacts.go paymentfacts.go", "mypayverse vaultspay virtuoz", "A case shows its party and its payment."},
	{"http/service/screening/screener", "identity.go payment.go round.go", "mypayverse vaultspay virtuoz", "It finds the parties and payments to screen."},
	{"node/command/operator", "roles.go", "virtuoz", "coffer roles prints the table of permissions."},
}

// exceptedFiles is how many files make use of ownerExceptions. Lower it when you remove one, and never raise it.
const exceptedFiles = 81

// allFiles is ownerException.files for a whole package.
const allFiles = "*"

// ownerException lets some files of a folder import the domains of some APIs.
type ownerException struct {
	folder, files, apis, reason string
}

func (e ownerException) allows(s source, api string) bool {
	isListed := e.files == allFiles || slices.Contains(list(e.files), filepath.Base(s.path))
	return e.folder == s.folder && isListed && slices.Contains(list(e.apis), api)
}

// ownerOf returns the payment API that a domain belongs to, or an empty string for a shared package.
func ownerOf(imported string) string {
	rest, isProduct := strings.CutPrefix(imported, "coffer/fsm/product/")
	if !isProduct {
		return ""
	}
	api, _, _ := strings.Cut(rest, "/")
	return api
}

func isExcepted(s source, imported string) bool {
	return slices.ContainsFunc(ownerExceptions, func(e ownerException) bool { return e.allows(s, ownerOf(imported)) })
}

func (m module) checkOwner(importer, imported string) *violation {
	api := ownerOf(imported)
	if api == "" || m.covers(productUsers+" fsm/product/"+api+"/... http/"+api+"/...", importer) {
		return nil
	}
	return &violation{"owners", "This domain belongs to one payment API. Move what others need of it into a shared domain."}
}

func TestTheExceptionsForSharedCodeOnlyShrink(t *testing.T) {
	files := map[string]bool{}
	for _, e := range ownerExceptions {
		used := map[string]bool{}
		for _, s := range sources(t) {
			for _, imported := range s.imports() {
				if !s.test && e.allows(s, ownerOf(imported)) {
					files[s.path] = true
					used[filepath.Base(s.path)] = true
					used[ownerOf(imported)] = true
				}
			}
		}
		for _, name := range list(e.files + " " + e.apis) {
			if name != allFiles && !used[name] {
				t.Errorf("%s needs no exception for %s any more: take it off ownerExceptions", e.folder, name)
			}
		}
	}
	if len(files) != exceptedFiles {
		t.Errorf("%d shared files import a payment API's domain, and exceptedFiles says %d. That number may only fall", len(files), exceptedFiles)
	}
}

func TestEveryFolderOfProductsIsNamedAfterAnAPI(t *testing.T) {
	m := readModule(t)
	for _, s := range sources(t) {
		api := ownerOf(importPath(s.folder))
		if api != "" && !slices.Contains(m.surfaces, importPath(path.Join("http", api))) {
			t.Errorf("%s is in the folder %s, which is no API of http/surfaces.go", s.path, api)
		}
	}
}
