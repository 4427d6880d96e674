package exportapi

import (
	"flag"
	"fmt"
	"io/ioutil"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/net/websocket"
)

var alone = Member{ID: "a", Address: "127.0.0.1:1"}

// startAlone starts the exporter of a cluster of one. onPoll runs whenever its state is read.
func startAlone(t *testing.T, onPoll func()) (*Exporter, <-chan string) {
	t.Parallel()
	e, logged := New(), make(chan string, 100)
	t.Cleanup(e.Close)
	state := func() State {
		onPoll()
		return State{Role: Leader, Facts: Facts{Term: 1}, Members: []Member{alone}}
	}
	expect(t, e.Start(Node{System: "test", Self: alone, State: state}, Options{
		Listen: "127.0.0.1:0", Name: "node-1",
		Logf: func(format string, args ...interface{}) { logged <- fmt.Sprintf(format, args...) },
	}), nil)
	return e, logged
}

func watch(t *testing.T, e *Exporter) *websocket.Conn {
	socket, err := websocket.Dial("ws://"+e.Address()+"/", "", "http://localhost")
	expect(t, err, nil)
	t.Cleanup(func() { socket.Close() })
	socket.SetDeadline(time.Now().Add(time.Minute))
	return socket
}

// await returns the next message that contains part.
func await(t *testing.T, socket *websocket.Conn, part string) (text string) {
	t.Helper()
	for !strings.Contains(text, part) {
		expect(t, websocket.Message.Receive(socket, &text), nil)
	}
	return text
}

func get(t *testing.T, e *Exporter, host string, headers http.Header) (int, string) {
	return getPath(t, e, "/", host, headers)
}

func getPath(t *testing.T, e *Exporter, path, host string, headers http.Header) (int, string) {
	request, _ := http.NewRequest("GET", "http://"+e.Address()+path, nil)
	request.Host, request.Header = host, headers
	response, err := new(http.Transport).RoundTrip(request)
	expect(t, err, nil)
	defer response.Body.Close()
	expect(t, len(response.Cookies()), 0)
	body, err := ioutil.ReadAll(response.Body)
	expect(t, err, nil)
	return response.StatusCode, string(body)
}

func TestMessagesHaveTheSpecifiedShapesAndNoContent(t *testing.T) {
	e, _ := startAlone(t, func() {})
	socket := watch(t, e)
	node := `{"uuid":"a","commonName":"node-1","addr":"127.0.0.1:1","state":"current|`
	expect(t, strings.HasPrefix(await(t, socket, "{"), `{"type":"state","data":{"nodes":[`+node), true)
	await(t, socket, `{"type":"nodechange","data":{"action":"update","node":`+node+`leader"`)
	fields := Fields{"path": "/diary", "data": []byte("dear"), "bytes": 4}
	e.Request("b", "a", WriteRequest, func() Fields { return fields })
	fields["bytes"] = 5 // The caller may use its map again.
	event := await(t, socket, `{"type":"event","data":{"source":"b","target":"a","details":"write-request",`)
	expect(t, strings.Contains(event, `"payload":{"bytes":4}`), true)
}

func TestAStalledViewerIsDroppedAndOthersGoOn(t *testing.T) {
	e, logged := startAlone(t, func() {})
	watch(t, e)
	reader := watch(t, e)
	await(t, reader, "leader")
	for round := 0; len(logged) == 0; round++ {
		for i := 0; i < callBurst; i++ {
			e.Request(strings.Repeat("a", maxText), fmt.Sprint(round), Heartbeat, func() Fields { return nil })
		}
		await(t, reader, fmt.Sprintf(`"target":"%d"`, round))
	}
	expect(t, strings.Contains(<-logged, "did not keep up"), true)
	await(t, reader, "nodechange")
}

func TestAFullQueueDoesNotBlockRaft(t *testing.T) {
	e := New()
	e.running = 1 // Nothing empties the queue.
	e.viewers.reserve()
	for i := 0; i < 2*queueSize; i++ {
		e.Request("a", fmt.Sprint(i), Heartbeat, func() Fields { return nil }).Reply(func() Fields { return nil })
	}
	expect(t, e.limiter.takeSkipped(), true)
}

