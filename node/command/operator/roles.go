package operator

import (
	"io"
	"slices"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store/visible"
)

// PrintRoles writes the table that routes and commands of VirtuOZ ask.
func PrintRoles(out io.Writer) error {
	table := visible.NewTable(out)
	table.Row(slices.Concat([]string{"PERMISSION"}, rbac.Roles, []string{"ALLOWS TO"})...)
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
		table.Row(append(row, p.Doc)...)
	}
	table.Printf("\n2F: allowed only within 5 minutes after the user entered a second factor. Customers can access only their own data.\n")
	return table.Flush()
}
