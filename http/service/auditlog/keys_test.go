package auditlog

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/access"
	"coffer/store"
)

func TestAGrantAtMyPayVerseNamesWhoGetsIt(t *testing.T) {
	o := openOffice(t, fsm.NewestVersion)
	firm := o.NewFirm(true)
	vera, _ := firm.Hires("vera", access.Viewer)
	o.names[store.ID(vera.ID)] = "Vera"
	key := bank.By(o.Bank, firm.Actor, access.GrantAccess, firm.NewKey(access.Viewer)).Key

	var grantees []string
	for _, sentence := range o.sentences(Filter{Act: "access.grant"}) {
		_, grantee, _ := strings.Cut(sentence, " to ")
		grantees = append(grantees, grantee)
	}
	o.Equal(grantees, []string{"Vera", "the key " + string(key.ID)})
}
