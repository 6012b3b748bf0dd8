package runs

// Loader writes the only run of a new set. It reads nothing back, so its file may change from one transaction to the next.
type Loader struct {
	catalog *Catalog
	name    Name
	out     *appender
}

// Load begins a set that the catalog does not have. The catalog lists it after Close.
func (c *Catalog) Load(file WritableFile, name Name, form Form) *Loader {
	run := c.newRun(form)
	return &Loader{catalog: c, name: name, out: newAppender(file, &run, nil)}
}

// Add copies a row, whose key must follow that of the row before.
func (l *Loader) Add(key, value []byte) { l.out.add(key, value) }

// Close ends the run.
func (l *Loader) Close() {
	l.out.close()
	l.catalog.Sets = append(l.catalog.Sets, Set{Name: l.name, Runs: []Run{*l.out.run}})
}
