// The export port: the page over HTTP, and the Export API and the reports over WebSocket.

package exportapi

import (
	"context"
	"fmt"
	"io"
	"io/ioutil"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"golang.org/x/net/netutil"
	"golang.org/x/net/websocket"
)

const (
	// Connections use the daemon's file descriptors.
	maxConnections = 2 * maxViewers
	writeTimeout   = 5 * time.Second
	// Viewers have nothing to say, so one that sends more than this is disconnected.
	maxViewerBytes = 1 << 16
)

func listen(address string) (net.Listener, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, err
	}
	return netutil.LimitListener(smallBuffers{listener}, maxConnections), nil
}

// smallBuffers keeps the kernel from holding megabytes for each viewer that has stalled.
type smallBuffers struct{ net.Listener }

func (l smallBuffers) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if tcp, ok := conn.(*net.TCPConn); ok {
		tcp.SetWriteBuffer(1 << 16)
	}
	return conn, err
}

func (e *Exporter) serveHTTP(listener net.Listener) {
	server := &http.Server{
		Handler:     http.HandlerFunc(e.handle),
		ReadTimeout: 5 * time.Second, WriteTimeout: time.Minute, MaxHeaderBytes: 1 << 16,
	}
	server.SetKeepAlivesEnabled(false)
	e.spawn(func() {
		<-e.ctx.Done()
		server.Close()
	})
	if err := server.Serve(listener); e.ctx.Err() == nil {
		e.options.Logf("The exporter accepts no more viewers: %v", err)
	}
}

func (e *Exporter) handle(w http.ResponseWriter, r *http.Request) {
	isSocket := strings.EqualFold(r.Header.Get("Upgrade"), "websocket")
	origin := r.Header.Get("Origin") // Only browsers must send one.
	if !isSocket {
		origin = pageOrigin(r)
	}
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "Only GET and HEAD are supported.", http.StatusMethodNotAllowed)
	case !hostAndPort.MatchString(r.Host):
		http.Error(w, "The Host header is not a host.", http.StatusBadRequest)
	case origin != "" && !e.allowsOrigin(origin, r.Host):
		http.Error(w, fmt.Sprintf("Pages from %q may not watch this cluster. Use a member's IP address, or allow "+
			"that origin on every member (pfsd: -export-allow-origin; Go: AllowOrigins).", origin), http.StatusForbidden)
	case !isSocket:
		servePage(w, r, e.directory.Load().(directory).exporters)
	case r.URL.Path == reportsPath:
		e.upgrade(w, r, func(ctx context.Context, send func([][]byte) error) error {
			return e.ServeReports(ctx, func(report []byte) error {
				return send([][]byte{[]byte(string(report) + "\n")})
			})
		})
	case !e.viewers.reserve():
		http.Error(w, fmt.Sprintf("This exporter has reached its limit of %d viewers. For more, put "+
			"raftglass relay in front of it.", maxViewers), http.StatusServiceUnavailable)
	default:
		defer e.viewers.release()
		e.upgrade(w, r, func(ctx context.Context, send func([][]byte) error) error {
			return e.viewers.serve(ctx, e.ctx, send)
		})
	}
}

// upgrade opens a WebSocket for serve, whose send writes one text frame for each message.
func (e *Exporter) upgrade(w http.ResponseWriter, r *http.Request, serve func(context.Context, func([][]byte) error) error) {
	websocket.Server{Handler: func(socket *websocket.Conn) {
		socket.SetDeadline(time.Time{})
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		e.spawn(func() {
			// Reading answers pings, and notices when the other side leaves.
			io.CopyN(ioutil.Discard, socket, maxViewerBytes)
			cancel()
		})
		err := serve(ctx, func(messages [][]byte) error {
			socket.SetWriteDeadline(time.Now().Add(writeTimeout))
			for _, message := range messages {
				if _, err := socket.Write(message); err != nil {
					return err
				}
			}
			return nil
		})
		if err == errStalled || os.IsTimeout(err) {
			e.options.Logf("The exporter dropped %s, which did not keep up.", r.RemoteAddr)
		} else if ctx.Err() != nil {
			socket.SetWriteDeadline(time.Now().Add(writeTimeout))
			socket.Close()
		}
	}}.ServeHTTP(w, r)
}
