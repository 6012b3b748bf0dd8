package http

import (
	"coffer/fsm/ledger/book"
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/console/books"
	"coffer/http/console/screening"
	"coffer/http/console/tasks"
	"coffer/http/ledger"
	"coffer/http/mypayverse"
	"coffer/http/qash"
	"coffer/http/service/testbed"
	"coffer/http/vaultspay"
	"coffer/http/virtuoz"
)

// surfaces lists every surface. The first one answers shared paths that no other
// claims.
var surfaces = []struct {
	api     func(api.Services) api.Surface
	console func(api.Services) console.Part // nil without pages for staff
	purpose string
}{
	{aevion.New, aevion.Console, "Consumers' wallets, with transfers, merchants, reputation, votes and charity"},
	{qash.New, qash.Console, "Accounts for the users of fintech partners, with identity checks and currency exchange"},
	{vaultspay.New, vaultspay.Console, "A card programme, with controls, authorizations and disputes"},
	{virtuoz.New, virtuoz.Console, "Escrow with compliance, content, a helpdesk and crypto custody"},
	{mypayverse.New, mypayverse.Console, "Deposits and payouts of an ERC-20 token"},
	{ledger.New, nil, "Any product of your own: accounts, postings, holds and statements"},
}

// Trials are how operators try the surfaces of a running server.
var Trials = []api.Trial{aevion.Trial, ledger.Trial, qash.Trial, vaultspay.Trial, virtuoz.Trial, mypayverse.Trial}

// Surfaces makes every surface, those that are off included.
func Surfaces(s api.Services) []api.Surface { return surfacesWith(s, nil) }

// surfacesWith gives the ledger API its test routes, unless tests is nil.
func surfacesWith(s api.Services, tests testbed.Testbed) []api.Surface {
	all := make([]api.Surface, len(surfaces))
	for i, surface := range surfaces {
		all[i] = surface.api(s)
		if tests != nil && all[i].Name == book.Platform {
			all[i] = ledger.NewWithTestbed(s, tests)
		}
		all[i].Purpose = surface.purpose
	}
	return all
}

// console makes the web console with the pages of the books, the bank, screening and all surfaces.
func (s *Server) console() api.Surface {
	o := s.options.Console
	o.Services, o.Surfaces = s.options.Services, s.On
	o.Reasons = func() []string { return s.options.Reasons(RoleAny) }
	o.Off = s.off
	o.Chosen = s.isChosen
	for _, surface := range surfaces {
		if surface.console == nil {
			continue
		}
		if part := surface.console(o.Services); part.Platform != "" {
			o.Parts = append(o.Parts, part)
		}
	}
	o.Parts = WithCommonParts(o.Services, o.Parts)
	return console.New(o)
}

// WithCommonParts puts the parts of the console that are about all APIs before those of some surfaces.
func WithCommonParts(s api.Services, ofSurfaces []console.Part) []console.Part {
	common := []console.Part{books.Part(s, ofSurfaces), bank.Part(), screening.Part(), tasks.Part()}
	return append(common, ofSurfaces...)
}
