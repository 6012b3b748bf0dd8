package account

import "coffer/fsm"

// legacyStrandsMoney reports whether money that came back to a closed account stayed there. That was so in version 1.
func legacyStrandsMoney(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyBooksOtherAppsAsOutside reports whether a transfer between two apps was booked as if its money left or entered the
// installation. That was so in version 1.
func legacyBooksOtherAppsAsOutside(ctx *fsm.Context) bool { return ctx.Version < 2 }
