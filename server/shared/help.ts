/** Examples and exit codes for the help of each command. */
import { EXPORT_PORT } from "../http/address.ts";

const SIGNALS = `
  130  ended at once by a second Ctrl-C (143: SIGTERM)`;

const PLAYING = `
Exit codes:
  0    the recording is over, or stopped by Ctrl-C or SIGTERM
  1    failed: a port is taken, a file can't be read
  2    the command line can't be understood`;

const EXIT_CODES = `${PLAYING}${SIGNALS}`;

const SERVING_EXIT_CODES = `
Exit codes:
  0    stopped by Ctrl-C or SIGTERM
  1    failed: a port is taken
  2    the command line can't be understood${SIGNALS}`;

export const EXAMPLES = `
Examples:
  raftglass                              show the bundled capture of five nodes
  raftglass pfsd-1:10100                 show a pfsd host
  raftglass etcd-*.log                   show why the leader changed, by the members' logs
  raftglass -f h1:etcd.log h2:etcd.log   show a cluster live, by its logs, here or through ssh
  raftglass --kubectl app=etcd           the same, by the logs of pods
  raftglass play capture.ndjson --loop   serve a recording as an exporter
  raftglass record pfsd-1 -o run.ndjson  record a pfsd host
  raftglass check run.ndjson             report what is wrong in a recording
  raftglass status http://etcd-1:2379    say in a few lines what is wrong; logs work too
  raftglass history etcd-*.log           say who led, and why that changed, by the logs
  raftglass doctor pfsd-1                test a host step by step, and say what to do
  raftglass bridge etcd http://etcd-1:2379   show an etcd cluster
  raftglass bridge nats n1:8222 n2:8222 n3:8222   show NATS JetStream's meta group
  raftglass relay pfsd-1                 let many watch a pfsd host over one connection
  raftglass demo                         show a simulated cluster in which leaders fail
  raftglass pfsd -enable-export          behave like pfsd, to test viewers
  raftglass sim --seed 1 --steps 10000   check Raft in a simulation, without a page

Every option is also an environment variable: RAFTGLASS_EXPORT_PORT for --export-port.
RAFTGLASS_TOKEN fixes the token in the printed link. RAFTGLASS_EXPORTER_TOKEN is sent to the
exporters that you name.

Exit codes:
  0    done, or stopped by Ctrl-C or SIGTERM
  1    failed: a port is taken, no connection, a file can't be read
  2    the command line can't be understood
  3    status: can't tell
  4    status, check, doctor: something is wrong; sim: a Raft property was violated${SIGNALS}`;

/** How to get the command `raftglass`, for a program that was run by its path in a checkout. */
export function installHint(script = ""): string {
  if (!script.endsWith(".js") || /[\\/]node_modules[\\/]/.test(script)) return "";
  return `
To get the command raftglass, run in the checkout: npm install -g .
Without it write "node dist/server/cli.js" for "raftglass".
`;
}

export const SHOW_EXAMPLES = `
Files are logs of a cluster's members or recordings, compressed or not; folders are searched.
Piped input is shown from its start, then followed live.
--follow and --kubectl show logs live, through rotations and restarts: files from their beginning,
pods from their last rotation.

Examples:
  raftglass run.ndjson                         a recording
  raftglass etcd-a.log etcd-b.log etcd-c.log   who led when, and why that changed
  raftglass must-gather.tar.gz                 the same, from an archive
  raftglass pfsd-1:10100                       an exporter
  raftglass pfsd-1:10100 pfsd-2:10100          the same, going on with the next if one fails
  raftglass --follow /var/log/etcd             live, including files that appear later
  raftglass -f h1:etcd.log root@h2:etcd.log    live, through your ssh
  raftglass --kubectl component=etcd -n kube-system
  journalctl -u etcd -f -n all | raftglass -
${SERVING_EXIT_CODES.replace("is taken", "is taken, a file can't be read, no pod is found")}`;

