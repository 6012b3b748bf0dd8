package issuing

// Incident is what has happened to a card.
type Incident string

// The incidents.
const (
	Lost        Incident = "LOST"
	Stolen      Incident = "STOLEN"
	Fraud       Incident = "FRAUD"
	NotReceived Incident = "NOT_RECEIVED"
	Damaged     Incident = "DAMAGED"
	Outdated    Incident = "EXPIRED"
	Other       Incident = "OTHER"
)
