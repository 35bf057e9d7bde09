//go:build js

// Command wasm is the engine of the page where there is no server: it runs in a worker of the browser. mqsim play --static
// builds it. See engine-worker.js for the other side.
package main

import (
	"context"
	"encoding/json"
	"runtime/debug"
	"syscall/js"

	"github.com/mqsim/mqsim/cmd/internal/play"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study/practice"
)

// practiceRequest comes with the learner's state, which the browser stores.
type practiceRequest struct {
	practice.Request
	State practice.State `json:"state"`
}

func main() {
	engine := play.New()
	js.Global().Set("mqsim", map[string]any{
		"catalogue": function(func(string) (any, error) { return engine.Catalogue(), nil }),
		"search":    decoding(func(query string) (any, error) { return play.Search(query), nil }),
		"explain": decoding(func(r struct{ Question, Broker string }) (any, error) {
			return practice.Explain(r.Question, r.Broker), nil
		}),
		"practice": decoding(func(r practiceRequest) (any, error) { return practice.Continue(r.State, r.Request), nil }),
		"play": decoding(func(r play.Request) (any, error) {
			if r.Preview { // a preview needs little memory, so it can trade some for speed
				defer debug.SetGCPercent(debug.SetGCPercent(400))
			}
			return engine.Play(context.Background(), &r)
		}),
	})
	js.Global().Call("mqsimReady")
	select {}
}

// decoding makes a function of JavaScript whose argument is a T in JSON.
func decoding[T any](do func(T) (any, error)) js.Func {
	return function(func(text string) (any, error) {
		var argument T
		if err := json.Unmarshal([]byte(text), &argument); err != nil {
			return nil, err
		}
		return do(argument)
	})
}

// function makes a function of JavaScript that takes and gives JSON. An error is a problem of the answer.
func function(do func(string) (any, error)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any {
		text := ""
		if len(args) > 0 && args[0].Type() == js.TypeString {
			text = args[0].String()
		}
		answer, err := do(text)
		if err == nil {
			var out []byte
			if out, err = json.Marshal(answer); err == nil {
				return string(out)
			}
		}
		out, _ := json.Marshal(play.Answer{Problems: []play.Problem{{Text: i18n.ErrorText(err)}}})
		return string(out)
	})
}