export const SERVE_EXAMPLES = `
Examples:
  raftglass serve                              show the bundled capture of five nodes
  raftglass serve --exporter pfsd-1            show a pfsd host, at its default port ${EXPORT_PORT}
  raftglass serve --port 8080 --host 0.0.0.0   let others in the network watch who get the link
${EXIT_CODES}`;

export const PLAY_EXAMPLES = `
It plays recordings, messages that other programs saved, and logs of a cluster's members.

Examples:
  raftglass play capture.ndjson                   once, at its true pace
  raftglass play capture.ndjson --speed 10 --loop again and again, ten times as fast
  raftglass play capture.ndjson --start 18        what was before is known, not played
  raftglass play run.ndjson.gz                    compressed, or an archive, or a folder
${EXIT_CODES}`;

const RECORD_EXIT_CODES = `
Exit codes:
  0    recorded until the exporter ended, Ctrl-C or --for
  1    failed: no connection, no frame, a full disk
  2    the command line can't be understood${SIGNALS}`;

export const RECORD_EXAMPLES = `
Each frame is written as it comes: a crash loses at most the last line. After a lost connection it
connects again and notes the gap.

With --bridge, events are inferred from what changed in the cluster, and marked as derived. User and
password come from --password-file, or from RAFTGLASS_ETCD_USER and RAFTGLASS_ETCD_PASSWORD, or
RAFTGLASS_RABBITMQ_USER and RAFTGLASS_RABBITMQ_PASSWORD. See also: raftglass bridge KIND --help

Examples:
  raftglass record pfsd-1 -o run.ndjson             until Ctrl-C
  raftglass record pfsd-1 -o run.ndjson --for 60    for a minute
  raftglass record pfsd-1 -o run.ndjson.gz          compressed; a crash loses the last second
  raftglass record --bridge etcd http://10.0.0.1:2379 -o run.ndjson
  raftglass record --bridge nats n1:8222 n2:8222 n3:8222 -o run.ndjson
  raftglass record --bridge rabbitmq http://10.0.0.1:15672 --queue orders -o run.ndjson
${RECORD_EXIT_CODES}`;

export const CHECK_EXAMPLES = `
It looks for broken rules of Raft, such as two votes in a term or a committed entry that is lost;
two leaders at once; impossible changes of a role; terms or indexes that go back; gaps in time or in
message numbers; and frames that can't be understood.

Examples:
  raftglass check run.ndjson                    a recording
  raftglass check ws://pfsd-1:10100 --for 60    an exporter, for a minute
  raftglass check ws://a:10100 ws://b:10100     the exporters of one cluster, merged
  raftglass check run.ndjson --json | jq .wrong how many things are wrong
  raftglass check submissions/*/run.ndjson      a line for each file

Exit codes:
  0    nothing is wrong
  1    failed: no such file, no connection
  2    the command line can't be understood
  4    something is wrong${SIGNALS}`;

export const STATUS_EXAMPLES = `
It prints at most 12 lines: what is wrong, the line that shows it, one next step, and what is not
known. A running cluster is asked through its bridge, with the same options and variables.
An exporter that needs a token gets it from RAFTGLASS_EXPORTER_TOKEN.

Examples:
  raftglass status etcd-a.log etcd-b.log etcd-c.log
  journalctl -u etcd -n 200 | raftglass status -
  raftglass status http://etcd-1:2379                     finds the other members
  raftglass status n1:8222 n2:8222 n3:8222                NATS, with all its streams
  raftglass status mq-1:15672 --queue orders --password-file secret
  raftglass status pfsd-1 pfsd-2 pfsd-3                   exporters: all sides of a partition

Exit codes:
  0    healthy
  1    --output can't be written
  2    the command line can't be understood
  3    can't tell: the input says too little, can't be read, or doesn't answer
  4    something is wrong${SIGNALS}`;

