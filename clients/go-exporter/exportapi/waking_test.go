package exportapi

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/net/websocket"
)

type follower = func(context.Context, Member, func([]byte)) error

var reportingNode = regexp.MustCompile(`"uuid":"(\d+)"[^{}]*"raft"`)

// soundCluster has real exporters and sockets, and members whose roles never change.
type soundCluster struct {
	exporters []*Exporter
	addresses sync.Map // of the exporters, by id
	members   atomic.Value
}

// startSound returns once every exporter knows all members. If hinder is given, it comes between
// each exporter and its peers' reports.
func startSound(t *testing.T, size int, hinder func(follower) follower) *soundCluster {
	t.Parallel()
	c := &soundCluster{}
	c.members.Store([]Member{})
	var members []Member
	for i := 0; i < size; i++ {
		members = append(members, c.start(t, hinder))
	}
	c.members.Store(members)
	for _, e := range c.exporters {
		for len(e.awaitDirectory().exporters) < size-1 {
		}
	}
	return c
}

// start adds an exporter that is no member yet. The first one leads.
func (c *soundCluster) start(t *testing.T, hinder func(follower) follower) Member {
	e, role := New(), Follower
	t.Cleanup(e.Close)
	if len(c.exporters) == 0 {
		role = Leader
	}
	raftPort, err := listen("127.0.0.1:0")
	expect(t, err, nil)
	t.Cleanup(func() { raftPort.Close() })
	self := Member{ID: fmt.Sprint(len(c.exporters)), Address: raftPort.Addr().String()}
	node := Node{Self: self, State: func() State {
		return State{Role: role, Facts: Facts{Term: 1}, Members: c.members.Load().([]Member)}
	}}
	if hinder != nil {
		node.Follow = hinder(e.followOnExportPort)
	}
	expect(t, e.Start(node, Options{Listen: "127.0.0.1:0", Name: "host-" + self.ID, PeerAddress: func(peer Member) string {
		address, _ := c.addresses.Load(peer.ID)
		return address.(string)
	}}), nil)
	c.addresses.Store(self.ID, e.Address())
	c.exporters = append(c.exporters, e)
	return self
}

// fallAsleep skips the time that the exporters stay awake, and waits until none follows another.
func (c *soundCluster) fallAsleep() {
	for isAwake := true; isAwake; time.Sleep(10 * ms) {
		isAwake = false
		for _, e := range c.exporters {
			atomic.StoreInt64(&e.awakeUntil, 0)
			isAwake = isAwake || e.hasAudience()
		}
	}
}

// wakeAll expects of every exporter that it tells of no outage, past or present, while it wakes.
func (c *soundCluster) wakeAll(t *testing.T) {
	c.fallAsleep()
	var sockets []*websocket.Conn
	for _, e := range c.exporters {
		socket, err := websocket.Dial("ws://"+e.Address()+"/?past", "", "http://localhost")
		expect(t, err, nil)
		defer socket.Close()
		socket.SetDeadline(time.Now().Add(time.Minute))
		sockets = append(sockets, socket)
	}
	for _, socket := range sockets {
		past := await(t, socket, `"past"`)
		for _, text := range append(c.readUntilAllReport(t, socket), past) {
			if strings.Contains(text, unreachable) || strings.Contains(text, Inactive) {
				t.Fatal("an outage of a sound member: ", text)
			}
		}
	}
}

func (c *soundCluster) readUntilAllReport(t *testing.T, socket *websocket.Conn) (texts []string) {
	for reporting := map[string]bool{}; len(reporting) < len(c.exporters); {
		text := await(t, socket, "{")
		texts = append(texts, text)
		for _, match := range reportingNode.FindAllStringSubmatch(text, -1) {
			reporting[match[1]] = true
		}
	}
	return texts
}

func TestSixtyWakingsInventNoOutage(t *testing.T) {
	c := startSound(t, 5, nil)
	for round := 0; round < 12; round++ {
		c.wakeAll(t)
	}
}

