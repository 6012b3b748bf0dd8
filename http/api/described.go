package api

// Parameter documents, for OpenAPI, a header, a cookie or a query parameter that is not a field of any input type. Its
// value is an optional string. Within one API, parameters with the same name must have the same description.
type Parameter struct {
	In   string // "query" or "cookie"; empty for a header
	Name string
	Doc  string
}

// These headers are used by routes of several APIs.
var (
	LastEventID = Parameter{Name: "Last-Event-ID", Doc: "The id of the last event that you have. The stream continues after it."}
	NextCursor  = Parameter{Name: "Coffer-Next-Cursor", Doc: "Where the next page of a CSV file begins. The last page has none."}
)

// Event documents, for OpenAPI, a group of event types whose data has the same schema.
type Event struct {
	Name    string   // such as "Payout", for the schema PayoutEvent; unique within one API
	Summary string   // says what has happened
	Types   []string // such as "payout.paid"
	Data    any      // a value of the type that Message.Data has
	Reply   any      // a value of the type that the receiver must respond with; nil if only the status code matters
}
