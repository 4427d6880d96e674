// Package raftglass reports what a Raft program does to Raftglass. Copy this file into yours.
// It needs Go 1.15. No call fails or panics, and none waits for a reader: if lines come faster
// than a pipe or a socket takes them, they are dropped and counted. A file gets each line at once,
// so a crash loses none. A nil *Reporter reports nothing.
package raftglass

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"reflect"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// Reporter writes one JSON object a line.
type Reporter struct {
	Now  func() time.Time // of a simulated clock, if there is one
	out  *output
	once sync.Once
}

// State is what a node says of itself. Report all of it at each change, under the node's lock.
type State struct {
	Node              string `json:"node"`
	Role              string `json:"role"` // follower, candidate, leader; down when it stops
	Term              int    `json:"term"`
	VotedFor          string `json:"votedFor"`
	CommitIndex       int    `json:"commitIndex"`
	LastLogIndex      int    `json:"lastLogIndex"` // counts from the first entry ever, which is 1
	LastLogTerm       int    `json:"lastLogTerm"`
	ElectionTimeoutMs int    `json:"electionTimeoutMs,omitempty"`
	Instance          int    `json:"instance,omitempty"` // optional: from Start or Lab.Instance
}

type object = map[string]interface{}

// Open writes to a file, to stdout ("-"), or to raftglass --listen PORT ("tcp:127.0.0.1:PORT");
// "" writes nothing. Reporters of one target share it. A file is emptied first, unless the parent
// process has it open or the target is "append:FILE".
func Open(target string) *Reporter { return &Reporter{Now: time.Now, out: share(target)} }

// Name is a node's name by its number. A negative one is nobody, as in votedFor.
func Name(node int) string {
	if node < 0 {
		return ""
	}
	return "S" + strconv.Itoa(node)
}

// Members names all nodes. Call it whenever a process or a new cluster starts.
func (r *Reporter) Members(names ...string) { r.add(0, nil, object{"members": names}) }

// Node reports the state of a node, unless its instance was stopped.
func (r *Reporter) Node(state State) {
	instance := state.Instance
	state.Instance = 0
	r.add(instance, state, object{})
}

// Message reports a message when it is sent. kind: request-vote, append-entries, …, or these with
// -reply. fields: the message, a struct or a map with the names of the Raft paper.
func (r *Reporter) Message(from, to, kind string, fields interface{}) {
	r.add(0, fields, object{"from": from, "to": to, "kind": kind})
}

// Lost reports a message that did not arrive.
func (r *Reporter) Lost(from, to, kind string, fields interface{}) {
	r.add(0, fields, object{"from": from, "to": to, "kind": kind, "outcome": "dropped"})
}

// Applied reports that a node applied a command. instance: from Start, or 0.
func (r *Reporter) Applied(node string, instance, index int, command interface{}) {
	r.add(instance, nil, object{"node": node, "applied": index, "command": brief{command}})
}

// Restored reports that a node went on from a snapshot that ends at that index.
func (r *Reporter) Restored(node string, instance, index int) {
	r.add(instance, nil, object{"node": node, "applied": index, "snapshot": true})
}

// Test reports that a test begins with a new cluster. Earlier instances are left out from now on.
func (r *Reporter) Test(name string, members ...string) {
	r.change(func(o *output) { o.running = map[string]int{} })
	r.add(0, nil, object{"test": name, "members": members})
}

// Start reports that a node starts; call it before the node can send. It returns the instance.
func (r *Reporter) Start(node string) (instance int) {
	r.Stop(node)
	r.change(func(o *output) {
		if o.running == nil {
			o.running = map[string]int{}
		}
		o.instances++
		o.running[node], instance = o.instances, o.instances
	})
	r.add(instance, nil, object{"start": node})
	return instance
}

// Stop reports that a started node crashes; call it before you copy what the node has persisted.
func (r *Reporter) Stop(node string) {
	ran := false
	r.change(func(o *output) {
		_, ran = o.running[node]
		delete(o.running, node)
	})
	if ran {
		r.add(0, nil, object{"stop": node})
	}
}

// Network reports who can reach whom from now on: all nodes, in groups.
func (r *Reporter) Network(groups ...[]string) { r.add(0, nil, object{"network": groups}) }

// Step reports what the test does, in a few words.
func (r *Reporter) Step(text string) { r.add(0, nil, object{"step": text}) }

