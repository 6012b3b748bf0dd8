package account

// How many accounts a holder may have: that are not closed, and in all.
const mostOpen, mostEver = 20, 200
