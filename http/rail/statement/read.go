package statement

// Options say what a CSV file cannot say of itself. No other format heeds them.
type Options struct {
	Columns  string // which column holds what, where the header does not tell
	Currency string // of a file that has no column for it
}
