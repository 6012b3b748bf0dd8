// Command testreport reads the output of go test -json for make and CI.
//
//	testreport run FILE COMMAND...   run a go test -json, keep its output in FILE, and print a line for
//	                                 each package and all that a failed test has said
//	testreport part FILE COMMAND...  do the same without the closing count, for one of several runs
//	testreport total FILE...         name the tests that have failed in these runs, and print one count for all
//	testreport slowest FILE...       print the twenty slowest packages and tests
//	testreport skipped FILE...       list the tests that every run has skipped, and fail for an unexpected one
package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
)

var errUsage = errors.New("usage: testreport run|part FILE COMMAND... | total|slowest|skipped FILES")

func main() {
	log.SetFlags(0)
	if err := execute(os.Stdout, os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func execute(out io.Writer, arguments []string) error {
	if len(arguments) < 2 {
		return errUsage
	}
	verb := arguments[0]
	if verb == "run" && len(arguments) > 2 {
		return run(out, out, arguments[1], arguments[2:])
	}
	if verb == "part" && len(arguments) > 2 {
		return run(out, io.Discard, arguments[1], arguments[2:])
	}
	report := map[string]func([]result) (string, error){"total": total, "slowest": slowest, "skipped": skipped}[verb]
	if report == nil {
		return errUsage
	}
	results, err := readFiles(arguments[1:])
	if err != nil {
		return err
	}
	text, verdict := report(results)
	_, err = io.WriteString(out, text)
	return errors.Join(verdict, err)
}

// run fails if the command does. It also fails if no test has passed, as after a pattern that matches nothing.
func run(out, closing io.Writer, path string, words []string) (err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()

	command := exec.Command(words[0], words[1:]...)
	command.Stderr = os.Stderr
	events, err := command.StdoutPipe()
	if err != nil {
		return err
	}
	if err := command.Start(); err != nil {
		return err
	}
	results, err := read(io.TeeReader(events, file), out)
	if err != nil {
		return errors.Join(err, command.Process.Kill(), command.Wait())
	}
	counts := count(results)
	_, err = fmt.Fprintln(closing, counts)
	if counts.passed == 0 {
		err = errors.Join(err, errors.New("no test has passed"))
	}
	return errors.Join(err, command.Wait())
}
