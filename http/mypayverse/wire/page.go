package wire

// Paging asks for one page of a list.
type Paging struct {
	Page  *int `query:"page" validate:"min=1,max=1000000000" doc:"Default 1"`
	Limit *int `query:"limit" validate:"min=1" doc:"Default 10; more than 100 is 100"`
}

// Page says where in a list an answer stands.
type Page struct {
	Page       int `json:"page"`
	Limit      int `json:"limit"`
	Total      int `json:"total"`
	TotalPages int `json:"totalPages"`
}

// Of is the page within so many rows.
func (in Paging) Of(total int) Page {
	p := Page{Page: 1, Limit: 10, Total: total}
	if in.Page != nil {
		p.Page = *in.Page
	}
	if in.Limit != nil {
		p.Limit = min(*in.Limit, 100)
	}
	p.TotalPages = (total + p.Limit - 1) / p.Limit
	return p
}

// Skipped is how many rows stand before the page.
func (p Page) Skipped() int { return (p.Page - 1) * p.Limit }
