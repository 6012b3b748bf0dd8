package bank

import (
	"coffer/http/console"
	"coffer/http/service/bank/bankimport"
)

// resultWords name what becomes of the lines of a file.
type resultWords struct{ booked, waiting, whatWaits string }

var (
	wouldWords = resultWords{"Would be booked", "Would stay unmatched", "Lines that would need manual matching"}
	didWords   = resultWords{"Booked", "Unmatched", "Lines that need manual matching"}
)

// resultBlocks account for every line of a file.
func resultBlocks(done *bankimport.Result, words resultWords) (blocks []console.Block) {
	for _, note := range done.Notes {
		blocks = append(blocks, console.Notice{Tone: console.LookAt, Title: "Note", Text: console.Plain(note)})
	}
	for _, t := range done.Totals {
		sums := console.Table{Columns: []console.Column{console.Main("In " + t.Currency), console.Numeric("Lines"), console.Amounts("Credits less debits")}}
		labels := []string{words.booked, words.waiting, "Already imported", "The whole file"}
		for i, sum := range []bankimport.Sum{t.Booked, t.Waiting, t.Known, t.File} {
			sums.Add(labels[i], console.Number(sum.Lines), console.Amount(sum.Amount, t.Currency))
		}
		blocks = append(blocks, sums)
	}
	waiting := console.Table{Columns: []console.Column{console.Main("The bank’s id"), console.Free("Why"), console.Amounts("Amount")}}
	for _, w := range done.Waiting[:min(len(done.Waiting), console.PageRows)] {
		waiting.Add(console.Mono(w.Reference), console.WhyItWaits(w.Reason), console.Amount(w.Amount, w.Currency))
	}
	if len(waiting.Rows) == 0 {
		return blocks
	}
	return append(blocks, console.Section{Title: words.whatWaits, Note: console.Text("The first %v", len(waiting.Rows)), Blocks: []console.Block{waiting}})
}
