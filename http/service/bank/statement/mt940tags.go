package statement

import (
	"regexp"
	"strings"
)

var mtSEPATagInside = regexp.MustCompile(`(` + mtSEPATags + `)\+`)

// isRemittance reports whether a subfield is one of those that carry the SEPA tags and the payer's text.
func (f mtSubfield) isRemittance() bool {
	return f.number[0] == '2' || f.number >= "60" && f.number <= "65"
}

// alignTags cuts the subfields anew, so that each SEPA tag begins one. Some banks write the tags one
// behind the other and cut the whole by length. What follows SVWZ+ is the payer's, so no tag is looked for there.
func alignTags(fields []mtSubfield) (aligned []mtSubfield) {
	var whole strings.Builder
	for _, f := range fields {
		if f.isRemittance() {
			whole.WriteString(f.value)
		}
	}
	text := whole.String()
	tags := bankTags(text)
	from, end := 0, 0
	for _, f := range fields {
		if !f.isRemittance() {
			aligned = append(aligned, f)
			continue
		}
		end += len(f.value)
		for len(tags) > 0 && tags[0][1] <= end {
			if tags[0][0] > from {
				aligned = append(aligned, mtSubfield{number: f.number, value: text[from:tags[0][0]]})
				from = tags[0][0]
			}
			tags = tags[1:]
		}
		to := end
		if len(tags) > 0 {
			to = min(end, tags[0][0]) // a tag that the bank has cut in two goes to the next subfield
		}
		f.value = text[from:to]
		aligned = append(aligned, f)
		from = to
	}
	return aligned
}

// bankTags returns where the tags begin and end, up to and including the one of the payer's text.
// A text that begins with no tag has none.
func bankTags(text string) [][]int {
	if !mtSEPATag.MatchString(text) {
		return nil
	}
	tags := mtSEPATagInside.FindAllStringIndex(text, -1)
	for i, tag := range tags {
		if text[tag[0]:tag[1]] == "SVWZ+" {
			return tags[:i+1]
		}
	}
	return tags
}

// mtLineSize is how many characters fill a line of :86:, so that the next one continues it.
const mtLineSize = 65

// plainEndToEnd returns what follows EREF+ in a :86: that has SEPA tags and no subfields. It may begin with a code of transaction.
func plainEndToEnd(lines []string) string {
	var whole strings.Builder
	for _, line := range lines {
		whole.WriteString(line)
		if len(line) < mtLineSize-len(":86:") {
			whole.WriteString("\n")
		}
	}
	text := strings.TrimLeft(whole.String(), "0123456789 \n")
	tags := bankTags(text)
	for i, tag := range tags {
		if text[tag[0]:tag[1]] != "EREF+" {
			continue
		}
		if i+1 < len(tags) {
			return strings.ReplaceAll(text[tag[1]:tags[i+1][0]], "\n", "")
		}
		if words := strings.Fields(text[tag[1]:]); len(words) > 0 { // Text without a tag may follow the id.
			return words[0]
		}
	}
	return ""
}