// Checked reports whether a check of the test held.
func (r *Reporter) Checked(text string, held bool) {
	r.add(0, nil, object{"step": text, "passed": held})
}

// Failed reports that the test failed here.
func (r *Reporter) Failed(text string) { r.add(0, nil, object{"failed": cut(text, 300)}) }

// Passed reports that the test ended well.
func (r *Reporter) Passed(name string) { r.add(0, nil, object{"passed": name}) }

// Dropped is how many lines were dropped.
func (r *Reporter) Dropped() int64 {
	if r == nil || r.out == nil {
		return 0
	}
	return atomic.LoadInt64(&r.out.dropped)
}

// Close writes what is left, for at most a second. Other reporters of the target go on.
func (r *Reporter) Close() {
	if r != nil && r.out != nil {
		r.once.Do(r.out.release)
	}
}

func (r *Reporter) change(do func(*output)) {
	if r != nil && r.out != nil {
		r.out.mu.Lock()
		defer r.out.mu.Unlock()
		do(r.out)
	}
}

func (r *Reporter) add(instance int, fields interface{}, own object) {
	if r == nil || r.out == nil {
		return
	}
	defer func() { // A field's own MarshalJSON may panic.
		if recover() != nil {
			atomic.AddInt64(&r.out.dropped, 1)
		}
	}()
	if instance != 0 {
		own["instance"] = instance
	}
	first, isEncoded := fields.(encoded)
	if !isEncoded {
		var err error
		if first, err = json.Marshal(fields); err != nil || len(first) > 1<<19 {
			first = encode(nil, reflect.ValueOf(fields), 0)
		}
	}
	second, _ := json.Marshal(own)
	line := append(make([]byte, 0, len(first)+len(second)+32), '{')
	for _, part := range [][]byte{first, second} {
		if len(part) > 2 && part[0] == '{' {
			line = append(append(line, part[1:len(part)-1]...), ',')
		}
	}
	now := float64(r.Now().UnixNano()/1000) / 1000
	line = append(strconv.AppendFloat(append(line, `"ts":`...), now, 'f', -1, 64), "}\n"...)
	r.change(func(o *output) {
		if o.runs(instance) {
			o.write(line)
		}
	})
}

// ---- A lab's network simulator and tests ----

// Lab records the tests of a Raft lab into the target that RAFTGLASS_FILE names, and does nothing
// without it. docs/guides/lab.md says where its calls go.
var Lab = &lab{target: os.Getenv("RAFTGLASS_FILE")}

// T is what Lab needs of a *testing.T.
type T interface {
	Name() string
	Failed() bool
	Cleanup(func())
	Helper()
}

type lab struct {
	target   string
	mu       sync.Mutex
	reporter *Reporter
	test     *labTest // nil between tests
	last     T
}

type labTest struct {
	t         T
	handlers  reflect.Type
	isOver    bool
	nodes     []*life               // the last life of each node
	ends      map[interface{}]*link // by name
	calls     map[interface{}]*call // that have not returned
	appliers  map[interface{}]*life // by channel
	callCount int
	groups    string
}

type life struct {
	node, instance int
	links          []*link // to each node
}

type link struct {
	from      *life
	to        int
	isEnabled bool
}

type call struct {
	number   int
	from, to *life
	method   string
	handler  reflect.Type
}

// A test that starts a node as a process tells it its instance.
const instanceVariable = "RAFTGLASS_INSTANCE"

var ownInstance, _ = strconv.Atoi(os.Getenv(instanceVariable))
var testProcess = os.Getppid()

func newLabTest(t T, nodes int, raft interface{}) *labTest {
	test := &labTest{t: t, handlers: reflect.TypeOf(raft), ends: map[interface{}]*link{},
		calls: map[interface{}]*call{}, appliers: map[interface{}]*life{}}
	for node := 0; node < nodes; node++ {
		test.nodes = append(test.nodes, &life{node: node})
	}
	return test
}

// during does something under the lock, if a test is being recorded.
func (l *lab) during(do func(*labTest)) {
	if l.target == "" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.test == nil && ownInstance != 0 {
		l.reporter, l.test = Open(l.target), newLabTest(nil, 0, nil)
	}
	if l.test != nil && !l.test.isOver {
		do(l.test)
	}
}

