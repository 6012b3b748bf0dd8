package issuing

// Conversion is how far a virtual card has come on its way to plastic.
type Conversion string

// The steps of a conversion.
const (
	Applied   Conversion = "APPLIED"
	Approved  Conversion = "APPROVED"
	Rejected  Conversion = "REJECTED"
	Completed Conversion = "COMPLETED"
)
