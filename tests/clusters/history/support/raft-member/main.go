// A member of a hashicorp/raft cluster that can be cut off and asked over HTTP. Its log is that of
// the library, and one line as Consul writes it when it is told to stop.
package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

// links holds back what a member that is cut off sends or receives, as a network would.
type links struct {
	net.Listener
	lock    sync.Mutex
	changed *sync.Cond
	cut     string
}

type link struct {
	net.Conn
	links    *links
	closed   bool
	deadline time.Time
}

func (l *links) set(cut string) {
	l.lock.Lock()
	l.cut = cut
	l.lock.Unlock()
	l.changed.Broadcast()
}

func (l *links) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return &link{Conn: conn, links: l}, err
}

func (l *links) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	l.lock.Lock()
	isCut := l.cut != ""
	l.lock.Unlock()
	if isCut {
		time.Sleep(timeout)
		return nil, fmt.Errorf("dial tcp %s: i/o timeout", address)
	}
	conn, err := net.DialTimeout("tcp", string(address), timeout)
	return &link{Conn: conn, links: l}, err
}

// wait returns an error if the connection was closed meanwhile, or its time was over.
func (c *link) wait(held string) error {
	l := c.links
	l.lock.Lock()
	defer l.lock.Unlock()
	for (l.cut == "both" || l.cut == held) && !c.closed {
		if !c.deadline.IsZero() && time.Now().After(c.deadline) {
			return os.ErrDeadlineExceeded
		}
		l.changed.Wait()
	}
	if c.closed {
		return io.ErrClosedPipe
	}
	return nil
}

func (c *link) endsAt(at time.Time) {
	c.links.lock.Lock()
	c.deadline = at
	c.links.lock.Unlock()
	if !at.IsZero() {
		time.AfterFunc(time.Until(at)+time.Millisecond, c.links.changed.Broadcast)
	}
}

func (c *link) SetDeadline(at time.Time) error {
	c.endsAt(at)
	return c.Conn.SetDeadline(at)
}

func (c *link) SetReadDeadline(at time.Time) error {
	c.endsAt(at)
	return c.Conn.SetReadDeadline(at)
}

func (c *link) SetWriteDeadline(at time.Time) error {
	c.endsAt(at)
	return c.Conn.SetWriteDeadline(at)
}

func (c *link) Read(bytes []byte) (int, error) {
	count, err := c.Conn.Read(bytes)
	if held := c.wait("receives-nothing"); held != nil {
		return 0, held
	}
	return count, err
}

func (c *link) Write(bytes []byte) (int, error) {
	if held := c.wait("sends-nothing"); held != nil {
		return 0, held
	}
	return c.Conn.Write(bytes)
}

// Close tells the other end only when it can be reached.
func (c *link) Close() error {
	l := c.links
	l.lock.Lock()
	c.closed = true
	l.lock.Unlock()
	l.changed.Broadcast()
	go func() {
		l.lock.Lock()
		for l.cut != "" {
			l.changed.Wait()
		}
		l.lock.Unlock()
		c.Conn.Close()
	}()
	return nil
}

// votes writes each vote into a file of its own too: the truth beside the log.
type votes struct {
	*raftboltdb.BoltStore
	file *os.File
	term uint64
}

func (v *votes) SetUint64(key []byte, value uint64) error {
	if string(key) == "LastVoteTerm" {
		v.term = value
	}
	return v.BoltStore.SetUint64(key, value)
}

func (v *votes) Set(key, value []byte) error {
	if string(key) == "LastVoteCand" {
		fmt.Fprintf(v.file, "%d %s\n", v.term, value)
	}
	return v.BoltStore.Set(key, value)
}

type nothing struct{}

func (nothing) Apply(*raft.Log) interface{}          { return nil }
func (nothing) Snapshot() (raft.FSMSnapshot, error)  { return nothing{}, nil }
func (nothing) Restore(file io.ReadCloser) error     { return file.Close() }
func (nothing) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (nothing) Release()                             {}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// Arguments: FOLDER NAME RAFT-ADDRESS HTTP-ADDRESS [NAME=ADDRESS of each first member]
func main() {
	folder, name, address, control := os.Args[1], os.Args[2], os.Args[3], os.Args[4]
	logger := hclog.New(&hclog.LoggerOptions{Name: "raft", Level: hclog.Debug, Output: os.Stderr})
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(name)
	config.Logger = logger
	config.HeartbeatTimeout, config.ElectionTimeout = 2*time.Second, 2*time.Second
	config.LeaderLeaseTimeout = 1500 * time.Millisecond

	listener, err := net.Listen("tcp", address)
	must(err)
	wires := &links{Listener: listener}
	wires.changed = sync.NewCond(&wires.lock)
	transport := raft.NewNetworkTransportWithLogger(wires, 3, 3*time.Second, logger)
	bolt, err := raftboltdb.NewBoltStore(filepath.Join(folder, "raft.db"))
	must(err)
	file, err := os.OpenFile(filepath.Join(folder, "votes"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	must(err)
	store := &votes{BoltStore: bolt, file: file}
	snapshots := raft.NewInmemSnapshotStore()
	if known, err := raft.HasExistingState(bolt, store, snapshots); err == nil && !known && len(os.Args) > 5 {
		first := raft.Configuration{}
		for _, member := range os.Args[5:] {
			parts := strings.SplitN(member, "=", 2)
			server := raft.Server{ID: raft.ServerID(parts[0]), Address: raft.ServerAddress(parts[1])}
			first.Servers = append(first.Servers, server)
		}
		must(raft.BootstrapCluster(config, bolt, store, snapshots, transport, first))
	}
	node, err := raft.NewRaft(config, nothing{}, bolt, store, snapshots, transport)
	must(err)

	http.HandleFunc("/", func(answer http.ResponseWriter, request *http.Request) {
		id := raft.ServerID(request.FormValue("id"))
		to := raft.ServerAddress(request.FormValue("address"))
		var err error
		switch request.URL.Path {
		case "/cut":
			wires.set(request.FormValue("how"))
		case "/transfer":
			err = node.LeadershipTransferToServer(id, to).Error()
		case "/add":
			err = node.AddVoter(id, to, 0, 5*time.Second).Error()
		case "/remove":
			err = node.RemoveServer(id, 0, 5*time.Second).Error()
		case "/write":
			err = node.Apply([]byte("value"), 5*time.Second).Error()
		}
		if err != nil {
			http.Error(answer, err.Error(), http.StatusInternalServerError)
			return
		}
		isLeader := node.State() == raft.Leader
		fmt.Fprintf(answer, `{"isLeader":%t,"term":%s}`, isLeader, node.Stats()["term"])
	})
	go func() { must(http.ListenAndServe(control, nil)) }()

	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, os.Interrupt)
	<-stop
	logger.ResetNamed("agent.server").Info("shutting down server")
	_ = node.Shutdown().Error()
}
