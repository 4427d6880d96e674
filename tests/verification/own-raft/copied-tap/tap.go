// The tap that earlier releases printed. People have copied it, so it must go on working.
package main

import (
	"os"
	"strings"
	"sync"

	"raftglass"
)

var tap = raftglass.Open(os.Getenv("RAFTGLASS_FILE"))
var ends sync.Map // the name of an end: the nodes that it connects

func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	kind := method[strings.Index(method, ".")+1:]
	pair, known := ends.Load(e.endname)
	if known {
		tap.Message(pair.([2]string)[0], pair.([2]string)[1], kind, args)
	}
	ok := e.call(method, args, reply)
	if known && ok {
		tap.Message(pair.([2]string)[1], pair.([2]string)[0], kind+"Reply", reply)
	}
	return ok
}
