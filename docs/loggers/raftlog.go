// A logger for your own Raft. It writes what each server does into the file that the variable RAFT_TRACE names; a %p
// in the name becomes the number of the process. Copy this file beside your code, and give your server a field
// `tr *Tracer` and this helper:
//
//	func (rf *Raft) trace(what string, pairs ...interface{}) {
//		rf.tr.Write(what, &TraceState{Role: []string{"follower", "candidate", "leader"}[rf.role],
//			Term: rf.currentTerm, VotedFor: rf.votedFor, CommitIndex: rf.commitIndex, Log: rf.log}, pairs...)
//	}
package raft

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strings"
	"sync"
	"time"
)

// TraceState is what a server holds, as it is in your code: indexes may begin at 0 or 1.
type TraceState struct {
	Role                        string // follower, pre-candidate, candidate or leader
	Term, VotedFor, CommitIndex interface{}
	Log                         interface{} // the slice of entries

	// With snapshots: the last entry that the snapshot covers.
	SnapshotIndex, SnapshotTerm interface{}

	// Optional. FirstIndex is the index of Log[0], and TimerSet is when the election timer was last set.
	FirstIndex, LastApplied, MatchIndex interface{}
	TimerSet                            time.Time
}

// Tracer belongs to one run of one server. A server that starts again gets a new one.
type Tracer struct {
	server interface{}
	run    int64
	log    []interface{} // the entries that the trace has told so far
}

var tracePath = strings.ReplaceAll(os.Getenv("RAFT_TRACE"), "%p", fmt.Sprint(os.Getpid()))

var traceOutput struct {
	sync.Mutex
	file *os.File
	run  int64
}

// TraceCluster begins a cluster, such as the next test. servers is their number, or a slice of their names.
func TraceCluster(name string, servers interface{}, pairs ...interface{}) {
	writeTraceLine("Cluster", append([]interface{}{"name", name, "servers", servers}, pairs...))
}

func NewTracer(server interface{}) *Tracer {
	traceOutput.Lock()
	defer traceOutput.Unlock()
	traceOutput.run++
	return &Tracer{server: server, run: traceOutput.run}
}

// Write tells what happened, with pairs of a name and a value, and the state after it. Call it when the work is done,
// while you hold the server's lock. MessageSent, Applied and Crashed need no lock: their state is nil.
func (t *Tracer) Write(what string, state *TraceState, pairs ...interface{}) {
	if t == nil || tracePath == "" {
		return
	}
	pairs = append([]interface{}{"server", t.server, "run", t.run}, pairs...)
	if state != nil {
		pairs = append(pairs, "role", state.Role, "currentTerm", state.Term, "votedFor", &state.VotedFor,
			"commitIndex", state.CommitIndex, "lastApplied", state.LastApplied, "matchIndex", state.MatchIndex,
			"snapshotIndex", state.SnapshotIndex, "snapshotTerm", state.SnapshotTerm, "firstIndex", state.FirstIndex)
		if !state.TimerSet.IsZero() {
			pairs = append(pairs, "timerSetUs", state.TimerSet.UnixMicro())
		}
		entries, same := reflect.ValueOf(state.Log), 0
		for same < len(t.log) && same < entries.Len() && reflect.DeepEqual(t.log[same], entries.Index(same).Interface()) {
			same++
		}
		if same < len(t.log) || same < entries.Len() {
			for t.log = t.log[:same]; len(t.log) < entries.Len(); {
				t.log = append(t.log, entries.Index(len(t.log)).Interface())
			}
			pairs = append(pairs, "logFrom", same, "log", t.log[same:])
		}
	}
	writeTraceLine(what, pairs)
}

func writeTraceLine(what string, pairs []interface{}) {
	if tracePath == "" {
		return
	}
	var members strings.Builder
	for i := 0; i+1 < len(pairs); i += 2 {
		value, err := json.Marshal(pairs[i+1])
		if err != nil {
			panic(fmt.Sprintf("raftlog: %v of %s cannot be written as JSON: %v", pairs[i], what, err))
		}
		if pairs[i+1] != nil {
			fmt.Fprintf(&members, ",%q:%s", pairs[i], value)
		}
	}
	traceOutput.Lock()
	defer traceOutput.Unlock()
	if traceOutput.file == nil {
		file, err := os.Create(tracePath)
		if err != nil {
			panic(fmt.Sprintf("raftlog: RAFT_TRACE names no file that can be written: %v", err))
		}
		traceOutput.file = file
	}
	fmt.Fprintf(traceOutput.file, "{\"atUs\":%d,\"type\":%q%s}\n", time.Now().UnixMicro(), what, members.String())
}
