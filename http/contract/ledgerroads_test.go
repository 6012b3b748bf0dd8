package contract

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"

	ledger "coffer/http/ledger/client"
	"coffer/http/service/books"
)

// walkLargeBooks asks for financial statements with more lines than a PDF holds.
func walkLargeBooks(t *testing.T, c *apiContract) {
	n := startAPI(t, nil)
	key := ledgerKey(t, n, "shop")
	shop, err := ledger.New(ledger.Config{URLs: []string{n.URL()}, Key: key})
	if err != nil {
		t.Fatal(err)
	}
	var opening errgroup.Group
	opening.SetLimit(64)
	for i := range books.MaxPDFLines {
		opening.Go(func() error {
			sale := ledger.Posting{Debit: "tills:" + strconv.Itoa(i), Credit: "sales:" + strconv.Itoa(i), Amount: 1}
			for name, kind := range map[string]string{sale.Debit: "asset", sale.Credit: "revenue"} {
				if _, err := shop.OpenAccount(t.Context(), ledger.NewAccount{Name: name, Type: kind, Currency: "EUR"}); err != nil {
					return err
				}
			}
			_, err := shop.Post(t.Context(), ledger.NewTransaction{Postings: []ledger.Posting{sale}})
			return err
		})
	}
	if err := opening.Wait(); err != nil {
		t.Fatal(err)
	}
	for _, report := range []string{"income-statement", "balance-sheet"} {
		for query, status := range map[string]int{"format=pdf": http.StatusUnprocessableEntity, "format=pdf&depth=1": http.StatusOK} {
			request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, n.URL()+"/ledger/v1/"+report+"?"+query, nil)
			if err != nil {
				t.Fatal(err)
			}
			request.Header.Set("Authorization", "Bearer "+key)
			response, answer, err := apiSend(request, "")
			if err != nil {
				t.Fatal(err)
			}
			if response.StatusCode != status {
				t.Errorf("%s?%s answers %s: %.200s", report, query, response.Status, answer)
			}
			c.saw(t, "", request, "", response, answer)
		}
	}
}

// walkOutdatedScreening raises a hold whose screening was clear under the list before.
func walkOutdatedScreening(t *testing.T, c *apiContract) {
	b := openScreenedBooks(t)
	type made struct{ ID string }
	asked := must[made](t, b.client, "POST", "/screenings", b.key, `{"type":"company","name":"Example Trading"}`)
	hold := must[made](t, b.client, "POST", "/holds", b.key, `{"debit":"ann","credit":"sales","amount":100,"screening":"`+asked.ID+`"}`)
	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n")
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, b.url+"/holds/"+hold.ID+"/adjust", nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Authorization", "Bearer "+b.key)
	request.Header.Set("Content-Type", "application/json")
	road := apiRoad{t: t, contract: c, node: b.node}
	if _, answer := road.send(request, `{"amount":101}`); !strings.Contains(answer, `"screening_not_clear"`) {
		t.Errorf("the raise answers %s", answer)
	}
}
