package main

import (
	"os/exec"
	"strings"
	"testing"
)

func installHelp(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	files := tree{"night.coffer": {0o644, nil}}
	err := example.addHelp(files)
	if err == nil {
		err = write(".", files)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// completers print what each shell offers for the line in $LINE. That of zsh stands in for the two functions that need a terminal.
var completers = map[string]string{
	"bash": `. usr/share/bash-completion/completions/coffer
		read -ra COMP_WORDS <<<"$LINE"; [[ $LINE == *" " ]] && COMP_WORDS+=("")
		COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _coffer; printf '%s\n' "${COMPREPLY[@]:-night.coffer}"`,
	"zsh": `fpath=(usr/share/zsh/vendor-completions); autoload _coffer
		words=("${(@s: :)LINE}"); CURRENT=$#words; PREFIX=$words[-1]
		compset() false; _files() print night.coffer
		_describe() { local -a found=(${(M)${(P)2}:#$PREFIX*}); print -l -- ${found%%:*}; (($#found)) }
		_coffer`,
	"fish": `source usr/share/fish/vendor_completions.d/coffer.fish; complete -C $LINE | cut -f1`,
}

func TestEachShellCompletesCommandsFlagsAndFiles(t *testing.T) {
	needs(t, "bash", "zsh", "fish")
	installHelp(t)
	for shell, script := range completers {
		for line, want := range map[string]string{
			"coffer statu":                         "status",
			"coffer backup resto":                  "restore",
			"coffer --config status backup resto":  "restore",
			"coffer user --tenant virtuoz invi":    "invite",
			"coffer backup restore URL --take":     "--take-over",
			"coffer backup restore night":          "night.coffer",
			"coffer status --config night":         "night.coffer",
			"coffer completion fis":                "fish",
			"coffer payment link start --data-di":  "--data-dir",
			"coffer serve --access-log --no-acces": "--no-access-log",
		} {
			command := exec.CommandContext(t.Context(), shell, "-c", script)
			command.Env = append(command.Environ(), "LINE="+line, "HOME="+t.TempDir())
			out, err := command.CombinedOutput()
			if err != nil || strings.TrimSpace(string(out)) != want {
				t.Errorf("%s completes %q with %q (%v), want %q", shell, line, out, err, want)
			}
		}
	}
}

func TestTheManualPageIsTypesetWithoutAWarning(t *testing.T) {
	needs(t, "groff")
	installHelp(t)
	command := exec.CommandContext(t.Context(), "sh", "-ec", "gzip -dc usr/share/man/man1/coffer.1.gz | groff -man -ww -Tutf8 -P-cbu")
	var warnings strings.Builder
	command.Stderr = &warnings
	page, err := command.Output()
	if err != nil || warnings.Len() > 0 {
		t.Fatalf("%v: %s", err, &warnings)
	}
	for _, want := range []string{"coffer setup <dir>", "coffer payment link start", "--take-over", "Variable: COFFER_DATA_DIR."} {
		if !strings.Contains(strings.Join(strings.Fields(string(page)), " "), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
