package contract

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity/kyc"
	"coffer/node"
	"coffer/store"
)

// handIn looks at its link before anything else, so roads need one of their own node.
const handIn = "POST /verify/{inquiryId}"

func openLink(t testing.TB, n *node.Node) (path string) {
	t.Helper()
	server, _ := qashPartner(t, n, "partner")
	user := store.ID(enrol(t, n, server, "pendingApplicant"))
	return "/verify/" + string(submit(t, n, server, kyc.OpenCase, kyc.Open{User: user}).ID)
}

// fetchOK sends a request that must answer 200. Its body is JSON unless the header says else.
func fetchOK(t *testing.T, method, url string, header http.Header, body string) []byte {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	maps.Copy(request.Header, header)
	response, answer, err := apiSend(request, body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("%s %s answers %.300s: %v", method, url, answer, err)
	}
	return answer
}

// sendPhoto fills in the form of a link.
func sendPhoto(t *testing.T, link, number, photo string) {
	t.Helper()
	const part = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n"
	form := fmt.Sprintf(part+part+part+"--b--", "documentType", "PA", "documentNumber", number, "front", photo)
	fetchOK(t, "POST", link, http.Header{"Content-Type": {"multipart/form-data; boundary=b"}}, form)
}

func TestAPhotoOfSeveralChunksIsSecretAndComesBackOnTheRecord(t *testing.T) {
	t.Parallel()
	const seeded = "SEEDED12345"
	dir := t.TempDir()
	n := startAPIIn(t, dir, nil)
	photo := "\xff\xd8\xff" + strings.Repeat(seeded, file.ChunkSize/10)
	sendPhoto(t, n.URL()+openLink(t, n), seeded, photo)
	if log, err := os.ReadFile(filepath.Join(dir, "raft.db")); err != nil || len(log) < len(photo) || bytes.Contains(log, []byte(seeded)) {
		t.Errorf("the log of %d bytes does not hold the document encrypted: %v", len(log), err)
	}

	ana := qashAccount(t, n, "ana").Header
	var list struct {
		Data struct {
			Inquiries []struct{ Documents []struct{ URL string } }
		}
	}
	if err := json.Unmarshal(fetchOK(t, "GET", n.URL()+"/api/v1/admin/qash/kyc", ana, ""), &list); err != nil {
		t.Fatal(err)
	}
	path := list.Data.Inquiries[0].Documents[0].URL
	if got := fetchOK(t, "GET", n.URL()+path, ana, ""); string(got) != photo {
		t.Errorf("%d bytes were sent, %d others come back", len(photo), len(got))
	}
	look(t, n, func(v *store.View) {
		if !slices.ContainsFunc(fsm.Audit(v, 0, 100), func(r fsm.AuditRecord) bool { return bytes.Contains(r.Input, []byte(path)) }) {
			t.Error("the look is on no record")
		}
	})
	checkHealth(t, n)
}

// The sandbox passes two states in one command.
func TestAPartnerHearsOfEachStateOfAnInquiry(t *testing.T) {
	t.Parallel()
	n, shop := startAPI(t, nil), newReceiver(t)
	partner, user := qashAccount(t, n, "partner").Header, qashAccount(t, n, "pending").Vars["pending"]
	fetchOK(t, "PUT", n.URL()+"/api/v1/partner/webhook", partner, `{"url":"`+shop.URL+`/ok"}`)
	fetchOK(t, "POST", n.URL()+"/api/v1/partner/kyc", partner, `{"userId":"`+user+`","firstName":"Ana","lastName":"Fail","email":"ana@example.org"}`)
	for _, status := range []string{"created", "failed"} {
		eventually(t, "the partner hears of "+status, func() bool {
			return slices.ContainsFunc(shop.at("/ok"), func(r received) bool {
				return r.Type == "kyc.updated" && r.Data["userId"] == user && r.Data["status"] == status
			})
		})
	}
}
