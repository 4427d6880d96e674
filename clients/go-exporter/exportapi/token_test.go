package exportapi

import (
	"context"
	"errors"
	"net"
	"testing"

	"golang.org/x/net/websocket"
)

const sharedToken = "0123456789abcdef"

func startWith(t *testing.T, options Options) (*Exporter, error) {
	e := New()
	t.Cleanup(e.Close)
	if options.Listen == "" {
		options.Listen = "127.0.0.1:0"
	}
	node := Node{Self: alone, State: func() State { return State{Role: Leader, Members: []Member{alone}} }}
	return e, e.Start(node, options)
}

// keyOf returns what a member with that token sends to that peer.
func keyOf(token string, peer Member) string {
	return (&Exporter{token: token}).ReportsKey(peer)
}

// reportsTo says whether that key gets a report. The only other answer must be ErrNoExporter.
func reportsTo(t *testing.T, e *Exporter, key string) (hasReported bool) {
	t.Helper()
	err := e.ServeReports(context.Background(), key, func([]byte) error {
		hasReported = true
		return errors.New("one is enough")
	})
	expect(t, err == ErrNoExporter, !hasReported)
	return hasReported
}

func TestReportsNeedTheKeyOfTheirMember(t *testing.T) {
	t.Parallel()
	e, err := startWith(t, Options{Token: sharedToken})
	expect(t, err, nil)
	expect(t, reportsTo(t, e, keyOf(sharedToken, alone)), true)
	for _, key := range []string{"", sharedToken, keyOf("x"+sharedToken, alone), keyOf(sharedToken, Member{ID: "b"})} {
		expect(t, reportsTo(t, e, key), false)
	}
}

func TestTheKeyOpensNoExportPort(t *testing.T) {
	t.Parallel()
	e, _ := startWith(t, Options{Token: sharedToken})
	for _, path := range []string{"/", reportsPath} {
		_, err := websocket.Dial("ws://"+e.Address()+path+"?token="+keyOf(sharedToken, alone), "", "http://localhost")
		expect(t, err != nil, true)
	}
}

func TestTheKeyIsTheSameInEveryRelease(t *testing.T) {
	expect(t, keyOf(sharedToken, alone), "303325cea52c741d9a9f910c2c3f5baf042e991c3c40bb09423d873d0951015c")
	expect(t, keyOf("", alone), "")
}

func TestWithoutATokenEverybodyGetsReports(t *testing.T) {
	t.Parallel()
	e, _ := startWith(t, Options{})
	expect(t, reportsTo(t, e, ""), true)
	expect(t, reportsTo(t, e, keyOf(sharedToken, alone)), true)
}

func TestWithAnUnusableTokenNobodyGetsReports(t *testing.T) {
	t.Parallel()
	for _, options := range []Options{{Token: "short"}, {Token: sharedToken, TokenFile: t.TempDir() + "/missing"}} {
		e, err := startWith(t, options)
		expect(t, err != nil && !e.IsReporting(), true)
		expect(t, reportsTo(t, e, ""), false)
		expect(t, reportsTo(t, e, keyOf(options.Token, alone)), false)
	}
}

func TestAMemberWhosePortIsTakenStillReports(t *testing.T) {
	t.Parallel()
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	expect(t, err, nil)
	defer taken.Close()
	e, err := startWith(t, Options{Token: sharedToken, Listen: taken.Addr().String()})
	expect(t, err != nil && e.IsReporting(), true)
	expect(t, reportsTo(t, e, keyOf(sharedToken, alone)), true)
	expect(t, reportsTo(t, e, ""), false)
}
