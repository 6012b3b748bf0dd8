package match

import (
	"slices"
	"strings"
)

// legalWords are legal forms of one word, and legalPhrases the longer ones. A phrase stands before those that begin it.
var (
	legalWords = setOf(`ab ad ag ao aps as bhd bv ca cia cjsc co compagnie compania company corp corporation cv dmcc doo dooel eirl eood est eu eurl fzc fzco fze fzllc
		gmbh inc incorporated jsc kft kg kk lda limitada limited llc llp lp ltd ltda mbh nv oao ojsc ood ooo ou oy pao pjsc plc pt pte pty pvt rl
		sa sab sac sae sal sapi sarl sas sasu sc sdn sia sirketi sl slu spa spr sprl srl sro sti too tov uab wll zao`)
	legalPhrases = phrasesOf(`limited liability company, limited liability partnership, limited liability, with limited responsibility, private limited, public limited,
		open joint stock, closed joint stock, public joint stock, private joint stock, joint stock, free zone establishment, free zone company, free zone,
		obshchestvo s ogranichennoi otvetstvennostyu, obshchestvo s ogranichennoy otvetstvennostyu, otkrytoe aktsionernoe obshchestvo, zakrytoe aktsionernoe obshchestvo,
		publichnoe aktsionernoe obshchestvo, aktsionernoe obshchestvo, sociedad anonima de capital variable, sociedad anonima, sociedad limitada,
		sociedad de responsabilidad limitada, sociedad de responsabilidad, sociedad por acciones simplificada, societe anonyme, societe a responsabilite limitee, societa per azioni,
		gesellschaft mit beschrankter haftung, aktiengesellschaft, anonim sirketi, sp z o o, s de rl, s en c, fz llc`)

	titles    = setOf(`mr mrs ms miss messrs dr prof sir herr frau mme mlle sr sra jr`)
	particles = setOf(`al el ul ol the of and for de del la las los le du des da dos y ve van von der und et bin ben ibn bint`)

	// legalParts are all words of legal forms, so that they are known where a name is joined or cut.
	legalParts = func() map[string]bool {
		parts := setOf(strings.Join(slices.Concat(legalPhrases...), " "))
		for w := range legalWords {
			parts[w] = true
		}
		return parts
	}()
)

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		set[w] = true
	}
	return set
}

func phrasesOf(text string) (phrases [][]string) {
	for phrase := range strings.SplitSeq(text, ",") {
		phrases = append(phrases, strings.Fields(phrase))
	}
	return phrases
}

// legalFormAt returns how many words at the start are a legal form. A long word of it may have a typo.
func legalFormAt(words []word) int {
	fits := func(w word, want string) bool {
		return w.plain == want || len(want) > 4 && distance(w.plain, want, plainCosts, 1) <= 1
	}
	for _, phrase := range legalPhrases {
		if len(words) >= len(phrase) && slices.EqualFunc(words[:len(phrase)], phrase, fits) {
			return len(phrase)
		}
	}
	if legalWords[words[0].plain] || slices.ContainsFunc([]string{"company", "limited", "corporation"}, func(want string) bool { return fits(words[0], want) }) {
		return 1
	}
	return 0
}

// weighty leaves out titles, particles and, unless the name is a person's, legal forms. It reports whether there
// was a legal form. A name that has nothing else stays as it is.
func weighty(words []word, isPerson bool) (kept []word, hasForm bool) {
	behindForm := false
	for i := 0; i < len(words); i++ {
		form := 0
		if !isPerson {
			form = legalFormAt(words[i:])
		}
		switch w := words[i]; {
		case form > 0:
			i += form - 1
			hasForm = true
			behindForm = true
			if len(kept) > 0 {
				kept[len(kept)-1].beforeForm = true
			}
		case !titles[w.plain] && (!particles[w.plain] || w.dotted && len(w.plain) == 1):
			w.behindForm = behindForm
			behindForm = false
			kept = append(kept, w)
		}
	}
	if len(kept) == 0 {
		return words, false
	}
	return kept, hasForm
}

// writtenOf is the same for names with the same words in any order, also those that weigh nothing.
func writtenOf(words []word) string {
	plain := make([]string, len(words))
	for i, w := range words {
		plain[i] = w.plain
	}
	slices.Sort(plain)
	return strings.Join(plain, " ")
}
