package stripe

// MaxSessionPages lets a test open one session more than Paid reads.
const MaxSessionPages = maxSessionPages
