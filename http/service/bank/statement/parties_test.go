package statement

import "testing"

func TestEveryPartyAndBankOfAPaymentIsKept(t *testing.T) {
	parties := nest("RltdPties", nest("InitgPty/Nm", "Starter"), nest("Dbtr", nest("Nm", "Ann"), nest("PstlAdr/TwnNm", "Ulm")),
		nest("UltmtDbtr/Pty", nest("Nm", "Behind Ann"), nest("Id/OrgId/AnyBIC", "BEHICY2N")), nest("UltmtCdtr/Nm", "Behind Us"))
	banks := nest("RltdAgts", nest("DbtrAgt/FinInstnId", nest("BIC", "NVORCY2N"), nest("Nm", "Their Bank")), nest("IntrmyAgt1/FinInstnId/BICFI", "MIDDUS33"))
	e := mustRead(t, camtOf(ntry("5", txDtls(parties, banks)))).Statements[0].Entries[0]
	noDiff(t, Detail{Name: "Ann", OtherNames: "Starter\nBehind Ann\nBehind Us\nTheir Bank", OtherIDs: "BEHICY2N\nNVORCY2N\nMIDDUS33"}, e.Detail)
}

func TestThePayersBankInAnMT940IsKept(t *testing.T) {
	for _, text := range []string{"166?00Credit?30NVORCY2N?31CY17?32Ann", "/CNTP/CY17/NVORCY2N/Ann/Nicosia/"} {
		var d Detail
		d.readField86([]string{text}, true)
		noDiff(t, []string{"Ann", "NVORCY2N"}, []string{d.Name, d.OtherIDs})
	}
}