func TestAPeerThatIsSlowToConnectIsNotUnreachable(t *testing.T) {
	var delay int64
	c := startSound(t, 2, func(follow follower) follower {
		return func(ctx context.Context, peer Member, receive func([]byte)) error {
			sleep(ctx, time.Duration(atomic.LoadInt64(&delay)))
			return follow(ctx, peer, receive)
		}
	})
	atomic.StoreInt64(&delay, int64(1100*ms)) // TCP repeats a lost SYN after a second.
	c.wakeAll(t)
}

func TestASilentPeerIsUnknownAndThenUnreachable(t *testing.T) {
	var isSilent int32
	c := startSound(t, 2, func(follow follower) follower {
		return func(ctx context.Context, peer Member, receive func([]byte)) error {
			if atomic.LoadInt32(&isSilent) == 1 {
				<-ctx.Done()
				return ctx.Err()
			}
			return follow(ctx, peer, receive)
		}
	})
	c.fallAsleep()
	atomic.StoreInt32(&isSilent, 1)
	socket := watch(t, c.exporters[0])
	expect(t, strings.Contains(await(t, socket, `"type":"state"`), `"state":"follower"`), false)
	await(t, socket, unreachable)
	socket.Close()
	c.fallAsleep()
	expect(t, strings.Contains(await(t, watch(t, c.exporters[0]), `"type":"state"`), unreachable), true)
}

func TestOneFailedConnectionIsNoOutage(t *testing.T) {
	c := startSound(t, 2, func(follow follower) follower {
		var tries int32
		return func(ctx context.Context, peer Member, receive func([]byte)) error {
			if atomic.AddInt32(&tries, 1)%2 == 1 {
				return io.ErrUnexpectedEOF
			}
			return follow(ctx, peer, receive)
		}
	})
	c.wakeAll(t)
}

func TestAJoiningMemberIsAddedByItsName(t *testing.T) {
	c := startSound(t, 2, func(follow follower) follower {
		return func(ctx context.Context, peer Member, receive func([]byte)) error {
			sleep(ctx, reorderDelay) // The change of members is due before the name can arrive.
			return follow(ctx, peer, receive)
		}
	})
	socket := watch(t, c.exporters[1])
	await(t, socket, `"type":"state"`)
	joining := c.start(t, nil)
	c.members.Store(append([]Member{joining}, c.members.Load().([]Member)...))
	added := await(t, socket, `"action":"add"`)
	if !strings.Contains(added, `"commonName":"host-2"`) {
		t.Fatal(added)
	}
}

func TestSleepingPeersLearnTheAddressOfAMembersPage(t *testing.T) {
	c := startSound(t, 2, nil)
	serving, peer := c.exporters[0], c.exporters[1]
	open := func(e *Exporter, host, origin string) int {
		request, _ := http.NewRequest("GET", "http://"+e.Address()+"/", nil)
		request.Host = host
		request.Header = http.Header{"Origin": {origin}, "Upgrade": {"websocket"}, "Connection": {"Upgrade"},
			"Sec-Websocket-Version": {"13"}, "Sec-Websocket-Key": {"MDEyMzQ1Njc4OWFiY2RlZg=="}}
		response, err := new(http.Transport).RoundTrip(request)
		expect(t, err, nil)
		response.Body.Close()
		return response.StatusCode
	}
	expect(t, open(peer, peer.Address(), "http://203.0.113.9:1"), http.StatusForbidden)
	c.fallAsleep()
	expect(t, open(serving, "rebound.example.org:1", "http://rebound.example.org:1"), http.StatusForbidden)
	expect(t, open(serving, "203.0.113.9:1", "http://203.0.113.9:1"), http.StatusSwitchingProtocols)
	expect(t, open(serving, "Pfsd-Host:1", "http://pfsd-host:1"), http.StatusSwitchingProtocols)
	for !peer.isAlias("http://pfsd-host:1") {
		time.Sleep(10 * ms)
	}
	serving.Close()
	for origin, status := range map[string]int{
		"http://203.0.113.9:1": http.StatusSwitchingProtocols, "http://pfsd-host:1": http.StatusSwitchingProtocols,
		"http://203.0.113.9:2": http.StatusForbidden, "http://rebound.example.org:1": http.StatusForbidden,
	} {
		expect(t, fmt.Sprint(origin, open(peer, peer.Address(), origin)), fmt.Sprint(origin, status))
	}
}
