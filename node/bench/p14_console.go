package bench

import (
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// console is P14: every page of the console over a long history, and the load of P1 in
// turns with and without ten open overviews. Targets: 50 ms a page, 0.97 of the rate.
var console = benchmark{id: "P14", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return nil, err
	}
	s, err := b.nodes[0].signIn(ctx)
	if err != nil {
		return nil, err
	}
	figures, err := s.walk()
	if err != nil {
		return nil, err
	}
	var rate, cost [2]float64
	for _, watched := range []int{0, 1, 1, 0, 0, 1, 1, 0} {
		stop := s.watch(ctx, 10*watched)
		m, err := b.transfer(ctx, b.singles())
		if err := errors.Join(err, stop()); err != nil {
			return nil, err
		}
		rate[watched], cost[watched] = rate[watched]+m.perSecond, cost[watched]+m.server
	}
	return append(figures,
		figure{what: "single transfers beside ten screens, rate", value: rate[1] / rate[0], unit: "x", atLeast: 0.97},
		figure{what: "  processor time of the program for each", value: cost[1] / cost[0], unit: "x"}), nil
}}

// screen is a browser of an administrator.
type screen struct {
	http.Client
	address string
}

var (
	invitation = regexp.MustCompile(`/console/enter\S+`)
	pageLink   = regexp.MustCompile(`href="(/console/[^"#.]*)["#]`)
	objectID   = regexp.MustCompile(`[\w-]*[\dA-Z][\w-]*`)
	liveEvery  = regexp.MustCompile(`data-live="(\d+)"`)
)

// signIn follows the link that the node has printed.
func (n *node) signIn(ctx context.Context) (*screen, error) {
	jar, _ := cookiejar.New(nil) // never fails
	s := &screen{http.Client{Jar: jar, Timeout: patience}, "http://" + n.address}
	return s, n.await(ctx, func(context.Context) error {
		log, err := os.ReadFile(n.running.log)
		if !invitation.Match(log) {
			return errors.Join(err, errors.New("it has printed no link to the console"))
		}
		_, err = s.get(string(invitation.Find(log)))
		return err
	})
}

func (s *screen) get(path string) ([]byte, error) {
	answer, err := s.Get(s.address + path)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK || strings.Contains(answer.Request.URL.Path, "sign-in") {
		return nil, fmt.Errorf("%s answers %s from %s", path, answer.Status, answer.Request.URL.Path)
	}
	if answer.Header.Get("Content-Disposition") != "" {
		return nil, errDownload
	}
	return io.ReadAll(answer.Body)
}

// errDownload stands for a file, which is no page: an export takes as long as its period needs, and P24 measures it.
var errDownload = errors.New("the address is a download")

// walk times one page of each kind that links lead to, and searches and filters that find nothing.
func (s *screen) walk() (figures []figure, err error) {
	paths := []string{
		"/console", "/console/search?q=nothing", "/console/search?q=" + strings.Repeat("0f", 32), "/console/search?q=****0052",
		"/console/search?q=987654.32+on+" + time.Now().UTC().Format(time.DateOnly),
		"/console/transactions?status=reversed", "/console/transactions?api=qash", "/console/transactions?min=987654.32&max=987654.32",
	}
	seen := map[string]bool{}
	for i := 0; i < len(paths); i++ {
		kind := objectID.ReplaceAllString(paths[i], "*")
		if seen[kind] || strings.Contains(kind, "format=") { // a file, which may be refused as too long
			continue
		}
		seen[kind] = true
		page, err := s.get(paths[i])
		if errors.Is(err, errDownload) {
			continue
		}
		var times [5]time.Duration
		for k := range times {
			began := time.Now()
			if page, err = s.get(paths[i]); err != nil {
				return nil, err
			}
			times[k] = time.Since(began)
		}
		slices.Sort(times[:])
		figures = append(figures, figure{what: kind, value: millis(times[2]), unit: "ms", atMost: 50, note: fmt.Sprintf("%d KiB", len(page)>>10)})
		for _, link := range pageLink.FindAllSubmatch(page, -1) {
			paths = append(paths, html.UnescapeString(string(link[1])))
		}
	}
	return figures, nil
}

// watch keeps overviews open until it is stopped.
func (s *screen) watch(ctx context.Context, screens int) (stop func() error) {
	ctx, cancel := context.WithCancel(ctx)
	failures := make([]error, screens)
	var open sync.WaitGroup
	for i := range screens {
		open.Go(func() { failures[i] = s.refresh(ctx, time.Duration(i)*200*time.Millisecond) })
	}
	return func() error {
		cancel()
		open.Wait()
		return errors.Join(failures...)
	}
}

// refresh asks for the overview as often as its script would.
func (s *screen) refresh(ctx context.Context, wait time.Duration) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(wait):
		}
		page, err := s.get("/console")
		every := liveEvery.FindSubmatch(page)
		if every == nil {
			return errors.Join(err, errors.New("the overview is not live"))
		}
		if wait, err = time.ParseDuration(string(every[1]) + "ms"); err != nil {
			return err
		}
	}
}
