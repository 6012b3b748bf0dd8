package list

import (
	"strings"
	"testing"
)

const unFile = `<?xml version="1.0" encoding="UTF-8"?>
<CONSOLIDATED_LIST dateGenerated="2026-01-01"><INDIVIDUALS><INDIVIDUAL>
<FIRST_NAME>TEMUR </FIRST_NAME><SECOND_NAME>VORLANE</SECOND_NAME><REFERENCE_NUMBER>ZZi.001 </REFERENCE_NUMBER><NAME_ORIGINAL_SCRIPT>Темур Ворлане</NAME_ORIGINAL_SCRIPT>
<INDIVIDUAL_ALIAS><QUALITY>Good</QUALITY><ALIAS_NAME>Timur Vorlan; Tim Vorlan</ALIAS_NAME><DATE_OF_BIRTH>1980-02-01</DATE_OF_BIRTH></INDIVIDUAL_ALIAS>
<INDIVIDUAL_ALIAS><QUALITY>Low</QUALITY><ALIAS_NAME>Heron</ALIAS_NAME></INDIVIDUAL_ALIAS><INDIVIDUAL_ALIAS/>
<INDIVIDUAL_DATE_OF_BIRTH><TYPE_OF_DATE>EXACT</TYPE_OF_DATE><DATE>1971-03-14</DATE></INDIVIDUAL_DATE_OF_BIRTH>
<INDIVIDUAL_DATE_OF_BIRTH><TYPE_OF_DATE>APPROXIMATELY</TYPE_OF_DATE><YEAR>1975</YEAR></INDIVIDUAL_DATE_OF_BIRTH>
<INDIVIDUAL_DATE_OF_BIRTH><TYPE_OF_DATE>BETWEEN</TYPE_OF_DATE><FROM_YEAR>1960</FROM_YEAR><TO_YEAR>1962</TO_YEAR></INDIVIDUAL_DATE_OF_BIRTH>
<INDIVIDUAL_DOCUMENT><NUMBER>Diplomatic passport no. P4471902</NUMBER></INDIVIDUAL_DOCUMENT>
</INDIVIDUAL></INDIVIDUALS><ENTITIES><ENTITY><FIRST_NAME>QUILLMARK &amp; SONS</FIRST_NAME><REFERENCE_NUMBER>ZZe.001</REFERENCE_NUMBER>
<ENTITY_ALIAS><QUALITY>f.k.a.</QUALITY><ALIAS_NAME>Quillmark Bank</ALIAS_NAME></ENTITY_ALIAS></ENTITY></ENTITIES></CONSOLIDATED_LIST>`

const euFile = `<?xml version="1.0" encoding="UTF-8"?>
<export xmlns="http://eu.europa.ec/fpi/fsd/export"><sanctionEntity euReferenceNumber="EU.1.1" logicalId="13"><subjectType code="person" classificationCode="P"/>
<nameAlias firstName="Temur" middleName="" lastName="Vorlane" wholeName="" strong="true" logicalId="14"><regulationSummary numberTitle="1/2000"/></nameAlias>
<nameAlias wholeName="Heron" strong="false"/>
<birthdate circa="false" calendarType="GREGORIAN" birthdate="1971-03-14" year="1971"/><birthdate circa="true" year="1975"/>
<birthdate yearRangeFrom="1960" yearRangeTo="1962"/><birthdate calendarType="ISLAMIC" year="1391"/>
<identification identificationTypeCode="passport" number="P4471902"/></sanctionEntity>
<sanctionEntity logicalId="20"><remark>Wallet: 0x00112233445566778899aabbccddeeff00112233.</remark><subjectType code="enterprise"/><nameAlias wholeName="Quillmark Bank"/>
<identification identificationTypeCode="swiftbic" number="QUILZZXX"/></sanctionEntity><sanctionEntity logicalId="30"/></export>`

