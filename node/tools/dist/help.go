package main

import (
	"coffer/node/command"
	"coffer/node/command/help"
)

// addHelp adds the manual page and the completion scripts, where Debian looks for them.
func (r release) addHelp(data tree) error {
	grammar, err := command.Grammar()
	if err != nil {
		return err
	}
	data["usr/share/bash-completion/completions/coffer"] = file{0o644, []byte(help.Completion("bash", grammar))}
	data["usr/share/zsh/vendor-completions/_coffer"] = file{0o644, []byte(help.Completion("zsh", grammar))}
	data["usr/share/fish/vendor_completions.d/coffer.fish"] = file{0o644, []byte(help.Completion("fish", grammar))}
	page, err := compress([]byte(help.ManPage(grammar, r.version, r.time)))
	data["usr/share/man/man1/coffer.1.gz"] = file{0o644, page}
	return err
}
