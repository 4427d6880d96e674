package main

import (
	"fmt"
	"runtime"
	"strings"
)

// panicText describes a panic of the library. For a runtime error, such as a nil pointer, it adds
// the method of raft that caused it. Only the deferred function may call it.
func panicText(problem interface{}) string {
	text := fmt.Sprint(problem)
	if _, ok := problem.(runtime.Error); !ok {
		return text
	}
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for {
		frame, more := frames.Next()
		if at := strings.Index(frame.Function, "raft.(*raft)."); at >= 0 {
			return text + " in " + frame.Function[at+len("raft.(*raft)."):]
		}
		if !more {
			return text
		}
	}
}
