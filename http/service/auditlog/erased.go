package auditlog

// writeErased names the entries at a path, and the holds and accounts that the same erasure has beside them.
func writeErased(s *sentence, path string) {
	holds, _ := s.in.value("Holds").([]string)
	accounts, _ := s.in.value("Accounts").([]string)
	separator := ""
	if s.in.number(path) > 0 || len(holds)+len(accounts) == 0 {
		writeEntries(s, path)
		separator = " and of "
	}
	if len(holds) > 0 {
		s.names(separator+"hold", holds)
		separator = " and of "
	}
	if len(accounts) > 0 {
		s.names(separator+"account", accounts)
		s.plain(" in the ledger " + s.in.text("Ledger"))
	}
}

// names adds a noun, in the plural if need be, and the first names.
func (s *sentence) names(noun string, names []string) {
	if len(names) > 1 {
		noun += "s"
	}
	separator := noun + " "
	for _, name := range names[:min(len(names), maxNamed)] {
		s.plain(separator + name)
		separator = ", "
	}
	s.unnamed(len(names))
}
