// This program makes every call of a released client for Go, which lies in the folder released, and the same
// call of today's client. It prints a line for each pair of requests that differ. It opens no connection.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net/http"
	"reflect"
	"strings"

	today "coffer/http/ledger/client"
	released "shop/released"
)

const rounds = 200

// recorder keeps the last request, and refuses it so that no client tries again.
type recorder struct{ last string }

func (r *recorder) RoundTrip(request *http.Request) (*http.Response, error) {
	r.last = request.Method + " " + strings.TrimSuffix(request.URL.RequestURI(), "?")
	if request.Body != nil {
		r.last += " " + strings.TrimSpace(string(must(io.ReadAll(request.Body))))
	}
	return &http.Response{
		StatusCode: http.StatusBadRequest,
		Header:     http.Header{"Content-Type": {"application/problem+json"}},
		Body:       io.NopCloser(strings.NewReader(`{"status":400,"code":"invalid_request","detail":"No."}`)),
		Request:    request,
	}, nil
}

// requestOf calls a method, and returns the request that it has made.
func (r *recorder) requestOf(method reflect.Value, arguments []reflect.Value) string {
	r.last = "nothing"
	result := method.Call(arguments)[0]
	if result.Kind() == reflect.Func {
		for range result.Seq2() {
			break
		}
	}
	return r.last
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// fill gives a value of each client the same content: none, an empty one or a full one.
func fill(random *rand.Rand, before, now reflect.Value) {
	if before.Kind() == reflect.Struct {
		for i := range before.NumField() {
			field := before.Type().Field(i)
			if field.IsExported() {
				fill(random, before.Field(i), now.FieldByName(field.Name))
			}
		}
		return
	}
	size := random.Intn(3) - 1
	if size < 0 {
		return
	}
	set(before, size)
	set(now, size)
	switch {
	case before.Kind() == reflect.Pointer:
		fill(random, before.Elem(), now.Elem())
	case before.Kind() == reflect.Slice && size > 0:
		fill(random, before.Index(0), now.Index(0))
	}
}

// set makes a value empty for the size 0, and full for 1.
func set(v reflect.Value, size int) {
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(size > 0)
	case reflect.Int, reflect.Int64:
		v.SetInt(int64(size))
	case reflect.String:
		v.SetString(strings.Repeat("a:b c", size))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), size, size))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		if size > 0 {
			element := reflect.New(v.Type().Elem()).Elem()
			set(element, size)
			v.SetMapIndex(reflect.ValueOf("key"), element)
		}
	}
}

// argumentsFor returns equal arguments for a method of each client, without options.
func argumentsFor(random *rand.Rand, before, now reflect.Type) (ofBefore, ofNow []reflect.Value) {
	ofBefore = []reflect.Value{reflect.ValueOf(context.Background())}
	ofNow = []reflect.Value{ofBefore[0]}
	count := before.NumIn()
	if before.IsVariadic() {
		count--
	}
	for i := 1; i < count; i++ {
		ofBefore = append(ofBefore, reflect.New(before.In(i)).Elem())
		ofNow = append(ofNow, reflect.New(now.In(i)).Elem())
		fill(random, ofBefore[i], ofNow[i])
		if before.In(i).Kind() == reflect.String {
			ofBefore[i].SetString("/a:b") // It serves as an id, a name and a path.
			ofNow[i].SetString("/a:b")
		}
	}
	return ofBefore, ofNow
}

func main() {
	var r recorder
	urls := []string{"http://node.invalid"}
	before := reflect.ValueOf(must(released.New(released.Config{URLs: urls, Key: "ck_none", Transport: &r})))
	now := reflect.ValueOf(must(today.New(today.Config{URLs: urls, Key: "ck_none", Transport: &r})))
	r.compare(rand.New(rand.NewSource(1)), before, now)
}

// compare calls each method of two clients, and prints the calls whose requests differ.
func (r *recorder) compare(random *rand.Rand, before, now reflect.Value) {
	for i := range before.NumMethod() {
		name := before.Type().Method(i).Name
		if name == "Do" {
			continue // Its caller makes the request.
		}
		if name == "Test" { // It makes no request, but returns the client for the test bank and the test clock.
			r.compare(random, before.Method(i).Call(nil)[0], now.MethodByName(name).Call(nil)[0])
			continue
		}
		for range rounds {
			ofBefore, ofNow := argumentsFor(random, before.Method(i).Type(), now.MethodByName(name).Type())
			was := r.requestOf(before.Method(i), ofBefore)
			is := r.requestOf(now.MethodByName(name), ofNow)
			if was != is {
				fmt.Printf("%s sent %s, and now sends %s\n", name, was, is)
			}
		}
	}
}
