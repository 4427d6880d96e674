// Gives pfsd the Export API. This file belongs in pfsd's main package, beside the folder exportapi.

package main

import (
	stdcontext "context"
	"flag"
	"fmt"
	"net"
	"os"
	"time"
	_ "unsafe" // for go:linkname

	"github.com/cpssd/paranoid/pfsd/exportapi"
	"github.com/cpssd/paranoid/pfsd/globals"
	rpb "github.com/cpssd/paranoid/proto/raft"
	"github.com/cpssd/paranoid/raft"
	"golang.org/x/net/context"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
)

// pfsd has no hook for calls, so the exporter changes its gRPC service before it is registered.
//
//go:linkname raftService github.com/cpssd/paranoid/proto/raft._RaftNetwork_serviceDesc
var raftService grpc.ServiceDesc

// Reports travel on the Raft port, with its TLS settings, as the Data of SnapshotRequests.
const reportsMethod = "ExportReports"

// With a token, the call for reports has the exporter's ReportsKey in this header.
const keyHeader = "export-key"

func init() {
	err := exportapi.DefineFlags(flag.CommandLine, "PFSD_", func(flags *exportapi.Flags) {
		exporter := exportapi.New()
		hookRaftService(exporter)
		go runExporter(exporter, flags)
	})
	if err != nil {
		fmt.Fprintln(os.Stderr, "Exporter:", err)
	}
}

func runExporter(exporter *exportapi.Exporter, flags *exportapi.Flags) {
	// pfsd does not announce its Raft node. By the time that it exists, flags and log are set up.
	for globals.RaftNetworkServer == nil {
		if time.Sleep(20 * time.Millisecond); globals.NetworkOff {
			log.Warn("There is nothing to export, because networking is off.")
			return
		}
	}
	if !flags.IsEnabled() {
		return
	}
	options := flags.Options()
	options.Logf = func(format string, args ...interface{}) { log.Warn(fmt.Sprintf(format, args...)) }
	self := exportapi.Member{ID: globals.ThisNode.UUID, Address: net.JoinHostPort(globals.ThisNode.IP, globals.ThisNode.Port)}
	follow := func(ctx stdcontext.Context, peer exportapi.Member, receive func([]byte)) error {
		return followReports(withKey(ctx, exporter.ReportsKey(peer)), peer, receive)
	}
	node := exportapi.Node{
		System: "pfsd", Self: self, State: readRaftState, Follow: follow, CallLeader: callLeader,
		TermAt: readEntryTerm, EntryAt: readEntry,
	}
	switch err := exporter.Start(node, options); {
	case err == nil:
		log.Info("The exporter listens on", exporter.Address())
	case exporter.IsReporting():
		log.Warn("The exporter can't listen, so this daemon can be watched only through its peers:", err)
	default:
		log.Warn("The exporter refuses all viewers and peers:", err)
	}
	// pfsd often hangs while it shuts down. Report that it is inactive, then free the port.
	<-globals.Quit
	time.Sleep(300 * time.Millisecond)
	exporter.Close()
}

var exportedRoles = map[int]string{
	raft.FOLLOWER: exportapi.Follower, raft.CANDIDATE: exportapi.Candidate,
	raft.LEADER: exportapi.Leader, raft.INACTIVE: exportapi.Inactive,
}

// Never call GetMatchIndex or GetNextIndex here: they end the process if a member was just removed.
func readRaftState() (state exportapi.State) {
	node, facts := globals.RaftNetworkServer.State, &state.Facts
	for _, member := range node.Configuration.GetNodesList() {
		// After a restart the configuration has old ports, and the discovery server the current ones.
		if found, err := globals.Nodes.GetNode(member.NodeID); err == nil && member.NodeID != node.NodeId {
			member.IP, member.Port = found.IP, found.Port
		}
		state.Members = append(state.Members, exportapi.Member{ID: member.NodeID, Address: net.JoinHostPort(member.IP, member.Port)})
	}
	// Each getter locks by itself, so read again if a term has changed meanwhile.
	for state.Role == "" || facts.Term != node.GetCurrentTerm() || facts.LastLogTerm != node.Log.GetMostRecentTerm() {
		facts.Term, facts.LastLogTerm = node.GetCurrentTerm(), node.Log.GetMostRecentTerm()
		state.Role, facts.VotedFor = exportedRoles[node.GetCurrentState()], node.GetVotedFor()
		facts.LastApplied, facts.CommitIndex = node.GetLastApplied(), node.GetCommitIndex()
		facts.SnapshotIndex = node.Log.GetStartIndex() // before the last index, which it must not exceed
		facts.LastLogIndex = node.Log.GetMostRecentIndex()
	}
	select {
	case <-globals.Quit: // A leader keeps its role while it shuts down.
		state.Role = exportapi.Inactive
	default:
	}
	return state
}

