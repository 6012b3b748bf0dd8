package cms

import (
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"

	"coffer/fsm/product/virtuoz/content"
)

const cachedTexts, cachedBytes = 10_000, 64 << 20

// cache keeps what was rendered. A key holds the digest of its content, so nothing goes stale.
type cache struct {
	bodies *lru.Cache[rendition, []byte]

	filling sync.Mutex // many first readers render once
	bytes   int
}

func newCache() *cache {
	c := new(cache)
	c.bodies, _ = lru.NewWithEvict(cachedTexts, func(_ rendition, body []byte) { c.bytes -= cap(body) }) // the size is above zero
	return c
}

func (c *cache) get(r rendition) ([]byte, bool) { return c.bodies.Get(r) }

func (c *cache) fill(r rendition, text content.Content) ([]byte, error) {
	c.filling.Lock()
	defer c.filling.Unlock()
	if body, ok := c.get(r); ok {
		return body, nil
	}
	body, err := r.render(text)
	if err != nil {
		return nil, err
	}
	c.bodies.Add(r, body)
	for c.bytes += cap(body); c.bytes > cachedBytes; {
		c.bodies.RemoveOldest()
	}
	return body, nil
}
