// Package screening has no code. The folders below it do the part of sanctions screening and transaction monitoring that needs files
// or personal data in the clear. They parse lists (list), compare names (match), check parties and payments (screener), evaluate
// monitoring rules (monitor), and show cases and reports (cases, identified).
//
// The cases themselves, and what a case stops, belong in fsm/screening.
package screening