func readEntry(index uint64) (exportapi.Entry, bool) {
	stored, err := globals.RaftNetworkServer.State.Log.GetLogEntry(index)
	if err != nil || stored.Entry == nil {
		return exportapi.Entry{}, false
	}
	return exportapi.Entry{Index: index, Term: stored.Term, Kind: exportedKinds[stored.Entry.Type]}, true
}

func readEntryTerm(index uint64) (uint64, bool) {
	entry, ok := readEntry(index)
	return entry.Term, ok
}

func hookRaftService(exporter *exportapi.Exporter) {
	intercept := func(ctx context.Context, request interface{}, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (interface{}, error) {
		from, kind, fields := describeRequest(request)
		call := exporter.Request(from, globals.ThisNode.UUID, kind, func() exportapi.Fields { return withEntries(fields, request) })
		reply, err := handle(ctx, request)
		call.Reply(func() exportapi.Fields { return describeReply(reply, err) })
		return reply, err
	}
	for i, method := range raftService.Methods {
		handler := method.Handler
		raftService.Methods[i].Handler = func(server interface{}, ctx context.Context, decode func(interface{}) error, _ grpc.UnaryServerInterceptor) (interface{}, error) {
			return handler(server, ctx, decode, intercept) // pfsd has no interceptor of its own.
		}
	}
	raftService.Streams = append(raftService.Streams, grpc.StreamDesc{
		StreamName: reportsMethod, ServerStreams: true,
		Handler: func(_ interface{}, stream grpc.ServerStream) error {
			err := exporter.ServeReports(stream.Context(), keyIn(stream.Context()), func(report []byte) error {
				return stream.SendMsg(&rpb.SnapshotRequest{Data: report})
			})
			if err == exportapi.ErrNoExporter {
				return grpc.Errorf(codes.Unimplemented, "%v", err)
			}
			return nil
		},
	})
}

func withKey(ctx context.Context, key string) context.Context {
	if key == "" {
		return ctx
	}
	return metadata.NewContext(ctx, metadata.Pairs(keyHeader, key))
}

func keyIn(ctx context.Context) string {
	if headers, _ := metadata.FromContext(ctx); len(headers[keyHeader]) > 0 {
		return headers[keyHeader][0]
	}
	return ""
}

func followReports(ctx stdcontext.Context, peer exportapi.Member, receive func([]byte)) error {
	host, port, _ := net.SplitHostPort(peer.Address)
	conn, err := globals.RaftNetworkServer.Dial(&raft.Node{IP: host, Port: port}, raft.HEARTBEAT_TIMEOUT)
	if err != nil {
		return err
	}
	defer conn.Close()
	method := "/" + raftService.ServiceName + "/" + reportsMethod
	stream, err := grpc.NewClientStream(ctx, &grpc.StreamDesc{ServerStreams: true}, conn, method)
	if err == nil {
		// pfsd's gRPC may keep a new stream's headers in its buffer until something else is written.
		// The peer would never hear of the call, and would seem silent.
		err = stream.CloseSend()
	}
	for err == nil {
		var report rpb.SnapshotRequest
		if err = stream.RecvMsg(&report); err == nil {
			receive(report.Data)
		}
	}
	if grpc.Code(err) == codes.Unimplemented {
		return exportapi.ErrNoExporter
	}
	return err
}

// callLeader dials as pfsd does for a write: anew, and at the address in Raft's configuration, which
// may be out of date. No daemon has the method, so the answer is an error and nothing changes.
func callLeader(ctx stdcontext.Context, id string) error {
	leader, err := globals.RaftNetworkServer.State.Configuration.GetNode(id)
	if err != nil {
		return nil // A daemon that is joining hears the leader before it has the list of members.
	}
	conn, err := globals.RaftNetworkServer.Dial(&leader, raft.HEARTBEAT_TIMEOUT)
	if err != nil {
		return err
	}
	defer conn.Close()
	err = grpc.Invoke(ctx, "/"+raftService.ServiceName+"/ExportCheck", &rpb.EmptyMessage{}, &rpb.EmptyMessage{}, conn)
	if grpc.Code(err) == codes.Unimplemented {
		return nil
	}
	return err
}

// Entries and snapshots hold the names and contents of files, which must not leave.
func describeRequest(request interface{}) (from, kind string, fields exportapi.Fields) {
	switch r := request.(type) {
	case *rpb.RequestVoteRequest:
		return r.CandidateId, exportapi.RequestVote, exportapi.Fields{
			"term": r.Term, "lastLogIndex": r.LastLogIndex, "lastLogTerm": r.LastLogTerm}
	case *rpb.AppendEntriesRequest:
		if kind = exportapi.AppendEntries; len(r.Entries) == 0 {
			kind = exportapi.Heartbeat
		}
		return r.LeaderId, kind, exportapi.Fields{"term": r.Term, "prevLogIndex": r.PrevLogIndex,
			"prevLogTerm": r.PrevLogTerm, "entryCount": len(r.Entries), "leaderCommit": r.LeaderCommit}
	case *rpb.SnapshotRequest:
		return r.LeaderId, exportapi.InstallSnapshot, exportapi.Fields{"term": r.Term, "offset": r.Offset,
			"lastIncludedIndex": r.LastIncludedIndex, "lastIncludedTerm": r.LastIncludedTerm, "bytes": len(r.Data), "done": r.Done}
	case *rpb.EntryRequest:
		if r.Entry.GetConfig() != nil {
			return r.SenderId, "membership-request", nil
		}
		return r.SenderId, exportapi.WriteRequest, nil
	}
	return "", fmt.Sprintf("%T", request), nil
}

var exportedKinds = map[rpb.Entry_EntryType]string{
	rpb.Entry_StateMachineCommand: exportapi.WriteEntry, rpb.Entry_ConfigurationChange: exportapi.MembersEntry,
	rpb.Entry_KeyStateCommand: exportapi.KeyEntry,
}

// pfsd sends entries without their terms.
func withEntries(fields exportapi.Fields, request interface{}) exportapi.Fields {
	switch r := request.(type) {
	case *rpb.AppendEntriesRequest:
		fields["lastEntries"] = exportapi.LastEntries(len(r.Entries), func(i int) exportapi.Entry {
			entry := r.Entries[i]
			return exportapi.Entry{Index: r.PrevLogIndex + 1 + uint64(i), Kind: exportedKinds[entry.Type], ID: exportapi.EntryID(entry.Uuid)}
		})
	case *rpb.EntryRequest:
		if r.Entry != nil {
			return exportapi.Fields{"entryId": exportapi.EntryID(r.Entry.Uuid)}
		}
	}
	return fields
}

func describeReply(reply interface{}, err error) exportapi.Fields {
	if err == nil {
		switch r := reply.(type) {
		case *rpb.RequestVoteResponse:
			return exportapi.Fields{"term": r.Term, "granted": r.VoteGranted}
		case *rpb.AppendEntriesResponse:
			if !r.Success && r.NextIndex > 0 { // Its log is too short. A conflict has no hint.
				return exportapi.Fields{"term": r.Term, "success": false, "nextIndex": r.NextIndex}
			}
			return exportapi.Fields{"term": r.Term, "success": r.Success}
		case *rpb.SnapshotResponse:
			return exportapi.Fields{"term": r.Term}
		}
	}
	return exportapi.Fields{"success": err == nil}
}
