// Follows a peer's reports, and finds out why there are none.

package exportapi

import (
	"bufio"
	"context"
	"errors"
	"net"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/net/websocket"
)

const (
	keepAliveInterval = 250 * time.Millisecond
	silenceLimit      = 2 * time.Second
	retryInterval     = 250 * time.Millisecond
	maxRetryInterval  = 2 * time.Second
	reportsPath       = "/reports"
)

// ErrNoExporter means that a member answers, but exports nothing to us.
var ErrNoExporter = errors.New("the member has no exporter")

var errSilent = errors.New("the member is silent")

// ServeReports sends this member's reports to a peer until ctx ends or send fails. key is what the
// peer has sent, from its ReportsKey. A wrong one gets ErrNoExporter, since after any other error
// the peer would show this member as unreachable.
func (e *Exporter) ServeReports(ctx context.Context, key string, send func([]byte) error) error {
	// Start sets the token, so it is read only once the exporter runs.
	if atomic.LoadInt32(&e.running) == 0 || !e.acceptsKey(key) {
		return ErrNoExporter
	}
	return e.sendReports(ctx, send)
}

// sendReports is for a peer that has been admitted.
func (e *Exporter) sendReports(ctx context.Context, send func([]byte) error) error {
	if atomic.LoadInt32(&e.running) == 0 {
		return ErrNoExporter
	}
	defer e.closeOnPanic()
	if !e.peers.reserve() {
		return errors.New("the exporter has too many peers")
	}
	defer e.peers.release()
	e.refresh()
	return e.peers.serve(ctx, e.ctx, false, func(reports [][]byte) error { return send(reports[0]) })
}

// peerNews holds either a report, with its times by our clock, or why the peer sends none.
type peerNews struct {
	link    *peerLink
	at      time.Duration
	report  *report
	isFirst bool   // the first report of a connection
	absence string // Inactive, unreachable or unknown
}

// peerLink follows one member at one address.
type peerLink struct {
	exporter *Exporter
	peer     Member
	ctx      context.Context
	stop     func()
	madeAt   time.Duration
	hasLeft  bool // Its last report announced its shutdown.
}

func (e *Exporter) linkTo(peer Member) *peerLink {
	ctx, stop := context.WithCancel(e.ctx)
	link := &peerLink{exporter: e, peer: peer, ctx: ctx, stop: stop, madeAt: e.now()}
	e.spawn(link.run)
	return link
}

func (l *peerLink) run() {
	// A process that ends closes its connections. If they fell silent instead, a refusal may come
	// from a firewall, and does not show that the member is down.
	fellSilent := false
	patience := retryInterval
	heardAt := l.madeAt
	usesRaftPort := l.exporter.node.Follow != nil
	for pause := time.Duration(0); sleep(l.ctx, pause); {
		isRetry := pause > 0
		pause = retryInterval
		var hasReported bool
		var err, probeErr error
		probesFirst := usesRaftPort && isRetry
		if probesFirst {
			probeErr = l.probe()
		}
		if !isRefusal(probeErr) {
			hasReported, err = l.receiveReports(usesRaftPort && !isRetry)
		}
		if !hasReported && !probesFirst {
			probeErr = l.probe()
		}
		if hasReported || probeErr == nil { // Either shows that the peer was in reach again.
			fellSilent = hasReported && err == errSilent
		}
		if hasReported && err != errSilent {
			heardAt = l.exporter.now()
		}
		switch {
		case isRefusal(probeErr) || l.hasLeft && err == ErrNoExporter:
			if !fellSilent {
				l.tell(peerNews{absence: Inactive})
			}
			patience = retryInterval
		case err == ErrNoExporter && probeErr == nil:
			l.tell(peerNews{absence: unknown})
			// Each probe may leave a line in the peer's log.
			if pause = patience; patience < maxRetryInterval {
				patience *= 2
			}
		case hasReported && err != errSilent:
			pause = retryInterval / 5 // long enough for a dying process to close its port
		case err != errSilent && probeErr == nil && l.exporter.now()-heardAt < silenceLimit:
			// One connection failed, but the peer's port answers. That is no outage yet.
		default:
			l.tell(peerNews{absence: unreachable})
		}
	}
}

// probe tries the peer's Raft port. It hangs up at once, because a gRPC server that is stopping
// waits two minutes for a silent connection.
func (l *peerLink) probe() error {
	ctx, cancel := context.WithTimeout(l.ctx, silenceLimit/2)
	defer cancel()
	conn, err := l.exporter.dial(ctx, "tcp", l.peer.Address)
	if err == nil {
		conn.Close()
	}
	return err
}

