package staff

import (
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/console"
	custodyapi "coffer/http/virtuoz/custody"
)

// Clearing wants a fresh second factor of both people who clear a line of the bank.
var Clearing = console.Clearing{Named: funds.OwnerOfReference, Unclaimed: custodyapi.UnclaimedArea, Guard: func(spec *api.Spec) {
	spec.Permission = rbac.EnterTransaction
	spec.Rejections = spec.Rejections.And(rbac.Rejections...)
}}
