package identity

import "coffer/fsm"

// Replacement names a key that has just ended, and the key that its holder has got in its place.
type Replacement struct{ Old, New Key }

// KeyReplaced is fired when a key has replaced itself. What would end with the old key, such as a webhook, goes to the new one.
var KeyReplaced = fsm.NewHook[Replacement]("identity.key_replaced")