// Test begins a test with so many nodes. raft: a nil pointer of the type that has the handlers.
func (l *lab) Test(t T, nodes int, raft interface{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.last = t; l.target == "" {
		return
	}
	test, names := newLabTest(t, nodes, raft), []string{}
	for node := range test.nodes {
		names = append(names, Name(node))
	}
	if l.reporter == nil {
		l.reporter = Open(l.target)
	}
	l.test = test
	l.reporter.Test(t.Name(), names...)
	t.Cleanup(func() {
		if isPanicking() { // t.Failed is still false then.
			l.finish(test, func() { l.reporter.Failed("the test panicked") })
		} else if t.Failed() {
			l.finish(test, func() { l.reporter.Failed("") })
		} else {
			l.finish(test, func() { l.reporter.Passed(t.Name()) })
		}
	})
}

// End says that the test begins to shut its cluster down, which is not recorded.
func (l *lab) End() { l.during(l.end) }

func (l *lab) end(test *labTest) {
	test.isOver = true
	l.reporter.change(func(o *output) { o.running = map[string]int{} })
}

func (l *lab) finish(test *labTest, verdict func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if test == l.test {
		l.end(test)
		l.test = nil
		verdict()
		l.reporter.out.flush()
	}
}

// fail records the first failure of a test. It returns the last test, for which the caller marks
// itself as a helper: then the test prints the line that failed, and none of this file.
func (l *lab) fail(text string) T {
	l.mu.Lock()
	test, last := l.test, l.last
	l.mu.Unlock()
	if test != nil && test.t != nil {
		l.finish(test, func() { l.reporter.Failed(strings.TrimSpace(text)) })
	}
	return last
}

// Fatalf records the failure, and then calls fatalf: t.Fatalf, log.Fatalf or the like.
func (l *lab) Fatalf(fatalf func(string, ...interface{}), format string, args ...interface{}) {
	if t := l.fail(fmt.Sprintf(format, args...)); t != nil {
		t.Helper()
	}
	fatalf(format, args...)
}

// Fatal is Fatalf without a format.
func (l *lab) Fatal(fatal func(...interface{}), args ...interface{}) {
	if t := l.fail(fmt.Sprint(args...)); t != nil {
		t.Helper()
	}
	fatal(args...)
}

// Step records what the test does. Call the result when the step is over: defer Step(…)().
func (l *lab) Step(text string, values ...interface{}) func() {
	var begun *labTest
	l.during(func(test *labTest) {
		for _, value := range values {
			word, _ := brief{value}.MarshalJSON()
			text += " " + strings.Trim(string(word), `"`)
		}
		begun = test
		l.reporter.Step(text)
	})
	return func() {
		l.during(func(test *labTest) {
			if test == begun && test.t != nil && !test.t.Failed() && !isPanicking() {
				l.reporter.Checked(text, true)
			}
		})
	}
}

func isPanicking() bool { return bytes.Contains(debug.Stack(), []byte("\npanic(")) }

// Start records that a node starts. ends: the names of its ends, one to each node.
func (l *lab) Start(node int, ends []string) {
	l.during(func(test *labTest) {
		if node >= len(test.nodes) || len(ends) != len(test.nodes) {
			return
		}
		started := &life{node: node, instance: l.reporter.Start(Name(node))}
		for to, name := range ends {
			test.ends[name] = &link{from: started, to: to}
			started.links = append(started.links, test.ends[name])
		}
		test.nodes[node] = started
		os.Setenv(instanceVariable, strconv.Itoa(started.instance))
		l.regroup(test)
	})
}

// Stop records that a node crashes.
func (l *lab) Stop(node int) { l.during(func(*labTest) { l.reporter.Stop(Name(node)) }) }

// Instance is the State.Instance of the node that is starting. Ask once, when the node is made.
func (l *lab) Instance(node int) int {
	instance := ownInstance
	l.during(func(test *labTest) {
		if node < len(test.nodes) {
			instance = test.nodes[node].instance
		}
	})
	return instance
}

// Enable records that an end is connected or cut.
func (l *lab) Enable(end interface{}, isEnabled bool) {
	l.during(func(test *labTest) {
		if link := test.ends[end]; link != nil && link.isEnabled != isEnabled {
			link.isEnabled = isEnabled
			l.regroup(test)
		}
	})
}

// regroup reports the network if it has changed, from the time when it is first whole.
func (l *lab) regroup(test *labTest) {
	reaches := func(from, to int) bool {
		links := test.nodes[from].links
		return links != nil && links[to].isEnabled
	}
	groups, isGrouped := [][]string{}, map[int]bool{}
	for first := range test.nodes {
		if isGrouped[first] {
			continue
		}
		group, names := []int{first}, []string{}
		isGrouped[first] = true
		for n := 0; n < len(group); n++ {
			for other := range test.nodes {
				if !isGrouped[other] && reaches(group[n], other) && reaches(other, group[n]) {
					group, isGrouped[other] = append(group, other), true
				}
			}
		}
		sort.Ints(group)
		for _, node := range group {
			names = append(names, Name(node))
		}
		groups = append(groups, names)
	}
	if text := fmt.Sprint(groups); text != test.groups && (test.groups != "" || len(groups) == 1) {
		test.groups = text
		l.reporter.Network(groups...)
	}
}

// Send records a request, as gob bytes. key: anything comparable that only this call has.
func (l *lab) Send(key, end interface{}, method string, args []byte) {
	var sent *call
	var reporter *Reporter
	own := object{}
	l.during(func(test *labTest) {
		link := test.ends[end]
		if link == nil || test.handlers == nil {
			return
		}
		handler, isKnown := test.handlers.MethodByName(method[strings.LastIndex(method, ".")+1:])
		if !isKnown || handler.Type.NumIn() != 3 {
			return
		}
		test.callCount++
		sent = &call{test.callCount, link.from, test.nodes[link.to], handler.Name, handler.Type}
		reporter, test.calls[key] = l.reporter, sent
		if !link.isEnabled {
			own["outcome"] = "dropped"
		}
	})
	if sent != nil {
		own["from"], own["to"] = Name(sent.from.node), Name(sent.to.node)
		own["kind"], own["call"] = sent.method, sent.number
		reporter.add(sent.from.instance, decode(args, sent.handler.In(1)), own)
	}
}

// Reply records what the handler answered, as gob bytes, whether or not the caller will get it.
func (l *lab) Reply(key interface{}, reply []byte) {
	var sent *call
	var reporter *Reporter
	l.during(func(test *labTest) { sent, reporter = test.calls[key], l.reporter })
	if sent != nil && len(reply) > 0 && sent.to.instance != 0 {
		reporter.add(sent.to.instance, decode(reply, sent.handler.In(2)), object{
			"from": Name(sent.to.node), "to": Name(sent.from.node),
			"kind": sent.method + "Reply", "call": sent.number})
	}
}

// Return records whether the caller got a reply.
func (l *lab) Return(key interface{}, isReceived bool) {
	l.during(func(test *labTest) {
		if sent := test.calls[key]; sent != nil {
			delete(test.calls, key)
			l.reporter.add(sent.from.instance, nil,
				object{"call": sent.number, "from": Name(sent.from.node), "received": isReceived})
		}
	})
}

// Channel says on which channel the node that is starting applies its commands.
func (l *lab) Channel(node int, channel interface{}) {
	applier := &life{node: node, instance: l.Instance(node)}
	l.during(func(test *labTest) { test.appliers[channel] = applier })
}

// Apply records a message of that channel, if it has CommandValid, CommandIndex and Command.
func (l *lab) Apply(channel, message interface{}) {
	l.during(func(test *labTest) {
		var m struct {
			CommandValid, SnapshotValid bool
			CommandIndex                int
			Command                     interface{}
		}
		from, to := reflect.Indirect(reflect.ValueOf(message)), reflect.ValueOf(&m).Elem()
		for n := 0; n < to.NumField() && from.Kind() == reflect.Struct; n++ {
			field := from.FieldByName(to.Type().Field(n).Name)
			if field.IsValid() && field.Type().AssignableTo(to.Field(n).Type()) {
				to.Field(n).Set(field)
			}
		}
		if by := test.appliers[channel]; by != nil && m.CommandValid && !m.SnapshotValid {
			l.reporter.Applied(Name(by.node), by.instance, m.CommandIndex, m.Command)
		}
	})
}

// Restore records that the test accepted a snapshot of that channel.
func (l *lab) Restore(channel interface{}, index int) {
	l.during(func(test *labTest) {
		if by := test.appliers[channel]; by != nil {
			l.reporter.Restored(Name(by.node), by.instance, index)
		}
	})
}

// ---- Any value as short JSON ----

type encoded []byte

// decode reads what went over the network. Of half a message it says nothing.
func decode(data []byte, kind reflect.Type) encoded {
	value := reflect.New(kind)
	if gob.NewDecoder(bytes.NewReader(data)).DecodeValue(value) != nil {
		return nil
	}
	return encode(nil, value, 0)
}

// brief is a command. Equal commands give equal JSON, and long ones end in a hash.
type brief struct{ command interface{} }

func (b brief) MarshalJSON() ([]byte, error) {
	text := encode(nil, reflect.ValueOf(b.command), 0)
	if len(text) > 80 {
		return json.Marshal(shorten(string(text)))
	}
	return text, nil
}

func shorten(text string) string {
	if len(text) <= 32 {
		return text
	}
	return cut(text, 12) + hash([]byte(text))
}

func cut(text string, most int) string {
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "") + "…"
}

