package operator

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"coffer/fsm/identity/rbac"
)

// PrintRoles writes the table that routes and commands of VirtuOZ ask.
func PrintRoles(out io.Writer) error {
	table := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintf(table, "PERMISSION\t%s\tALLOWS TO\n", strings.Join(rbac.Roles, "\t"))
	for _, p := range rbac.All() {
		row := []string{p.Name}
		for _, role := range rbac.Roles {
			switch {
			case slices.Contains(p.StepUp, role):
				row = append(row, "2F")
			case p.Grants(role):
				row = append(row, "yes")
			default:
				row = append(row, "-")
			}
		}
		fmt.Fprintln(table, strings.Join(append(row, p.Doc), "\t"))
	}
	fmt.Fprintln(table, "\n2F: with a second factor that is not older than 5 minutes. Customers reach only what is their own.")
	return table.Flush()
}
