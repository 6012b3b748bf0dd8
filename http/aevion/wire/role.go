package wire

// RoleUser is the role that the contract shows of everybody.
const RoleUser = "USER"

// ServiceKey is the scheme of ZTIDE_SERVICE_KEY, with which the operator's own services call.
const ServiceKey = "serviceKey"