export const HISTORY_EXAMPLES = `
Supported logs: pfsd, etcd 2.1 to 3.7, hashicorp/raft (Consul, Nomad, Vault, rqlite), NATS,
RabbitMQ, TiKV, Kafka, Redpanda and OVSDB, as kubectl, container runtimes, Docker, compose,
journald and k3s save them.

Examples:
  raftglass history etcd-a.log etcd-b.log etcd-c.log
  raftglass history /var/log/pods                         every file in the folder
  raftglass history --kubectl app=etcd -n db              pods, with their previous logs
  raftglass history run.ndjson                            a recording; an exporter works too
  raftglass history *.log --markdown                      for pasting into an issue
  raftglass history *.log --json | jq .status             for a script
  raftglass history *.log -o run.ndjson                   for others to open in the page

Exit codes:
  0    done
  1    a file can't be read, or no Raft line is recognised
  2    the command line can't be understood${SIGNALS}`;

export const DOCTOR_EXAMPLES = `
It tests name, port, certificate, handshake with and without an Origin, first frame, dialect and
ping. If the exporter serves only one viewer, that one loses the stream and must connect again.

Examples:
  raftglass doctor pfsd-1                                 port ${EXPORT_PORT}
  raftglass doctor wss://class.example.org/stream         behind a proxy, with its certificate
  raftglass doctor pfsd-1 --second-client                 may a second viewer watch?
  raftglass doctor pfsd-1 --json | jq .good               for a script

Exit codes:
  0    Raftglass can show it
  1    stopped before its end
  2    the command line can't be understood
  4    something is wrong${SIGNALS}`;

export const RELAY_EXAMPLES = `
The relay is the exporter's one viewer, and an exporter for all others. Beside the stream it
answers /metrics and /events, and without the token /healthz and /readyz.

Examples:
  raftglass relay pfsd-1                              show a pfsd host to those with the link
  raftglass relay ws://pfsd-1:10100 --host 0.0.0.0    let others in the network watch, too
  raftglass relay pfsd-1 pfsd-2 pfsd-3                go on with another host if one fails
  raftglass relay pfsd-1 --log-format json            write the log as JSON
  curl -N "http://127.0.0.1:${EXPORT_PORT}/events?token=…"  the stream, as server-sent events
${SERVING_EXIT_CODES}`;

export const DEMO_EXAMPLES = `
At normal speed the leader fails 3 s after the first viewer arrives, and then something happens
about every half minute. The same seed gives the same run. On this machine the page has buttons
that write, crash, restart and split; the first press ends the script.

With --etcd the members are real processes on free ports of 127.0.0.1, and their data is deleted
at the end. It prints their endpoints for etcdctl. Killing or freezing one ends the script too.

Examples:
  raftglass demo                        five nodes, of which some fail
  raftglass demo --nodes 7 --seed 42    another cluster
  raftglass demo --speed 0.2            slowly, to follow each message
  raftglass demo --no-chaos             nothing fails
  raftglass demo --etcd                 five members of the etcd on the PATH
  raftglass demo --etcd ./etcd --nodes 3
  npm start -- pfsd-1                   in a checkout: watch that host instead
${SERVING_EXIT_CODES}`;

export const PFSD_EXAMPLES = `
It sends a heartbeat a second, has election timeouts of 3 to 6 s, and speaks version 0.1 of the
Export API without optional fields, to any number of viewers. One dash is enough for each option.

Examples:
  raftglass pfsd -enable-export                       export on port ${EXPORT_PORT}
  raftglass pfsd -enable-export -export-port 10200    export on another port
  raftglass pfsd -enable-export -go-dialect           nested events, zero-valued siblings
  raftglass pfsd -enable-export -host 0.0.0.0 -no-token   to others too, as pfsd does
  raftglass pfsd                                      export nothing
${SERVING_EXIT_CODES}`;

export const SIM_EXAMPLES = `
On stdout: the SHA-256 of all that happened; the same command line gives the same on every machine.
On stderr: the verdict, and the command that replays a violation.

Examples:
  raftglass sim --seed 1 --steps 10000               one run in which nodes fail
  raftglass sim --faults votes-twice                 with a rule switched off
  raftglass sim --list-faults                        the rules that can be switched off
  raftglass sim --judge links.txt                    who has solved an exercise

Exit codes:
  0    every property held; --judge: every exercise is done
  1    stopped before its end, or a file can't be read
  2    the command line can't be understood
  4    a property was violated; --judge: an exercise is not done${SIGNALS}`;