// On Windows, Go's ECONNREFUSED is an invented number. Sockets return WSAECONNREFUSED instead.
const windowsRefusal = syscall.Errno(10061)

func isRefusal(err error) bool {
	return errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, windowsRefusal)
}

// receiveReports gives a silent connection up, since what it delivered later would be stale.
// probesIfLate is for clients such as gRPC's, which hide a refusal by trying again.
func (l *peerLink) receiveReports(probesIfLate bool) (hasReported bool, err error) {
	e := l.exporter
	ctx, cancel := context.WithCancel(l.ctx)
	defer cancel()
	watchdog := time.AfterFunc(silenceLimit, cancel)
	defer watchdog.Stop()
	lateProbe := time.AfterFunc(retryInterval, func() {
		defer e.closeOnPanic()
		if probesIfLate && isRefusal(l.probe()) {
			cancel()
		}
	})
	defer lateProbe.Stop()
	follow := e.node.Follow
	if follow == nil {
		follow = e.followOnExportPort
	}
	var clock peerClock
	isUnreadable := false
	err = follow(ctx, l.peer, func(data []byte) {
		arrivedAt := e.now()
		r, err := decodeReport(data, l.peer.ID)
		if err != nil {
			isUnreadable = true
			cancel()
			return
		}
		watchdog.Reset(silenceLimit)
		lateProbe.Stop()
		for _, o := range r.Observations {
			if o.State != nil {
				l.hasLeft = o.State.Role == Inactive
			}
		}
		clock.convert(r, arrivedAt)
		l.tell(peerNews{report: r, isFirst: !hasReported})
		hasReported = true
	})
	if isUnreadable {
		err = ErrNoExporter
	} else if ctx.Err() != nil {
		err = errSilent
	}
	return hasReported, err
}

func (l *peerLink) tell(news peerNews) {
	news.link, news.at = l, l.exporter.now()
	select {
	case l.exporter.heard <- news:
	case <-l.ctx.Done():
	}
}

// peerClock estimates the offset of a peer's clock by the report that arrived fastest.
type peerClock struct {
	offset, updatedAt, latest time.Duration
}

// convert rewrites the report's times by our clock, and keeps them in the peer's order.
func (c *peerClock) convert(r *report, arrivedAt time.Duration) {
	c.offset += (arrivedAt - c.updatedAt) / 10000 // Clocks drift apart by up to 100 ppm.
	if measured := arrivedAt - r.SentAt; c.updatedAt == 0 || measured < c.offset {
		c.offset = measured
	}
	c.updatedAt = arrivedAt
	for i := range r.Recent {
		if r.Recent[i].At += c.offset; r.Recent[i].At > arrivedAt {
			r.Recent[i].At = arrivedAt
		}
	}
	for i := range r.Observations {
		if at := r.Observations[i].At + c.offset; at > c.latest && at <= arrivedAt {
			c.latest = at
		}
		r.Observations[i].At = c.latest
	}
}

func (e *Exporter) followOnExportPort(ctx context.Context, peer Member, receive func([]byte)) error {
	_, port, _ := net.SplitHostPort(e.address)
	address := net.JoinHostPort(hostOf(peer.Address), port)
	if e.options.PeerAddress != nil {
		address = e.options.PeerAddress(peer)
	}
	socket, err := e.openSocket(ctx, address, reportsPath)
	if err != nil {
		return err
	}
	lines := bufio.NewScanner(socket)
	lines.Buffer(nil, maxReportBytes)
	for lines.Scan() {
		receive(lines.Bytes())
	}
	return lines.Err()
}

// openSocket connects to a peer's export port. The socket is closed when ctx ends.
func (e *Exporter) openSocket(ctx context.Context, address, path string) (*websocket.Conn, error) {
	conn, err := e.dial(ctx, "tcp", address)
	if isRefusal(err) {
		return nil, ErrNoExporter
	} else if err != nil {
		return nil, err
	}
	e.spawn(func() {
		<-ctx.Done()
		conn.Close()
	})
	config, err := websocket.NewConfig("ws://"+address+path, "http://localhost")
	if err != nil {
		return nil, err
	}
	if e.token != "" {
		config.Header.Set("Authorization", "Bearer "+e.token)
	}
	socket, err := websocket.NewClient(config, conn)
	if err != nil {
		return nil, ErrNoExporter
	}
	return socket, nil
}
