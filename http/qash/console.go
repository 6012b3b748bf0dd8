package qash

import (
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/qash/staff"
)

// Console is what the surface adds to the console.
func Console(api.Services) console.Part {
	return console.Part{
		Platform: identity.Qash, Staff: []string{identity.QashOperator},
		Pages: []console.Page{staff.DocumentPage()}, Queues: staff.Queues(),
	}
}