const ukFile = `<?xml version="1.0" encoding="utf-8"?>
<Designations><DateGenerated>01/01/2026</DateGenerated><Designation><UniqueID>ZZZ0001</UniqueID><Names>
<Name><Name6>Heron</Name6><NameType>Alias</NameType><AliasStrength>Low quality a.k.a</AliasStrength></Name>
<Name><Name1>Timur</Name1><Name6>VORLAN</Name6><NameType>Primary Name Variation</NameType></Name>
<Name><Name1>Temur</Name1><Name6>VORLANE</Name6><NameType>Primary name</NameType><AliasStrength>Low quality a.k.a</AliasStrength></Name></Names>
<NonLatinNames><NonLatinName><NameNonLatinScript>Темур Ворлане</NameNonLatinScript></NonLatinName></NonLatinNames><IndividualEntityShip>Individual</IndividualEntityShip>
<IndividualDetails><Individual><DOBs><DOB>04/03/1971</DOB><DOB>dd/mm/1975</DOB></DOBs><PassportDetails><Passport><PassportNumber>P 4471902</PassportNumber></Passport></PassportDetails>
<NationalIdentifierDetails><NationalIdentifier><NationalIdentifierNumber>99887766</NationalIdentifierNumber></NationalIdentifier></NationalIdentifierDetails></Individual></IndividualDetails></Designation>
<Designation><UniqueID>ZZZ0002</UniqueID><Names><Name><Name6>Quillmark Bank</Name6><NameType>Primary Name</NameType></Name></Names><IndividualEntityShip>Entity</IndividualEntityShip>
<OtherInformation>Wallets: (1) XBT: 1ExampLeAddressofNobody1234567</OtherInformation>
<EntityDetails><Entity><BusinessRegistrationNumbers><BusinessRegistrationNumber>(TIN): 556677001 (Nowhere), OGRN 1020304050607</BusinessRegistrationNumber></BusinessRegistrationNumbers></Entity></EntityDetails></Designation>
<Designation><UniqueID>ZZZ0003</UniqueID><Names><Name><Name6>SEA HERON</Name6><NameType>Primary Name</NameType></Name></Names><IndividualEntityShip>Ship</IndividualEntityShip></Designation></Designations>`

func TestTheListOfTheUN(t *testing.T) {
	equal(t, mustRead(t, unFile).Entries, []Entry{
		{
			ID: "ZZi.001", Type: Person, Names: names("TEMUR VORLANE", "Темур Ворлане", "Timur Vorlan", "Tim Vorlan", "weak: Heron"),
			Births: []Birth{{1971, 1971, 314}, {1973, 1977, 0}, {1960, 1962, 0}, {1980, 1980, 201}}, Identifiers: []Identifier{{Document, "P4471902"}},
		},
		{ID: "ZZe.001", Type: Company, Names: names("QUILLMARK & SONS", "Quillmark Bank")},
	})
}

func TestTheListOfTheEU(t *testing.T) {
	l := mustRead(t, euFile)
	equal(t, l.Entries, []Entry{
		{
			ID: "13", Type: Person, Names: names("Temur Vorlane", "weak: Heron"),
			Births: []Birth{{1971, 1971, 314}, {1973, 1977, 0}, {1960, 1962, 0}}, Identifiers: []Identifier{{Document, "P4471902"}},
		},
		{ID: "20", Type: Company, Names: names("Quillmark Bank"), Identifiers: []Identifier{{BIC, "QUILZZXX"}, {Address, "0x00112233445566778899aabbccddeeff00112233"}}},
	})
	equal(t, l.Skipped, 1)
}

