package books

import (
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
)

// closingsPath is the route that closes a period. Only the console's own form reaches it: see console.Console.Area.
const closingsPath = "/closings"

// closingAreas has that route in the main console, where the accountants work.
func closingAreas(c *console.Console) []api.Area {
	if c.Root() != console.Prefix {
		return nil
	}
	spec := api.Spec{
		Auth: api.Bearer, Roles: accountants, Hidden: true, NoDryRun: true, Follows: true,
		Rejections: book.ClosePeriod.Rejects,
	}
	closePeriod := func(call *api.Call, in closingRequest) (books.PeriodView, error) {
		return books.CloseNamed(call, c.Services, in.Ledger, in.Day())
	}
	return []api.Area{c.Area(closingsPath, books.StaffCodes(), api.Post("", closePeriod, spec))}
}

type closingRequest struct {
	Ledger string `json:"ledger" validate:"required,max=200"`
	books.Closing
}
