package consoletest

import (
	"net/http"

	"coffer/http/service/page/pagetest"
)

// ImportList imports a sanctions list of the bank's own. Its rows have the columns id, type, name, birth and identifier.
func ImportList(b *pagetest.Bank, name, effect, rows string) {
	b.T.Helper()
	file := object{"name": name + ".csv", "content": []byte("id,type,name,birth,identifier\n" + rows + "\n")}
	in := object{"list": name, "effect": effect, "files": []object{file}}
	if err := b.Operator.Call(b.T.Context(), http.MethodPost, "/admin/v1/screening/import", in, new(object)); err != nil {
		b.T.Fatal(err)
	}
}
