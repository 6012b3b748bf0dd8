package issuing

// Status is where a card stands in its life.
type Status string

// The statuses.
const (
	Ordered    Status = "PENDING"
	InProgress Status = "ISSUANCE_IN_PROGRESS"
	Arrived    Status = "PENDING_VERIFICATION"
	Active     Status = "ACTIVE"
	Frozen     Status = "FREEZE"
	Blocked    Status = "BLOCK"
	Closed     Status = "CLOSED"
	Expired    Status = "EXPIRED"
)

// Ended tells that the card will never pay again.
func (s Status) Ended() bool { return s == Closed || s == Expired }
