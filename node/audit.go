package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"unicode"
	"unicode/utf8"

	"coffer/store"
)

// describe shows the input of a command as JSON, its members in lower camel case.
func (n *Node) describe(command string, input []byte) ([]byte, error) {
	h, err := n.machine.Handler(command)
	if err != nil {
		return nil, err
	}
	in := h.Input()
	if err := store.Decode(input, in); err != nil {
		return nil, fmt.Errorf("input of %s: %w", command, err)
	}
	text, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	var value any
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber() // amounts never pass through floats
	if err := decoder.Decode(&value); err != nil {
		return nil, err
	}
	return json.Marshal(lowered(value))
}

// lowered gives members the names that they have everywhere else in the API.
func lowered(value any) any {
	switch value := value.(type) {
	case map[string]any:
		members := make(map[string]any, len(value))
		for name, member := range value {
			first, size := utf8.DecodeRuneInString(name)
			rest := name[size:]
			if name == "ID" {
				rest = "d"
			}
			members[string(unicode.ToLower(first))+rest] = lowered(member)
		}
		return members
	case []any:
		for i := range value {
			value[i] = lowered(value[i])
		}
	}
	return value
}
