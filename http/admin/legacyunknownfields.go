package admin

import "strings"

// unknownFields lists the fields that applications still send to this node, and that the new version refuses.
func (u upgrade) unknownFields() []Notice {
	return attention(len(u.ignored) > 0, "unknown-fields",
		"Since it started, this node has ignored unknown fields in requests that will be refused for them: "+strings.Join(u.ignored, "; ")+
			". Correct or remove these fields in your applications. Each node lists only the requests that it has answered.")
}
