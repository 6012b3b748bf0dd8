package task

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api/egress"
	"coffer/store"
)

const (
	alertEvery  = 10 * time.Second // looks at the state
	alertWithin = 10 * time.Second // the operator's URL answers
)

// Alerts tells the operator's URL what needs a person: what it hears, and what the state
// shows. A cause that lasts is told once by each leader, and again when the URL is set or changed.
func Alerts(client *http.Client, heard <-chan string) Task {
	return Task{Name: "alerts", Work: func(ctx context.Context, lead Lead, retry *Retry) {
		told := map[string]bool{}
		ticker := time.NewTicker(alertEvery)
		defer ticker.Stop()
		signal, cancel := lead.Watch()
		defer cancel()
		var found, waiting []string // of the state, and heard; only the latter may be dropped while the URL fails
		var toldURL string
		for ctx.Err() == nil {
			url, now := "", map[string]bool{}
			err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
				url = settings.AlertURL.Of(v)
				if url != toldURL {
					toldURL, told = url, nil
				}
				for _, cause := range causes(v) {
					key := causeKey(cause)
					now[key] = true
					if !told[key] && !slices.Contains(found, cause) {
						found = append(found, cause)
					}
				}
				return nil
			})
			if err == nil {
				told = now
			}
			if err == nil {
				found, err = alertAll(ctx, client, url, found)
			}
			if err == nil {
				waiting, err = alertAll(ctx, client, url, waiting)
			}
			if err != nil {
				waiting = gather(ctx, retry.Failed(ctx, fmt.Errorf("the alert could not be delivered to COFFER_ALERT_URL: %w", err)), heard, waiting)
				continue
			}
			retry.Succeeded()
			select {
			case <-ctx.Done():
			case text := <-heard:
				waiting = append(waiting, text)
			case <-ticker.C:
			case <-signal:
				pause(ctx, time.Second) // many entries a second are not as many looks
			}
		}
	}}
}

// gather pauses, and keeps the newest of what waits and what it hears meanwhile.
func gather(ctx context.Context, d time.Duration, heard <-chan string, waiting []string) []string {
	for over := time.After(d); ; {
		select {
		case text := <-heard:
			waiting = append(waiting[max(0, len(waiting)-cap(heard)):], text)
		case <-over:
			return waiting
		case <-ctx.Done():
			return waiting
		}
	}
}

// causes are what a state shows of things that need a person. None says an amount.
func causes(v *store.View) (list []string) {
	for _, a := range modules.Alarms(v) {
		list = append(list, fmt.Sprintf("alarm %s about %s: %s", a.Kind, a.Node, a.Reason))
	}
	if scan, scanned := ledger.LatestScan(v); scanned && !scan.OK {
		list = append(list, fmt.Sprintf("the hash chain is broken at height %d: %s", scan.BrokenAt, scan.Reason))
	}
	return append(list, payment.Faults(v, identity.AEVION)...)
}

// causeKey is the part of a cause by which it counts as told. The error behind offsite_behind can
// change at every attempt, so that alarm is told once, however often it is restated.
func causeKey(cause string) string {
	const behind = "alarm " + fsm.OffsiteBehind + " "
	if strings.HasPrefix(cause, behind) {
		return behind
	}
	return cause
}

// alertAll posts texts in order, and returns those that are left after a failure. Without a URL it drops them.
func alertAll(ctx context.Context, client *http.Client, url string, texts []string) (left []string, err error) {
	if url == "" {
		return nil, nil
	}
	for i, text := range texts {
		if err := alert(ctx, client, url, text); err != nil {
			return texts[i:], err
		}
	}
	return nil, nil
}

// alert posts one text. Its error never quotes the URL, whose path is the secret of most hooks.
func alert(ctx context.Context, client *http.Client, url, text string) error {
	body, err := json.Marshal(map[string]string{"text": "Coffer: " + text})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, alertWithin)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return errors.New("the alert URL is not valid")
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := client.Do(request)
	if err != nil {
		return errors.New(egress.Reason(err))
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, io.LimitReader(response.Body, answerRead)) // leaves the connection open
	if response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("status %d", response.StatusCode)
	}
	return nil
}