func TestAPanicStopsOnlyTheExporter(t *testing.T) {
	for _, place := range []string{"poll", "request", "reply"} {
		place := place
		t.Run(place, func(t *testing.T) {
			var isArmed int32
			fail := func(here string) Fields {
				if here == place && atomic.LoadInt32(&isArmed) == 1 {
					panic("planted")
				}
				return nil
			}
			e, logged := startAlone(t, func() { fail("poll") })
			socket := watch(t, e)
			atomic.StoreInt32(&isArmed, 1)
			e.Request("a", "b", Heartbeat, func() Fields { return fail("request") }).Reply(func() Fields { return fail("reply") })
			expect(t, strings.Contains(<-logged, "internal error: planted"), true)
			_, err := ioutil.ReadAll(socket)
			expect(t, err, nil)
		})
	}
}

func TestAStateThatCannotBeReadBecomesUnknown(t *testing.T) {
	lock := make(chan bool, 1)
	e, _ := startAlone(t, func() { lock <- true; <-lock })
	socket := watch(t, e)
	await(t, socket, "current|leader")
	lock <- true
	await(t, socket, "current|unknown")
	<-lock
	await(t, socket, "current|leader")
}

func TestViewersAreLimited(t *testing.T) {
	e, _ := startAlone(t, func() {})
	for i := 0; i < maxViewers; i++ {
		watch(t, e)
	}
	status, body := get(t, e, "localhost", http.Header{"Upgrade": {"websocket"}})
	expect(t, status, http.StatusServiceUnavailable)
	expect(t, strings.Contains(body, "200 viewers"), true)
}

func TestOrigins(t *testing.T) {
	e := New()
	e.options.AllowOrigins = []string{"https://wiki.example.org/"}
	e.identity.Store(&identity{Hosts: []string{"one.example.org"}})
	e.directory.Store(directory{hosts: []string{"10.0.0.2", "Two.example.org"}})
	for origin, isAllowed := range map[string]bool{
		"http://localhost:5173": true, "http://[::1]": true, "http://10.0.0.2:10100": true,
		"http://one.example.org": true, "http://two.example.org:1": true, "https://wiki.example.org": true,
		"http://wiki.example.org": false, "http://none.example.org": false, "http://localhost.example.org": false,
		"http://10.0.0.22": false, "null": false, "file://": false, "http://": false,
	} {
		expect(t, fmt.Sprint(origin, e.allowsOrigin(origin, "10.0.0.1:10100")), fmt.Sprint(origin, isAllowed))
	}
	for host, isAllowed := range map[string]bool{"pfsd-host:1": true, "203.0.113.9:1": true, "rebound.example.org:1": false} {
		expect(t, fmt.Sprint(host, e.allowsOrigin("http://"+host, host)), fmt.Sprint(host, isAllowed))
	}
}

func TestThePageLearnsItsExporterAndStrangersAreRefused(t *testing.T) {
	e, _ := startAlone(t, func() {})
	_, unpacked := get(t, e, "pfsd-host:10100", http.Header{})
	_, plain := get(t, e, "pfsd-host:10100", http.Header{"Accept-Encoding": {"identity"}})
	expect(t, unpacked == plain, true)
	afterSentence, _ := getPath(t, e, "/).", "pfsd-host:10100", http.Header{})
	expect(t, afterSentence, http.StatusFound)
	_, facts := getPath(t, e, "/?facts", "pfsd-host:10100", http.Header{})
	expect(t, facts, `{"exporter":"ws://pfsd-host:10100/","isDirect":true,"isOwn":true,"needsToken":false}`+"\n")
	_, proxied := getPath(t, e, "/?facts", "pfsd-host:10100", http.Header{"X-Forwarded-For": {"127.0.0.1"}})
	expect(t, strings.Contains(proxied, `"isDirect":false`), true)
	status, _ := get(t, e, "rebound.example.org", http.Header{})
	expect(t, status, http.StatusForbidden)
	status, _ = getPath(t, e, "/?facts", "rebound.example.org", http.Header{})
	expect(t, status, http.StatusForbidden)
	status, _ = get(t, e, "localhost", http.Header{"Upgrade": {"websocket"}, "Origin": {"https://example.org"}})
	expect(t, status, http.StatusForbidden)
}

