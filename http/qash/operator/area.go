// Package operator is what the people do who run the platform (contract, section 6). All
// that they change stands on the record of operators.
package operator

import (
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/qash/wire"
)

type area struct {
	api.Services
	keys *auth.Keys
}

// New makes the area.
func New(s api.Services, keys *auth.Keys) api.Area {
	a := &area{s, keys}
	return wire.Area("qash-operator", "/api/v1/admin/qash", "Operator", a.partnerRoutes(), a.keyRoutes(), a.userRoutes(), a.payoutRoutes(), a.entryRoutes())
}