func hash(data []byte) string {
	sum := fnv.New64a()
	sum.Write(data)
	return fmt.Sprintf("#%012x", sum.Sum64()>>16)
}

// encode appends JSON. It follows pointers, shortens text and bytes, and leaves out the rest.
func encode(out []byte, v reflect.Value, depth int) []byte {
	quoted := func(text string) []byte {
		literal, _ := json.Marshal(text)
		return append(out, literal...)
	}
	if depth > 16 {
		return append(out, "null"...)
	}
	switch v.Kind() {
	case reflect.Ptr, reflect.Interface:
		return encode(out, v.Elem(), depth+1)
	case reflect.Bool:
		return strconv.AppendBool(out, v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		if n := v.Int(); n > 1<<53 || n < -1<<53 { // A reader would round it.
			return append(strconv.AppendInt(append(out, '"'), n, 10), '"')
		}
		return strconv.AppendInt(out, v.Int(), 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		if v.Uint() > 1<<53 {
			return quoted(strconv.FormatUint(v.Uint(), 10))
		}
		return strconv.AppendUint(out, v.Uint(), 10)
	case reflect.Float32, reflect.Float64:
		if literal, err := json.Marshal(v.Float()); err == nil {
			return append(out, literal...)
		}
		return quoted(fmt.Sprint(v.Float()))
	case reflect.String:
		return quoted(shorten(v.String()))
	case reflect.Slice, reflect.Array:
		if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
			return quoted(fmt.Sprint(v.Len(), " bytes ", hash(v.Bytes())))
		}
		out = append(out, '[')
		for n := 0; n < v.Len(); n++ {
			if item := reflect.Indirect(v.Index(n)); n >= 20 && item.Kind() == reflect.Struct {
				out = encodeStruct(out, item, depth+1, false) // A log is sent again and again.
			} else {
				out = encode(out, v.Index(n), depth+1)
			}
			out = append(out, ',')
		}
		return append(bytes.TrimSuffix(out, []byte(",")), ']')
	case reflect.Map:
		pairs := []string{}
		for _, key := range v.MapKeys() {
			name, _ := json.Marshal(strings.Trim(string(encode(nil, key, depth+1)), `"`))
			pairs = append(pairs, string(encode(append(name, ':'), v.MapIndex(key), depth+1)))
		}
		sort.Strings(pairs)
		return append(out, "{"+strings.Join(pairs, ",")+"}"...)
	case reflect.Struct:
		return encodeStruct(out, v, depth, true)
	}
	return append(out, "null"...)
}

// withCommands: also the fields that can hold anything.
func encodeStruct(out []byte, v reflect.Value, depth int, withCommands bool) []byte {
	out = encodeFields(append(out, '{'), v, depth, withCommands)
	return append(bytes.TrimSuffix(out, []byte(",")), '}')
}

func encodeFields(out []byte, v reflect.Value, depth int, withCommands bool) []byte {
	for n := 0; n < v.NumField(); n++ {
		value := v.Field(n)
		if value.Kind() == reflect.Interface && !withCommands {
			continue
		}
		field := v.Type().Field(n)
		if inner := reflect.Indirect(value); field.Anonymous && inner.Kind() == reflect.Struct {
			if depth < 16 {
				out = encodeFields(out, inner, depth+1, withCommands)
			}
		} else if field.PkgPath == "" {
			out = append(append(append(out, '"'), field.Name...), '"', ':')
			out = append(encode(out, value, depth+1), ',')
		}
	}
	return out
}

// ---- Where the lines go ----

type output struct {
	dropped, waiting int64
	target           string
	users            int // under outputs' lock
	mu               sync.Mutex
	file             *os.File    // a regular file, written at once
	lines            chan []byte // or anything else, written in the background
	closing          chan struct{}
	running          map[string]int // each node's instance; nil if another process starts them
	instances        int
}

var outputs = struct {
	sync.Mutex
	open map[string]*output
}{open: map[string]*output{}}

// A process tells its children which files it has open, so that they append to them.
const filesVariable = "RAFTGLASS_OPEN_FILES"

var parentsFiles = os.Getenv(filesVariable)

func share(target string) *output {
	if target == "" {
		return nil
	}
	flags := os.O_RDWR | os.O_CREATE | os.O_APPEND
	isPath := target != "-" && !strings.HasPrefix(target, "tcp:")
	if isPath {
		path := strings.TrimPrefix(target, "append:")
		isAppended := path != target
		if target = path; !filepath.IsAbs(path) {
			target, _ = filepath.Abs(path)
		}
		if !isAppended && !strings.Contains(parentsFiles+"\n", "\n"+target+"\n") {
			flags |= os.O_TRUNC
		}
	}
	outputs.Lock()
	defer outputs.Unlock()
	o := outputs.open[target]
	if o == nil {
		o = &output{target: target, closing: make(chan struct{})}
		if info, err := os.Stat(target); isPath && (err != nil || info.Mode().IsRegular()) {
			o.file, _ = os.OpenFile(target, flags, 0666)
		} else {
			o.lines = make(chan []byte, 1<<16)
			go o.drain()
		}
		outputs.open[target] = o
		tellChildren()
	}
	o.users++
	return o
}

func tellChildren() {
	files := parentsFiles
	for target := range outputs.open {
		files += "\n" + target
	}
	os.Setenv(filesVariable, files)
}

func (o *output) release() {
	o.flush()
	outputs.Lock()
	defer outputs.Unlock()
	if o.users--; o.users == 0 {
		delete(outputs.open, o.target)
		tellChildren()
		close(o.closing)
		o.file.Close()
	}
}

func (o *output) flush() {
	end := time.Now().Add(time.Second)
	for atomic.LoadInt64(&o.waiting) > 0 && time.Now().Before(end) {
		time.Sleep(time.Millisecond)
	}
}

func (o *output) runs(instance int) bool {
	if ownInstance != 0 && os.Getppid() != testProcess {
		return false // The test died and left this node running; the file may be another run's by now.
	}
	for _, running := range o.running {
		if running == instance {
			return true
		}
	}
	return instance == 0 || o.running == nil
}

func (o *output) write(line []byte) {
	if o.lines == nil {
		// One write to a file opened for appending: the lines of several processes don't mix.
		if !wrote(o.file, line) {
			atomic.AddInt64(&o.dropped, 1)
		}
		return
	}
	atomic.AddInt64(&o.waiting, 1)
	select {
	case o.lines <- line:
	default:
		atomic.AddInt64(&o.waiting, -1)
		atomic.AddInt64(&o.dropped, 1)
	}
}

func (o *output) drain() {
	out := connect(o.target)
	for {
		select {
		case line := <-o.lines:
			for out == nil || !wrote(out, line) {
				if !strings.HasPrefix(o.target, "tcp:") {
					atomic.AddInt64(&o.dropped, 1)
					break
				}
				select {
				case <-o.closing:
					return
				case <-time.After(time.Second):
					out = connect(o.target)
				}
			}
			atomic.AddInt64(&o.waiting, -1)
		case <-o.closing:
			if len(o.lines) == 0 {
				return
			}
		}
	}
}

func wrote(out io.Writer, line []byte) bool { _, err := out.Write(line); return err == nil }

func connect(target string) io.Writer {
	if target == "-" {
		signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // Or a closed pipe ends the program.
		return os.Stdout
	} else if address := strings.TrimPrefix(target, "tcp:"); address != target {
		if connection, err := net.DialTimeout("tcp", address, time.Second); err == nil {
			return connection
		}
	} else if file, err := os.Create(target); err == nil {
		return file
	}
	return nil
}
