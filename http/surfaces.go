package http

import (
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/ledger"
	"coffer/http/mypayverse"
	"coffer/http/qash"
	"coffer/http/vaultspay"
	"coffer/http/virtuoz"
)

// surfaces lists every surface. The first one answers shared paths that no other
// claims.
var surfaces = []struct {
	api     func(api.Services) api.Surface
	console func(api.Services) console.Part // nil without pages for staff
}{
	{aevion.New, aevion.Console},
	{qash.New, qash.Console},
	{vaultspay.New, vaultspay.Console},
	{virtuoz.New, virtuoz.Console},
	{mypayverse.New, mypayverse.Console},
	{ledger.New, nil},
}

// Trials are how operators try the surfaces of a running server.
var Trials = []api.Trial{aevion.Trial}

// Surfaces makes every surface, those that are off included.
func Surfaces(s api.Services) []api.Surface {
	all := make([]api.Surface, len(surfaces))
	for i, surface := range surfaces {
		all[i] = surface.api(s)
	}
	return all
}

// console makes the web console with the pages of all surfaces.
func (s *Server) console() api.Surface {
	o := s.options.Console
	o.Services, o.Surfaces = s.options.Services, s.On
	o.Reasons = func() []string { return s.options.Reasons(RoleAny) }
	o.Off = s.off
	for _, surface := range surfaces {
		if surface.console == nil {
			continue
		}
		if part := surface.console(o.Services); part.Platform != "" {
			o.Parts = append(o.Parts, part)
		}
	}
	return console.New(o)
}