func TestTheListOfTheUK(t *testing.T) {
	equal(t, mustRead(t, ukFile).Entries, []Entry{
		{
			ID: "ZZZ0001", Type: Person, Names: names("Temur VORLANE", "weak: Heron", "Timur VORLAN", "Темур Ворлане"),
			Births: []Birth{{1971, 1971, 304}, {1975, 1975, 0}}, Identifiers: []Identifier{{Document, "P 4471902"}, {Document, "99887766"}},
		},
		{
			ID: "ZZZ0002", Type: Company, Names: names("Quillmark Bank"),
			Identifiers: []Identifier{{Document, "556677001"}, {Document, "1020304050607"}, {Address, "1ExampLeAddressofNobody1234567"}},
		},
		{ID: "ZZZ0003", Type: Vessel, Names: names("SEA HERON")},
	})
}

func TestXMLIsReadInTheEncodingThatItNames(t *testing.T) {
	latin := strings.NewReplacer("UTF-8", "ISO-8859-1", "Temur", "T\xe9mur").Replace(euFile)
	equal(t, mustRead(t, latin).Entries[0].Names[0].Text, "Témur Vorlane")
}

func TestNotesInANameHideNoName(t *testing.T) {
	for text, want := range map[string][]string{
		"Quillmark Bank (QB)":                      {"Quillmark Bank (QB)", "Quillmark Bank"},
		"Temur Vorlane (original script: Темур В)": {"Temur Vorlane (original script: Темур В)", "Temur Vorlane", "Темур В"},
		"Темур Ворлане (Temur Vorlane; Tim V)":     {"Темур Ворлане", "Temur Vorlane", "Tim V"},
		"Temur Vorlane b) Tim Vorlan":              {"Temur Vorlane", "Tim Vorlan"},
		"Temur Vorlane, born 1 Jan. 1971 (a note)": {"Temur Vorlane"},
		`IMO 1234567 ("SEA HERON")`:                {`IMO 1234567 ("SEA HERON")`, "IMO 1234567", "SEA HERON"},
		"Quillmark (1999) Ltd":                     {"Quillmark (1999) Ltd", "Quillmark Ltd"},
		strings.Repeat("é", MaxName+1):             {strings.Repeat("é", MaxName)},
	} {
		var e Entry
		e.addNames(false, text)
		e.dropRepetitions()
		equal(t, e.Names, names(want...))
	}
}

func TestWordsAroundANumberHideNoNumber(t *testing.T) {
	for text, want := range map[string][]string{
		"AB 123456": {"AB123456"}, "ABC 123456": {"ABC123456", "123456"}, "12 34 567890": {"1234567890"}, "Nowhere B/002210": {"B002210"},
		"passport number SE 012820.": {"SE012820"}, "381110042 (expired 20160125)": {"381110042"}, "R00012098, Nowhere": {"R00012098"},
		"card number 4414": nil, "unknown": nil,
	} {
		var e Entry
		e.addNumbers(text)
		e.dropRepetitions()
		var got []string
		for _, id := range e.Identifiers {
			got = append(got, Plain(id.Text))
		}
		equal(t, got, want)
	}
}

func TestAnAliasIsWeakIfTheEUsRemarkSaysSo(t *testing.T) {
	const good = `<nameAlias wholeName="Temur Vorlane" strong="true"/>`
	for name, c := range map[string]struct{ others, remark, want string }{
		"low quality":                {good, "low quality alias", "weak: Abu Quillan"},
		"in other words":             {good, "(Low-quality a.k.a.)", "weak: Abu Quillan"},
		"good quality":               {good, "good quality alias", "Abu Quillan"},
		"a remark about two aliases": {good, "good quality alias; Quillan is a low quality alias", "Abu Quillan"},
		"the only name":              {"", "low quality alias", "Abu Quillan"},
	} {
		t.Run(name, func(t *testing.T) {
			alias := `<nameAlias wholeName="Abu Quillan" strong="true"><remark>` + c.remark + `</remark></nameAlias>`
			l := mustRead(t, `<export><sanctionEntity logicalId="8">`+alias+c.others+`</sanctionEntity></export>`)
			equal(t, l.Entries[0].Names[:1], names(c.want))
		})
	}
}