func TestFlagsAndVariables(t *testing.T) {
	listensOn := func(args ...string) (string, error) {
		var enabled *Flags
		set := flag.NewFlagSet("", flag.PanicOnError)
		err := DefineFlags(set, "TEST_", func(f *Flags) { enabled = f })
		if set.Parse(args); enabled == nil || !enabled.IsEnabled() {
			return "off", err
		}
		return enabled.Options().Listen, err
	}
	expect(t, fmt.Sprint(listensOn("-export-port", "1")), "off<nil>")
	expect(t, fmt.Sprint(listensOn("-enable-export")), ":10100<nil>")
	t.Setenv("TEST_ENABLE_EXPORT", "1")
	t.Setenv("TEST_EXPORT_ADDRESS", "::1")
	t.Setenv("TEST_EXPORT_PORT", "7")
	expect(t, fmt.Sprint(listensOn()), "[::1]:7<nil>")
	expect(t, fmt.Sprint(listensOn("-export-port", "8")), "[::1]:8<nil>")
	expect(t, fmt.Sprint(listensOn("-enable-export=false")), "off<nil>")
	t.Setenv("TEST_EXPORT_PORT", "x")
	expect(t, fmt.Sprint(listensOn()), `offTEST_EXPORT_PORT="x" is not a valid value for -export-port`)
}

func TestCloseFreesThePort(t *testing.T) {
	e, _ := startAlone(t, func() {})
	e.Close()
	listener, err := net.Listen("tcp", e.Address())
	expect(t, err, nil)
	listener.Close()
}

func TestTheTokenGuardsFactsStreamAndReports(t *testing.T) {
	const token = "0123456789abcdef"
	file := t.TempDir() + "/token"
	start := func() (*Exporter, error) {
		e := New()
		t.Cleanup(e.Close)
		node := Node{Self: alone, State: func() State { return State{Role: Leader, Members: []Member{alone}} }}
		return e, e.Start(node, Options{Listen: "127.0.0.1:0", TokenFile: file})
	}
	for _, next := range []string{"", "short", token + "\n"} { // At first the file is missing.
		e, err := start()
		expect(t, err != nil && e.Address() == "", true)
		expect(t, ioutil.WriteFile(file, []byte(next), 0600), nil)
	}
	e, err := start()
	expect(t, err, nil)
	for _, path := range []string{"/", reportsPath} {
		for query, opens := range map[string]bool{"": false, "?token=": false, "?token=x" + token: false, "?token=" + token: true} {
			_, err := websocket.Dial("ws://"+e.Address()+path+query, "", "http://localhost")
			expect(t, err == nil, opens)
		}
	}
	bearer, cookie := http.Header{"Authorization": {"Bearer " + token}}, "raftglass-1="+token
	for _, headers := range []http.Header{{}, {"Cookie": {cookie}}} {
		status, _ := getPath(t, e, "/?facts", "localhost", headers)
		expect(t, status, http.StatusUnauthorized)
	}
	status, _ := get(t, e, "localhost", http.Header{"Upgrade": {"websocket"}, "Cookie": {cookie}})
	expect(t, status, http.StatusUnauthorized)
	_, facts := getPath(t, e, "/?facts", "localhost", bearer)
	expect(t, facts, `{"exporter":"ws://localhost/","isDirect":true,"isOwn":true,"needsToken":true}`+"\n")

	// The page is the same for everybody, so it holds neither the token nor an address.
	status, page := get(t, e, "localhost", http.Header{})
	expect(t, status, http.StatusOK)
	_, ownersPage := getPath(t, e, "/?token="+token, e.Address(), bearer)
	expect(t, page == ownersPage, true)
}

func TestATokenFileMayHaveAByteOrderMark(t *testing.T) {
	const token = "0123456789abcdef"
	wide := strings.Join(strings.Split(token+"\r\n", ""), "\x00")
	file := t.TempDir() + "/token"
	for _, text := range []string{"\ufeff" + token + "\r\n", "\xff\xfe" + wide + "\x00", "\xfe\xff\x00" + wide} {
		expect(t, ioutil.WriteFile(file, []byte(text), 0600), nil)
		read, err := readToken(Options{TokenFile: file})
		expect(t, err, nil)
		expect(t, read, token)
	}
	expect(t, ioutil.WriteFile(file, []byte(wide), 0600), nil)
	_, err := readToken(Options{TokenFile: file})
	expect(t, err != nil && strings.Contains(err.Error(), "without a byte order mark"), true)
}

func TestAProxiedPageNamesNoPeerAndIsCached(t *testing.T) {
	e, first, second := New(), httptest.NewRecorder(), httptest.NewRecorder()
	e.directory.Store(directory{exporters: []string{"ws://peer/"}})
	request := httptest.NewRequest("GET", "/", nil)
	request.Header.Set("X-Forwarded-Proto", "https")
	expect(t, e.exportersFor(request), []string{"wss://example.com/"})
	e.servePage(first, request)
	request.Header.Set("If-None-Match", first.Header().Get("ETag"))
	e.servePage(second, request)
	expect(t, second.Code, http.StatusNotModified)
}
