// One member of a hashicorp/raft cluster: member ID [off]. It prints its Raft and export addresses,
// then answers each command on stdin with one line. With "off" it has no exporter and no wrapper.
package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"exportapi"
)

const secret = "top-secret-content"

// configure is set by current.go, which is left out of a build with the previous release's exporter.
var configure = func(*exportapi.Transport, *raft.Config) {}

type machine struct{}

func (machine) Apply(*raft.Log) interface{}         { return nil }
func (machine) Snapshot() (raft.FSMSnapshot, error) { return machine{}, nil }
func (machine) Restore(file io.ReadCloser) error    { return file.Close() }
func (machine) Release()                            {}

func (machine) Persist(sink raft.SnapshotSink) error {
	io.WriteString(sink, secret)
	return sink.Close()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput, config.TrailingLogs = raft.ServerID(os.Args[1]), io.Discard, 1
	config.LeaderLeaseTimeout = config.HeartbeatTimeout
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(err)
	links := &network{Listener: listener}
	tcp := raft.NewNetworkTransport(links, 3, 10*time.Second, io.Discard)
	wrapped := exportapi.WrapTransport(config.LocalID, tcp)
	configure(wrapped, config)
	wrapped.Exporter.DialWith(links.dialContext)
	var transport raft.Transport = wrapped
	isOff := len(os.Args) > 2
	if isOff {
		transport = tcp
	}
	store := &faultyStore{InmemStore: raft.NewInmemStore()}
	node, err := raft.NewRaft(config, machine{}, store, store, raft.NewInmemSnapshotStore(), transport)
	must(err)
	var exporters sync.Map
	if !isOff {
		options := exportapi.Options{Listen: "127.0.0.1:0", PeerAddress: func(peer exportapi.Member) string {
			address, _ := exporters.Load(peer.ID)
			return fmt.Sprint(address)
		}}
		wrapped.Logs = store
		options.Token = os.Getenv("EXPORT_TOKEN")
		must(wrapped.Export(node, options))
	}
	fmt.Println(tcp.LocalAddr(), wrapped.Exporter.Address())

	var known []raft.Server
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var answer interface{}
		switch words := strings.Fields(lines.Text()); words[0] {
		case "meet":
			known = append(known, raft.Server{ID: raft.ServerID(words[1]), Address: raft.ServerAddress(words[2])})
			exporters.Store(words[1], words[3])
		case "bootstrap":
			answer = node.BootstrapCluster(raft.Configuration{Servers: known}).Error()
		case "status":
			answer = strings.ToLower(node.State().String()) + " " + node.Stats()["term"]
		case "add":
			answer = node.AddVoter(raft.ServerID(words[1]), raft.ServerAddress(words[2]), 0, 0).Error()
		case "remove":
			answer = node.RemoveServer(raft.ServerID(words[1]), 0, 0).Error()
		case "snapshot":
			answer = node.Snapshot().Error()
		case "shutdown":
			node.Shutdown()
		case "cpu":
			var usage syscall.Rusage
			must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
			answer = usage.Utime.Nano() + usage.Stime.Nano()
		case "cut":
			links.cut(words[1:])
		case "heal":
			links.heal()
		case "store":
			store.condition.Store(words[1])
		case "applied":
			answer = node.AppliedIndex()
		case "commit":
			answer = commit(node)
		case "load":
			interval := 10 * time.Millisecond
			if len(words) > 1 {
				interval, err = time.ParseDuration(words[1])
				must(err)
			}
			go func() {
				for next := time.Now(); ; next = next.Add(interval) { // A ticker would skip late writes.
					time.Sleep(time.Until(next))
					node.Apply([]byte(secret), 0).Error()
				}
			}()
		case "write":
			duration, err := time.ParseDuration(words[1])
			must(err)
			answer = write(node, duration)
		}
		if answer == nil {
			answer = "ok"
		}
		fmt.Println(answer)
	}
}

// commit makes one write, and returns its index or why it failed.
func commit(node *raft.Raft) interface{} {
	result := make(chan interface{}, 1)
	go func() {
		if future := node.Apply([]byte(secret), 0); future.Error() != nil {
			result <- future.Error()
		} else {
			result <- future.Index()
		}
	}()
	select {
	case answer := <-result:
		return answer
	case <-time.After(2 * time.Second):
		return "timed out"
	}
}

// write returns how many writes eight clients committed, each waiting for its last one.
func write(node *raft.Raft, duration time.Duration) (count int64) {
	var clients sync.WaitGroup
	end := time.Now().Add(duration)
	for i := 0; i < 8; i++ {
		clients.Add(1)
		go func() {
			defer clients.Done()
			for time.Now().Before(end) && node.Apply([]byte(secret), 0).Error() == nil {
				atomic.AddInt64(&count, 1)
			}
		}()
	}
	clients.Wait()
	return count
}
