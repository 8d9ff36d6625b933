import type { ScriptDriver } from './driver.ts';
import * as checks from './procedures/checks.ts';
import * as commands from './procedures/commands.ts';
import * as elections from './procedures/elections.ts';
import * as faults from './procedures/faults.ts';
import * as questions from './procedures/questions.ts';
import * as replication from './procedures/replication.ts';
import type { Step } from './types.ts';

export interface LineDefinition {
  /** Valid lines for the servers A, B, C and D. The first is the usual one. */
  readonly examples: readonly [string, ...string[]];
  /** For the manual. */
  readonly meaning: string;
  /** In the notation of `spelling.ts`. */
  readonly spellings: readonly string[];
  /** Whether the procedure runs once for all subjects, instead of once for each. */
  readonly isCollective?: true;
  /** Whether `twice` or `3 times` can follow, because each time has an effect of its own. */
  readonly isRepeatable?: true;
  /** Throws a `Refusal` if Raft does not go along. It adds answers to `driver.remarks`. */
  readonly procedure: (driver: ScriptDriver, step: Step) => void;
  /** Null for a line that changes nothing. */
  readonly postcondition: ((driver: ScriptDriver, step: Step) => boolean) | null;
}

const TERM = '[[,] [in|for|of|at|with] term {term}]';
const EVERYONE =
  '(everyone [else]|everybody [else]|all|rest [of cluster]|cluster|[all] [its] (others|[other] (servers|nodes|followers|peers)))';
const OTHERS = `({others}|${EVERYONE} <all>)`;
const VOTERS = `[[,] (with|by|with [a] (vote|support|help) (from|of)) [itself (and|,)] ${OTHERS} [and itself]]`;
const WINS =
  '((become|be|(be|get) (elected|re-elected|reelected) [as]|elected) [a] [new] leader|(be|get) (elected|re-elected|reelected)|win [[an] election]|take over [as leader]|(regain|win) leadership)';
const REPLY = '[its|their] (reply|response|ack|acknowledgement|acknowledgment|answer)';
const REQUEST = '(message|request|rpc|appendentries|heartbeat)';
const LOST = '[be|get] (lost|dropped)';
const FATE = `[[,] [but|and|with] ([${REQUEST}|it] ([be|get] delayed <delayed>|${LOST} <lost>)|${REPLY} ([be|get] delayed <replyDelayed>|${LOST} <replyLost>))]`;
const LOCALLY = '[locally|(to|in) [its] [own|local] log]';
const ENTRIES = '({entry}|{entries})';
const WHOLE_LOG = '([its] [whole|entire] log|[all] [its] entries|everything)';
const CLIENT = '([a] client|c1)';
const DELAYED =
  '(delayed|late) (message|(request|rpc|appendentries|heartbeat) <request>|(reply|response|ack) <reply>) [from {other}]';
const CUT_OFF = '(be|get|become) (isolated|cut off|partitioned [away|off]|disconnected|separated|unreachable)';
const FAR_SIDE = `({others}|network|${EVERYONE})`;
const MODAL = '(can|could|will|would|does)';
const ROLE = '[a] (leader <role:leader>|follower <role:follower>|candidate <role:candidate>)';
const IS_NOT = "(be [still] not|isn't|aren't|be no longer)";
const HAVE = '[still] (has|have|hold|store|contain|keep)';
const IN_LOG = '[in (its|their) log] [yet|anymore]';
const GONE = '(lost|overwritten|gone|discarded)';
const WHO = '(who|which (server|node))';
const WHAT_IS = "(what be|what's|show)";
const SNAPSHOT = '[a|an|its] (snapshot|installsnapshot)';
const CAN_WIN = '[still] (win [[an] [next] election]|(become|be) [next|new] leader|(be|get) elected [leader])';

