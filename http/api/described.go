package api

// Parameter describes, for OpenAPI, a header, a cookie or a part of the query that no input type has.
// Its value is a text and is optional. Within a surface, one name has one description.
type Parameter struct {
	In   string // "query" or "cookie"; empty for a header
	Name string
	Doc  string
}

// These headers belong to routes of several surfaces.
var (
	LastEventID = Parameter{Name: "Last-Event-ID", Doc: "The id of the last event that you have. The stream continues after it."}
	NextCursor  = Parameter{Name: "Coffer-Next-Cursor", Doc: "Where the next page of a CSV file begins. The last page has none."}
)

// Event describes, for OpenAPI, the types of events that have the same data.
type Event struct {
	Name    string   // such as "Payout", for the schema PayoutEvent; unique within a surface
	Summary string   // says what has happened
	Types   []string // such as "payout.paid"
	Data    any      // a value of the type that Message.Data has
	Reply   any      // a value of the type that the receiver must answer; nil if only its status counts
}
