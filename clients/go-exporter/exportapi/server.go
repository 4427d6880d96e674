// The export port: the page over HTTP, and the Export API and the reports over WebSocket.

package exportapi

import (
	"context"
	"fmt"
	"log"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/net/netutil"
)

// Connections use the daemon's file descriptors.
const maxConnections = 2 * maxViewers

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

type logWriter func(format string, args ...interface{})

func (logf logWriter) Write(line []byte) (int, error) {
	logf("The exporter's server: %s", strings.TrimSpace(string(line)))
	return len(line), nil
}

func (e *Exporter) serveHTTP(listener net.Listener) {
	server := &http.Server{
		Handler:     http.HandlerFunc(e.handle),
		ReadTimeout: 5 * time.Second, WriteTimeout: time.Minute, MaxHeaderBytes: 1 << 16,
		ErrorLog: log.New(logWriter(e.options.Logf), "", 0),
	}
	server.SetKeepAlivesEnabled(false)
	e.spawn(func() {
		<-e.ctx.Done()
		server.Close()
	})
	if err := server.Serve(listener); atomic.LoadInt32(&e.running) == 1 {
		e.options.Logf("The exporter accepts no more viewers: %v", err)
	}
}

func (e *Exporter) handle(w http.ResponseWriter, r *http.Request) {
	isSocket := strings.EqualFold(r.Header.Get("Upgrade"), "websocket")
	origin := r.Header.Get("Origin") // Only browsers must send one.
	if !isSocket {
		origin = pageOrigin(r)
	}
	isPageFile := !isSocket && !asksForFacts(r)
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "Only GET and HEAD are supported.", http.StatusMethodNotAllowed)
	case !hostAndPort.MatchString(r.Host):
		http.Error(w, "The Host header is not a host.", http.StatusBadRequest)
	case !isPageFile && !e.isAuthorized(r):
		w.Header().Set("WWW-Authenticate", `Bearer realm="raftglass"`)
		http.Error(w, "This exporter needs its token.", http.StatusUnauthorized)
	case origin != "" && !e.admitsOrigin(origin, r.Host):
		http.Error(w, fmt.Sprintf("Pages from %q may not watch this cluster. Use a member's IP address, or allow "+
			"that origin on every member (pfsd: -export-allow-origin; Go: AllowOrigins).", origin), http.StatusForbidden)
	case isPageFile:
		e.servePage(w, r)
	case !isSocket:
		e.serveFacts(w, r)
	case r.URL.Path == reportsPath:
		e.upgrade(w, r, func(ctx context.Context, send func([][]byte) error) error {
			return e.sendReports(ctx, func(report []byte) error {
				return send([][]byte{[]byte(string(report) + "\n")})
			})
		})
	case !e.viewers.reserve():
		http.Error(w, fmt.Sprintf("This exporter has reached its limit of %d viewers. For more, put "+
			"raftglass relay in front of it.", maxViewers), http.StatusServiceUnavailable)
	default:
		defer e.viewers.release()
		if origin != "" && !isProxied(r) {
			e.noteAlias(origin, r.Host)
		}
		e.upgrade(w, r, func(ctx context.Context, send func([][]byte) error) error {
			e.refresh()
			_, wantsPast := r.URL.Query()["past"]
			return e.viewers.serve(ctx, e.ctx, wantsPast, send)
		})
	}
}
