package statement

import (
	"regexp"
	"slices"
	"strings"
)

// maxOthers is how many further names, and how many further ids, a payment keeps. ISO 20022 has fewer roles.
const maxOthers = 32

var (
	camtOtherName = regexp.MustCompile(`^Rltd(Pties|Agts)/(\w+/){1,4}Nm$`)
	camtOtherID   = regexp.MustCompile(`^Rltd(Pties|Agts)/(\w+/){1,5}(BIC|BICFI|AnyBIC|BICOrBEI|BEI|LEI)$`)
)

// camtOther reads an element that names a further party or a bank of a payment, and leaves any other alone.
func (x *xmlReader) camtOther(d *Detail, path []byte) {
	switch {
	case !strings.HasPrefix(string(path), "Rltd"):
	case camtOtherName.Match(path):
		d.addName(x.text())
	case camtOtherID.Match(path):
		d.addID(x.text())
	}
}

func (d *Detail) addName(name string) { d.OtherNames = withLine(d.OtherNames, field(name)) }

func (d *Detail) addID(id string) { d.OtherIDs = withLine(d.OtherIDs, field(Compact(id))) }

func withLine(text, line string) string {
	lines := strings.Split(text, "\n")
	switch {
	case line == "" || len(lines) == maxOthers || slices.Contains(lines, line):
		return text
	case text == "":
		return line
	}
	return text + "\n" + line
}