/** Every kind of line that is played. The parser, its corrections and the manual are made from this table. */
export const LINES = {
  elect: {
    examples: ['A becomes leader', 'A becomes leader in term 4', 'A becomes leader with B, C'],
    meaning:
      'A full election, tried up to three times. Each named voter must grant its vote; without names, A asks every server it can reach. No entry is delivered, not even a no-op.',
    spellings: [
      `{subject} ${WINS} (${TERM} ${VOTERS}|${VOTERS} ${TERM})`,
      `{others} elect {server} [[as] leader] ${TERM}`,
      `elect {server} ${TERM} ${VOTERS}`,
    ],
    procedure: elections.elect,
    postcondition: elections.isElected,
  },
  campaign: {
    examples: ['A becomes candidate', 'A times out', 'A starts an election', 'A starts a pre-vote'],
    meaning:
      'A starts an election, but its vote requests are not delivered yet. With `preVote` it first needs a majority of pre-votes, and `times out` stops before they are collected.',
    spellings: [
      `{subjects} (become|be) [a] candidate <candidate> ${TERM}`,
      '{subjects} (time out|timeout) <timeout>',
      '{subjects} (start|begin) [a] (pre-vote|prevote) [round] <preVote> <timeout>',
      `{subjects} ((start|begin|call) [a|an|another] [new] election|campaign|(run|stand) for (election|leader)) <election> ${TERM}`,
      `{subjects} ((request|ask for) votes|send (requestvote|vote requests)) <asks> ${TERM}`,
    ],
    isRepeatable: true,
    procedure: elections.becomeCandidate,
    postcondition: elections.isCandidate,
  },
  requestVotes: {
    examples: ['A requests votes from B'],
    meaning: 'A starts an election if it is a follower. Its request reaches B, and the reply comes back.',
    spellings: [
      `{subject} ((request|ask for) [a] vote from|send [a] (requestvote|vote request) to) ${OTHERS}`,
      `{subject} ask ${OTHERS} for [a|its|their] vote`,
    ],
    procedure: elections.requestVotes,
    postcondition: elections.areVotesRequested,
  },
  vote: {
    examples: ['B votes for A'],
    meaning: "A's vote request reaches B, and B's vote comes back.",
    spellings: [
      `{subjects} (vote [yes] for|(grant|give) [a|its|their] vote to) ({other}|itself|themselves) ${TERM}`,
      '{subjects} (grant|give) {other} (a|its|their) vote',
      '{actor} (get|receive) [a] vote (from|of) {servers}',
    ],
    procedure: elections.vote,
    postcondition: elections.isVoteGiven,
  },
  refuse: {
    examples: ['B refuses A'],
    meaning: "B refuses or ignores A's vote request.",
    spellings: [
      '{subjects} ((refuse|reject|deny) [[its|their] vote (to|for)|vote request from]|refuse to vote for|vote against) {other}',
    ],
    procedure: elections.refuseVote,
    postcondition: elections.isVoteRefused,
  },
  stepDown: {
    examples: ['A steps down'],
    meaning:
      'A must end up as a follower. If it is still the leader, it sends a heartbeat to a reachable server with a newer term.',
    spellings: [
      '{subjects} ([has|have] (step|stepped) down [as leader|to follower]|(become|revert to|convert to) [a] follower)',
    ],
    procedure: elections.stepDown,
    postcondition: (driver, { server }) => driver.serverAt(server)?.role === 'follower',
  },
  append: {
    examples: ['A appends x=1', 'a client sends x=1 to A'],
    meaning: "A client's command reaches the leader's log, and goes no further.",
    spellings: [
      `{subject} append (${ENTRIES}|{newEntries}) ${LOCALLY} ${TERM}`,
      `{subject} (write|accept|propose) {entries} [from ${CLIENT}] ${LOCALLY} ${TERM}`,
      `{subject} (receive|get) {entries} from ${CLIENT}`,
      '{subject} receive {entries}',
      '{subject} add {entries} to [its] log',
      `${CLIENT} (send|write|submit|propose) {entries} ((to|at|on|via) {server}|<leader>)`,
    ],
    isRepeatable: true,
    procedure: commands.append,
    postcondition: commands.isAppended,
  },
  replicate: {
    examples: ['A replicates x=1 to B, C', 'A replicates to B', 'A replicates to B, reply lost'],
    meaning: 'A brings their logs up to the given entry (by default its last one), and receives their replies.',
    spellings: [
      `{subject} (replicate|copy) [[up to] ${ENTRIES}|${WHOLE_LOG}] [(to|on|onto) ${OTHERS}] ${FATE}`,
      `{subject} (send|get|push) (${ENTRIES}|${WHOLE_LOG}|[an] appendentries [with {entries}]) to ${OTHERS} ${FATE}`,
      `{actors} (receive|get) {entries} from {server} ${FATE}`,
      `{entries} (be (replicated|copied) (to|on)|reach) ${OTHERS} <leader> ${FATE}`,
      '{actors} catch up ((with|from) {server}|<leader>)',
    ],
    procedure: replication.replicate,
    postcondition: replication.isReplicated,
  },
  sendSnapshot: {
    examples: ['A sends its snapshot to B', 'B installs the snapshot'],
    meaning: 'A replicates up to the end of its snapshot, and the step succeeds if B installs it.',
    spellings: [
      `{subject} send (${SNAPSHOT} to ${OTHERS}|{others} ${SNAPSHOT})`,
      '{actors} (install|receive|get) [a] snapshot (from {server}|<leader>)',
    ],
    procedure: replication.sendSnapshot,
    postcondition: replication.isSnapshotInstalled,
  },
  commit: {
    examples: ['A commits x=1', 'A commits x=1 with B', 'A commits 3 entries', 'a client sets x=1'],
    meaning:
      'A appends the entry if it is new, then replicates and commits it. An entry that is already committed is sent only to the servers named.',
    spellings: [
      `{subjects} commit [[up to] ${ENTRIES}|${WHOLE_LOG}|{newEntries} <counted>] [with ${OTHERS}]`,
      `${CLIENT} (set|put) {entries} ((at|on|via) {server}|<leader>) <new>`,
      '(can|could|will) {entries} [still] (be|get) committed <leader> <trial> <question>',
    ],
    procedure: commands.commit,
    postcondition: commands.hasCommitted,
  },
  heartbeat: {
    examples: ['A sends a heartbeat to B', 'A sends a heartbeat to B, delayed'],
    meaning: 'A sends one round of AppendEntries without entries. A reply with a newer term makes A step down.',
    spellings: [
      `{subject} (send|broadcast) [a] heartbeat [to ${OTHERS}] ${FATE}`,
      `{subject} (heartbeat [[to] ${OTHERS}]|send {others} [a] heartbeat) ${FATE}`,
      '{actors} (receive|get) [a] heartbeat from {server}',
    ],
    isRepeatable: true,
    procedure: replication.sendHeartbeat,
    postcondition: replication.isHeartbeatSent,
  },
  arrive: {
    examples: ['the delayed message arrives', 'the delayed reply from B arrives'],
    meaning: 'The oldest such message arrives, even across a later partition. Any reply to it is not delivered.',
    spellings: [
      `${DELAYED} ((arrive|be delivered) [(at|to) {server}]|reach {server})`,
      `({subject} (receive|get)|deliver) ${DELAYED}`,
    ],
    procedure: replication.deliverDelayed,
    postcondition: replication.hasArrived,
  },
  crash: {
    examples: ['A crashes', 'A and B crash'],
    meaning: 'A loses its memory and keeps its disk.',
    spellings: [
      '{subjects} ([has|have] (crash|die|fail)|stop|shut down|go (down|offline)|(be|get) (down|dead|killed))',
      '(crash|kill|stop) {servers}',
    ],
    procedure: faults.crash,
    postcondition: (driver, { server }) => !driver.run.host(server).up,
  },
  restart: {
    examples: ['A restarts'],
    meaning: 'A starts from its disk. If it is running, it crashes first.',
    spellings: [
      '{subjects} (restart|reboot|(be|get) restarted|(come|be) back up <wasDown>)',
      '(restart|reboot|start <wasDown>) {servers}',
    ],
    isRepeatable: true,
    procedure: faults.reboot,
    postcondition: (driver, { server }) => driver.isRunning(server),
  },
  partition: {
    examples: ['partition A B | C'],
    meaning:
      'Only servers in the same group can reach each other. Every running server must be named, and crashed servers that you omit are cut off.',
    spellings: ['[network|cluster] [be] (partition|split) [network|cluster] [into|:] {groups}'],
    procedure: faults.partition,
    postcondition: faults.isPartitioned,
  },
  isolate: {
    examples: ['A is isolated', 'A and B are cut off from C'],
    meaning: 'Cuts these connections, in addition to earlier cuts.',
    spellings: [
      `{subject} (${CUT_OFF}|disconnect)`,
      `{subjects} ((${CUT_OFF}|disconnect) from|lose (contact|connection) (with|to)) ${FAR_SIDE}`,
      `(isolate|disconnect|partition|cut off) ({server}|{servers} from ${FAR_SIDE})`,
      'cut (link|connection) between {server} and {other}',
      '(link|connection) between {server} and {other} (fail|go down|be (cut|down|lost))',
    ],
    isCollective: true,
    procedure: faults.isolate,
    postcondition: faults.isIsolated,
  },
  heal: {
    examples: ['heal', 'the partition heals'],
    meaning: 'Restores every connection.',
    spellings: [
      'heal [all] [network] [partition]',
      '(network|[network] partition) (heal|recover|be (healed|repaired))',
      '(network be restored|partition end)',
    ],
    procedure: faults.heal,
    postcondition: (driver) => faults.listCutLinks(driver).length === 0,
  },
  comeBack: {
    examples: ['A comes back'],
    meaning: 'Means `A restarts` if A has crashed, and `heal` if only A is cut off.',
    spellings: [
      '{subjects} ((come|be) back [online]|recover|return|rejoin [cluster|network])',
      '({subjects} (reconnect|be reconnected)|reconnect {servers}) <network>',
    ],
    isCollective: true,
    procedure: faults.comeBack,
    postcondition: (driver, { subjects }) => subjects.every((server) => driver.isRunning(server)),
  },
  read: {
    examples: ['A reads x'],
    meaning:
      'A client asks A, and must get an answer. With `reads=log` the read is committed like a write; otherwise only heartbeats are exchanged.',
    spellings: [
      '{subject} (read|(serve|answer|receive) [a] read (of|for)) {key}',
      `${CLIENT} read {key} ((from|at|on|via) {server}|<leader>)`,
      'read {key} (from|at|on|via) {server}',
    ],
    isRepeatable: true,
    procedure: commands.read,
    postcondition: commands.isAnswered,
  },
  snapshot: {
    examples: ['A takes a snapshot'],
    meaning: 'A compacts the entries that it has applied.',
    spellings: ['{subjects} ([(take|make|create) [a]] snapshot|compact [[its|their] log]|trim [its|their] log)'],
    procedure: commands.takeSnapshot,
    postcondition: commands.hasSnapshot,
  },
  changeMembers: {
    examples: ['A adds D', 'A removes B', 'D joins', 'B leaves'],
    meaning: 'A appends the new configuration, after any catch-up. If `membership` is off, it becomes `single`.',
    spellings: [
      '{subject} (add|(append|propose) ([to] add|adding)) {other} [back] [to (cluster|configuration)] <add>',
      '{subject} (remove|(append|propose) ([to] remove|removing)) ({other}|itself) [from (cluster|configuration)]',
      '({actor} (join [cluster]|(be|get) added [to cluster])|{noSubject} add {other} [to cluster]) <leader> <add>',
      '({actor} (leave [cluster]|(be|get) removed [from cluster])|{noSubject} remove {other} [from cluster]) <leader>',
    ],
    procedure: commands.changeMembers,
    postcondition: commands.areMembersChanged,
  },
  isCommitted: {
    examples: ['x=1 is committed', 'x=1 is not committed', 'is x=1 committed?'],
    meaning: 'Checks whether it is committed, even if no server knows that.',
    spellings: [
      `[expect] ${ENTRIES} be [still] (committed|(not [yet] committed [yet]|uncommitted) <not>)`,
      `be ${ENTRIES} [still] committed [yet] <question>`,
    ],
    procedure: questions.checkCommitted,
    postcondition: null,
  },
  hasEntry: {
    examples: ['B has x=1', 'B does not have x=1', 'does B have x=1?'],
    meaning: "Checks B's log and snapshot, even if B has crashed.",
    spellings: [
      `[expect] {subjects} [log] ${HAVE} {entries} ${IN_LOG}`,
      `[expect] {subjects} [log] [still] ((do not|doesn't|don't|no longer) ${HAVE}|lack|be missing) {entries} ${IN_LOG} <not>`,
      `do {subjects} [log] ${HAVE} {entries} ${IN_LOG} <question>`,
    ],
    procedure: checks.checkHasEntry,
    postcondition: null,
  },
  isLost: {
    examples: ['x=1 is lost', 'x=1 is not lost', 'who has x=1?'],
    meaning: 'Checks who has the entry. If no server has it, it counts as lost (overwritten).',
    spellings: [
      `[expect] {entries} (be ${GONE}|${IS_NOT} ${GONE} <not>)`,
      `(nobody|no (server|node)) ${HAVE} {entries}`,
      `${WHO} ${HAVE} {entries} <question>`,
    ],
    procedure: checks.checkLost,
    postcondition: null,
  },
  hasRole: {
    examples: ['A is still leader', 'A is a follower', 'A is not leader', 'is A leader?'],
    meaning: "Checks A's own view of its role. A plain `A is leader` means `A becomes leader`.",
    spellings: [
      `[expect] {subjects} ((be still|remain|stay) ${ROLE}|${IS_NOT} ${ROLE} [anymore] <not>|be [a] follower <role:follower>) ${TERM}`,
      `(be {servers} [still]|do {servers} (remain|stay)) ${ROLE} ${TERM} <question>`,
      `${WHAT_IS} ({server} (role|state)|(role|state) of {servers}) <question>`,
    ],
    procedure: checks.checkRole,
    postcondition: null,
  },
  whoLeads: {
    examples: ['who is leader?'],
    meaning: 'Names every running leader, with its term.',
    spellings: [`((${WHO} be|who's) [current] leader|who lead|be there a leader) <question>`],
    procedure: checks.answerWhoLeads,
    postcondition: null,
  },
  hasTerm: {
    examples: ['A is in term 2', "what is A's term?"],
    meaning: "Checks A's term.",
    spellings: [
      '[expect] {subjects} ((be [still]|remain|stay) (in|at) term|[current] term be [still]) {term}',
      `(${WHAT_IS} ({server} [current] term|term of {servers})|what term be {server} in|be {servers} [still] in term {term}) <question>`,
    ],
    procedure: checks.checkTerm,
    postcondition: null,
  },
  showLog: {
    examples: ["what is A's log?"],
    meaning: "Lists A's entries with their terms.",
    spellings: [`${WHAT_IS} [in] ({server} log|log of {servers}) <question>`],
    procedure: checks.answerLog,
    postcondition: null,
  },
  showCommitIndex: {
    examples: ["what is A's commit index?"],
    meaning: 'Reports the highest index that A knows to be committed.',
    spellings: [`${WHAT_IS} ({server} (commit index|commitindex)|(commit index|commitindex) of {servers}) <question>`],
    procedure: checks.answerCommitIndex,
    postcondition: null,
  },
  expect: {
    examples: ['expect B.commitIndex == 2'],
    meaning: 'Checks a [condition](scenario-format.md#conditions) on the state.',
    // The rest of the line is in the condition language, which has its own parser.
    spellings: [],
    procedure: questions.checkCondition,
    postcondition: null,
  },
  whoCanWin: {
    examples: ['who can win?'],
    meaning:
      'Tries an election for each server in a copy of the run, first as things stand and then with all servers running and connected.',
    spellings: [`${WHO} (can|could|will|would) ${CAN_WIN} <question>`],
    procedure: questions.answerWhoCanWin,
    postcondition: null,
  },
  canWin: {
    examples: ['can A win?'],
    meaning: 'Tries an election for one server, and explains the result.',
    spellings: [`${MODAL} {server} ${CAN_WIN} <question>`],
    procedure: questions.answerCanWin,
    postcondition: null,
  },
  canBeLost: {
    examples: ['can x=1 be lost?'],
    meaning:
      'If the entry is safe, explains which voters protect it. Otherwise, tries both committing and losing it in a copy of the run.',
    spellings: [
      `(can|could) ${ENTRIES} [still] (be|get) (lost|overwritten) <question>`,
      `be ${ENTRIES} (lost|overwritten) <question> <now>`,
    ],
    procedure: questions.answerCanBeLost,
    postcondition: null,
  },
} satisfies Record<string, LineDefinition>;

export type LineKind = keyof typeof LINES;
