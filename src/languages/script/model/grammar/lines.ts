import type { CampaignStage, InstructionArguments, InstructionKind } from '#analysis/questions/instructions.ts';
import { ENTRIES, type Form, forEachSubject, type LineDefinition, TERM } from './line-definition.ts';
import {
  ARRIVAL_FATE,
  CAMPAIGN_FATE,
  CLIENT_FATE,
  COMMIT_FATE,
  ELECTION_FATE,
  REQUEST_FATE,
  TRANSFER_FATE,
  VOTE_FATE,
} from './modifiers.ts';
import { QUESTION_LINES } from './question-lines.ts';

const toElections: Form<'elect'>['toInstructions'] = forEachSubject(
  (server, { others, except, term, mood, isRepeat, fate }) => ({
    kind: 'elect',
    server,
    others,
    except,
    term,
    fate,
    ifLeading: mood === 'trial' && term === null ? 'restart' : isRepeat ? 'refuse' : 'stay',
  }),
);

function campaignForm(stage: CampaignStage, spelling: string): Form<'campaign'> {
  return {
    spellings: [`${spelling} [at ~same time|at ~once|~simultaneously|~together] ${CAMPAIGN_FATE}`],
    toInstructions: forEachSubject((server, { term, fate }) => ({ kind: 'campaign', server, term, stage, fate })),
    // A candidate that asks again stays in its election.
    isRepeatable: stage !== 'requests',
  };
}

function commitForm(appends: InstructionArguments['commit']['appends'], ...spellings: string[]): Form<'commit'> {
  return {
    spellings,
    toInstructions: forEachSubject((server, { others, except, entries, isExclusive, fate }) => ({
      kind: 'commit',
      server,
      others,
      except,
      entries,
      isExclusive,
      appends,
      fate,
    })),
  };
}

function restartForm(crashesFirst: boolean, ...spellings: string[]): Form<'restart'> {
  return {
    spellings,
    toInstructions: forEachSubject((server) => ({ kind: 'restart', server, crashesFirst })),
    isRepeatable: true,
  };
}

function changeForm(
  change: InstructionArguments['changeMembers']['change'],
  ...spellings: string[]
): Form<'changeMembers'> {
  return {
    spellings,
    toInstructions: forEachSubject((server, { others: [other = server] }) => ({
      kind: 'changeMembers',
      server,
      other,
      change,
    })),
  };
}

function requestForm(isPreVote: boolean, ...spellings: string[]): Form<'requestVotes'> {
  return {
    spellings: spellings.map((spelling) => `${spelling} ${CAMPAIGN_FATE}`),
    toInstructions: forEachSubject((server, { others, except, fate }) => ({
      kind: 'requestVotes',
      server,
      others,
      except,
      fate,
      isPreVote,
    })),
  };
}

function forcedVoteForm<Kind extends 'voteAnyway' | 'refuseAnyway'>(kind: Kind, spelling: string) {
  return {
    spellings: [`${spelling} ${VOTE_FATE}`],
    toInstructions: forEachSubject((server, { others: [other = server], mood, fate }) => ({
      kind,
      server,
      other,
      startsElection: mood === 'trial',
      fate,
    })),
  };
}

const EVERYONE =
  '(everyone [else]|everybody [else]|all|rest [of cluster]|cluster|[all] [its] (others|[other] (servers|nodes|followers|peers)))';
const OTHERS = `({others}|${EVERYONE} <everyone> [(but|~except [for]) {exceptions}])`;
const VOTERS = `[[,] (with|by|with [a] (vote|support|help) (from|of)) [itself (and|,)] ${OTHERS} [and itself]]`;
const WINS =
  '((become|(be|get) (elected|(re-elected|reelected) <again>) [as]|elected) [a] [new] leader|(be|get) (elected|(re-elected|reelected) <again>)|win [[an] election]|take over [as leader]|(regain|win) leadership)';
const LOCALLY = '[locally|(to|in) [its] [own|local] log]';
const WHOLE_LOG = '([its] [whole|entire] log|[all] [its] entries|everything)';
const CLIENT = '([a] client|c1)';
const DELAYED =
  '(delayed|late) (message|(request|rpc|appendentries) <request>|heartbeat <heartbeat>|(snapshot|installsnapshot) <snapshot>|(reply|response|ack) <reply>) [from {other}]';
const CUT_OFF = '(be|get|become) (isolated|cut off|partitioned [away|off]|disconnected|separated|unreachable)';
const FAR_SIDE = `({others}|network|${EVERYONE})`;
const SNAPSHOT = '[a|an|its] (snapshot|installsnapshot)';

/** Every kind of line that is played. The parser, its corrections and the manual are made from this table. */
export const LINES: { readonly [Kind in InstructionKind]: LineDefinition<Kind> } = {
  elect: {
    examples: ['A becomes leader', 'A becomes leader in term 4', 'A becomes leader with B, C'],
    meaning:
      'A full election, tried up to three times. Each named voter must grant its vote; without names, A asks every server it can reach. No entry is delivered, not even a no-op.',
    forms: [
      {
        spellings: [
          `{subject} ${WINS} (${TERM} ${VOTERS}|${VOTERS} ${TERM}) ${ELECTION_FATE}`,
          `{others} elect {server} [[as] leader] ${TERM}`,
          `elect {server} ${TERM} ${VOTERS}`,
        ],
        toInstructions: toElections,
      },
      {
        spellings: [`{subject} be [a] [new] leader (${TERM} ${VOTERS}|${VOTERS} ${TERM})`],
        toInstructions: (captures) =>
          toElections(captures).map((instruction) => ({ ...instruction, readsAsState: true })),
        // "Only A is leader" is about the other servers too.
        adverbs: ['first', 'later'],
      },
    ],
  },
  campaign: {
    examples: ['A becomes candidate', 'A times out', 'A starts an election', 'A starts a pre-vote'],
    meaning:
      'A starts an election, but its vote requests are not delivered yet. With `preVote` it first needs a majority of pre-votes, and `times out` stops before they are collected.',
    forms: [
      campaignForm('candidate', `{subjects} (become|be) [a] candidate ${TERM}`),
      campaignForm('timeout', '{subjects} (time out|timeout)'),
      campaignForm('preVote', '{subjects} (start|begin) [a] (pre-vote|prevote) [round]'),
      campaignForm(
        'election',
        `{subjects} ((start|begin|call) [a|an|another] [new] election|campaign|(run|stand) for (election|leader)) ${TERM}`,
      ),
      campaignForm('requests', `{subjects} ((request|ask for) votes|send (requestvote|vote requests)) ${TERM}`),
    ],
  },
  requestVotes: {
    examples: ['A requests votes from B', 'A requests votes from B, lost', 'A requests pre-votes from B'],
    meaning:
      'A starts an election if it is a follower. Its request reaches B, and the reply comes back. With `preVote`, a request for votes first collects the pre-votes.',
    forms: [
      requestForm(
        false,
        `{subject} ((request|ask for) [a] vote from|send [a] (requestvote|vote request) to) ${OTHERS}`,
        `{subject} ask ${OTHERS} for [a|its|their] vote`,
      ),
      requestForm(true, `{subject} (request|ask for) [a] (pre-vote|prevote) from ${OTHERS}`),
    ],
  },
  vote: {
    examples: ['B votes for A', 'B votes for A, reply delayed'],
    meaning: "A's vote request reaches B, and B's vote comes back.",
    forms: [
      {
        spellings: [
          `{subjects} (vote [yes] for|(grant|give) [a|its|their] vote to) ({other}|itself|themselves) ${TERM} ${VOTE_FATE}`,
          `{subjects} (grant|give) {other} (a|its|their) vote ${VOTE_FATE}`,
          '{actor} (get|receive) [a] vote (from|of) {servers}',
        ],
        toInstructions: forEachSubject((server, { others: [other = server], term, mood, fate }) => ({
          kind: 'vote',
          server,
          other,
          term,
          startsElection: mood === 'trial',
          fate,
        })),
      },
    ],
  },
  refuse: {
    examples: ['B refuses A'],
    meaning: "B refuses or ignores A's vote request.",
    forms: [
      {
        spellings: [
          `{subjects} ((refuse|reject|deny) [[its|their] vote (to|for)|vote request from]|refuse to vote for|vote against) {other} ${VOTE_FATE}`,
        ],
        toInstructions: forEachSubject((server, { others: [other = server], mood, fate }) => ({
          kind: 'refuse',
          server,
          other,
          startsElection: mood === 'trial',
          fate,
        })),
      },
    ],
  },
  stepDown: {
    examples: ['A steps down'],
    meaning:
      'A must end up as a follower. If it is still the leader, it sends a heartbeat to a reachable server with a newer term. With `checkQuorum`, it can also wait in vain for a majority.',
    forms: [
      {
        spellings: [
          '{subjects} ([has|have] (step|stepped) down [as leader|to follower]|(become|revert to|convert to) [a] follower)',
        ],
        toInstructions: forEachSubject((server) => ({ kind: 'stepDown', server })),
      },
    ],
  },
  append: {
    examples: ['A appends x=1', 'a client sends x=1 to A'],
    meaning: "A client's command reaches the leader's log, and goes no further.",
    forms: [
      {
        spellings: [
          `{subject} append (${ENTRIES}|{newEntries}) ${LOCALLY} ${TERM}`,
          `{subject} (write|propose) {entries} [from ${CLIENT}] ${LOCALLY} ${TERM}`,
          `{subject} accept {entries} from ${CLIENT} ${LOCALLY} ${TERM}`,
          `{subject} (receive|get) {entries} from ${CLIENT}`,
          '{subject} add {entries} to [its] log',
          `${CLIENT} (send|write|submit|propose) {entries} ((to|at|on|via) {server}|<byLeader>)`,
        ],
        toInstructions: forEachSubject((server, { entries, term }) => ({ kind: 'append', server, entries, term })),
        isRepeatable: true,
      },
      {
        spellings: ['{subject} receive {entries}'],
        toInstructions: forEachSubject((server, { entries }) => ({
          kind: 'append',
          server,
          entries,
          term: null,
          mayMeanCopy: 'always',
        })),
        isRepeatable: true,
      },
      {
        spellings: [`{subject} accept {entries} ${LOCALLY} ${TERM}`],
        toInstructions: forEachSubject((server, { entries, term }) => ({
          kind: 'append',
          server,
          entries,
          term,
          mayMeanCopy: 'unlessLeader',
        })),
        isRepeatable: true,
      },
    ],
  },
  replicate: {
    examples: [
      'A replicates x=1 to B, C',
      'A replicates to B',
      'A replicates to B, reply lost',
      'A replicates to B, duplicated',
    ],
    meaning: 'A brings their logs up to the given entry (by default its last one), and receives their replies.',
    forms: [
      {
        spellings: [
          `{subject} (replicate|copy) [[up to] ${ENTRIES}|${WHOLE_LOG}] [(to|on|onto) ${OTHERS}] ${TRANSFER_FATE}`,
          `{subject} (send|get|push) (${ENTRIES}|${WHOLE_LOG}|[an] appendentries <request> [with {entries}]) to ${OTHERS} ${TRANSFER_FATE}`,
          `{actors} (receive|get) {entries} from {server} ${TRANSFER_FATE}`,
          `{entries} (be (replicated|copied) (to|on)|reach) ${OTHERS} <byLeader> ${TRANSFER_FATE}`,
          '{pluralActors} replicate {entries} (from {server}|<byLeader>)',
          '{actors} catch up ((with|from) {server}|<byLeader>)',
        ],
        toInstructions: forEachSubject((server, { others, except, entries, isExclusive, fate, direction }) => ({
          kind: 'replicate',
          server,
          others,
          except,
          entries,
          isExclusive,
          fate,
          readsAsOneRequest: direction === 'request',
        })),
      },
    ],
  },
  sendSnapshot: {
    examples: ['A sends its snapshot to B', 'B installs the snapshot'],
    meaning: 'A replicates up to the end of its snapshot, and the step succeeds if B installs it.',
    forms: [
      {
        spellings: [
          `{subject} send (${SNAPSHOT} to ${OTHERS}|{others} ${SNAPSHOT}) ${TRANSFER_FATE}`,
          '{actors} [~try to <attempt>] (install|receive|get) [a] snapshot (from {server}|<byLeader>)',
        ],
        toInstructions: forEachSubject((server, { others, except, fate }) => ({
          kind: 'sendSnapshot',
          server,
          others,
          except,
          fate,
        })),
      },
    ],
  },
  commit: {
    examples: [
      'A commits x=1',
      'A commits x=1 with B',
      'A commits x+1',
      'A commits 3 entries',
      'a client sets x=1',
      "A commits x=1, client's reply lost",
    ],
    meaning:
      'A appends the entry if it is new, then replicates and commits it. An entry that is already committed is sent only to the servers named. [An increment](#entries-and-recipients) is new each time.',
    forms: [
      commitForm('unknown', `{subjects} commit [[up to] ${ENTRIES}|${WHOLE_LOG}] [with ${OTHERS}] ${COMMIT_FATE}`),
      {
        ...commitForm(
          'unknown',
          '(can|could|will) {entries} [still] (be|get) committed [in ~future] <byLeader> <trial>',
        ),
        toQuestion: ({ entries }) => ({ kind: 'canBeLost', entries, asksIfLost: false }),
      },
      commitForm('counted', `{subjects} commit {newEntries} [with ${OTHERS}] ${COMMIT_FATE}`),
      commitForm('all', `${CLIENT} (set|put) {entries} ((at|on|via) {server}|<byLeader>) ${CLIENT_FATE}`),
    ],
  },
  heartbeat: {
    examples: ['A sends a heartbeat to B', 'A sends a heartbeat to B, delayed'],
    meaning: 'A sends one round of AppendEntries without entries. A reply with a newer term makes A step down.',
    forms: [
      {
        spellings: [
          `{subject} (send|broadcast) [a] heartbeat [to ${OTHERS}] ${TRANSFER_FATE}`,
          `{subject} (heartbeat [[to] ${OTHERS}]|send {others} [a] heartbeat) ${TRANSFER_FATE}`,
          '{actors} (receive|get) [a] heartbeat from {server}',
        ],
        toInstructions: forEachSubject((server, { others, except, fate }) => ({
          kind: 'heartbeat',
          server,
          others,
          except,
          fate,
        })),
        isRepeatable: true,
      },
    ],
  },
  arrive: {
    examples: ['the delayed message arrives', 'the delayed reply from B arrives', 'the delayed snapshot arrives'],
    meaning:
      'The oldest such message arrives, even across a later partition. In the plural, all of them do. Its reply is dropped, unless you add `, reply delayed`.',
    forms: [
      {
        spellings: [
          `${DELAYED} ((arrive|be delivered) [(at|to) {server}]|reach {server}) ${ARRIVAL_FATE}`,
          `({subject} (receive|get)|deliver) ${DELAYED} ${ARRIVAL_FATE}`,
        ],
        toInstructions: ({ subjects: [to = null], others: [from = null], direction, isPlural, fate }) => [
          { kind: 'arrive', from, to, direction, isPlural, fate },
        ],
      },
    ],
  },
  crash: {
    examples: ['A crashes', 'A and B crash'],
    meaning: 'A loses its memory and keeps its disk.',
    forms: [
      {
        spellings: [
          '{subjects} ([has|have] (crash|die|fail)|stop|shut down|go (down|offline)|get (down|dead)|(be|get) killed)',
          '(crash|kill|stop) {servers}',
        ],
        toInstructions: forEachSubject((server) => ({ kind: 'crash', server })),
      },
      {
        spellings: ['{subjects} be (down|dead)'],
        toInstructions: forEachSubject((server) => ({ kind: 'crash', server, mayBeDown: true })),
      },
    ],
  },
  restart: {
    examples: ['A restarts'],
    meaning: 'A starts from its disk. If it is running or paused, it crashes first.',
    forms: [
      restartForm(true, '{subjects} (restart|reboot|(be|get) restarted)', '(restart|reboot) {servers}'),
      restartForm(false, '{subjects} (come|be) back up', 'start {servers}'),
    ],
  },
  pause: {
    examples: ['A pauses'],
    meaning: 'A is frozen, as in a long garbage collection. It keeps its memory, and gets no messages.',
    forms: [
      { spellings: ['{subjects} ~pause'], toInstructions: forEachSubject((server) => ({ kind: 'pause', server })) },
    ],
  },
  resume: {
    examples: ['A resumes'],
    meaning: 'A continues where it paused. Its election timer counts as expired until a message resets it.',
    forms: [
      { spellings: ['{subjects} ~resume'], toInstructions: forEachSubject((server) => ({ kind: 'resume', server })) },
    ],
  },
  loseDisk: {
    examples: ['A loses its disk'],
    meaning: 'A crashes and loses its log, term and vote. It stays down until it restarts.',
    forms: [
      {
        spellings: ['{subjects} lose (its|their) ~disk'],
        toInstructions: forEachSubject((server) => ({ kind: 'loseDisk', server })),
      },
    ],
  },
  partition: {
    examples: ['partition A B | C'],
    meaning:
      'Only servers in the same group can reach each other. Every running server must be named, and crashed servers that you omit are cut off.',
    forms: [
      {
        spellings: [
          '[network|cluster] [be] (partition|split) [network|cluster] ([into|:] {groups}|into {groupsWithAnd})',
        ],
        toInstructions: ({ groups }) => [{ kind: 'partition', groups }],
      },
    ],
  },
  isolate: {
    examples: ['A is isolated', 'A and B are cut off from C'],
    meaning: 'Cuts these connections, in addition to earlier cuts.',
    forms: [
      {
        spellings: [
          `{subject} (${CUT_OFF}|disconnect)`,
          `{subjects} ((${CUT_OFF}|disconnect) from|lose (contact|connection) (with|to)) ${FAR_SIDE}`,
          `(isolate|disconnect|partition|cut off) ({server}|{servers} from ${FAR_SIDE})`,
          'cut (link|connection) between {server} and {other}',
          '(link|connection) between {server} and {other} (fail|go down|be (cut|down|lost))',
        ],
        toInstructions: ({ subjects, others }) => [{ kind: 'isolate', servers: subjects, others }],
      },
    ],
  },
  cutOneWay: {
    examples: ['A cannot reach B'],
    meaning: "Cuts one direction: A's messages to B are lost, but B's still reach A.",
    forms: [
      {
        spellings: ["{subjects} (~cannot|~can't|can not|can no longer) reach {others}"],
        toInstructions: ({ subjects, others }) => [{ kind: 'cutOneWay', servers: subjects, others }],
      },
    ],
  },
  heal: {
    examples: ['heal', 'the partition heals'],
    meaning: 'Restores every connection.',
    forms: [
      {
        spellings: [
          'heal [all] [network] [partition]',
          '(network|[network] partition) (heal|recover|be (healed|repaired))',
          '(network be restored|partition end)',
        ],
        toInstructions: () => [{ kind: 'heal' }],
      },
    ],
  },
  restartOrHeal: {
    examples: ['A comes back'],
    meaning: 'Means `A restarts` if A has crashed, `A resumes` if it is paused, and `heal` if only A is cut off.',
    forms: [
      {
        spellings: ['{subjects} ((come|be) back [online]|recover|return|rejoin network)'],
        toInstructions: ({ subjects }) => [{ kind: 'restartOrHeal', servers: subjects, mayRestart: true }],
      },
      {
        spellings: ['{subjects} rejoin [cluster]'],
        toInstructions: ({ subjects }) => [
          { kind: 'restartOrHeal', servers: subjects, mayRestart: true, asMembers: true },
        ],
      },
      {
        spellings: ['{subjects} (reconnect|be reconnected)', 'reconnect {servers}'],
        toInstructions: ({ subjects }) => [{ kind: 'restartOrHeal', servers: subjects, mayRestart: false }],
      },
    ],
  },
  read: {
    examples: ['A reads x'],
    meaning:
      'A client asks A, and must get an answer. By default (`reads=log`) the read is committed like a write. In the other modes no entry is delivered, and heartbeats are exchanged only if the read needs them.',
    forms: [
      {
        spellings: [
          `{subject} (read|(serve|answer|receive) [a] read (of|for)) {key} ${CLIENT_FATE}`,
          `${CLIENT} read {key} ((from|at|on|via) {server}|<byLeader>) ${CLIENT_FATE}`,
          'read {key} (from|at|on|via) {server}',
        ],
        toInstructions: forEachSubject((server, { key, isKeyReserved, fate }) => ({
          kind: 'read',
          server,
          key,
          mustExist: isKeyReserved,
          fate,
        })),
        isRepeatable: true,
      },
    ],
  },
  retry: {
    examples: ['the client retries', 'the client retries at B', 'the client sends x+1 to A again'],
    meaning:
      'The client sends its [latest unconfirmed request](#retries-and-sessions) again, by default to the leader, which commits and answers it if it can.',
    forms: [
      {
        spellings: [
          `${CLIENT} (~retry|~resend) [it|[its] (request|~command|write)] ((at|to|on|via|with) {server}|<byLeader>) ${CLIENT_FATE}`,
        ],
        toInstructions: forEachSubject((server, { fate }) => ({ kind: 'retry', server, fate })),
        isRepeatable: true,
      },
      {
        spellings: [
          `${CLIENT} (send|write|submit|propose) {entries} ((to|at|on|via) {server}|<byLeader>) ~again ${CLIENT_FATE}`,
          `${CLIENT} (send|write|submit|propose) {entries} ~again (to|at|on|via) {server} ${CLIENT_FATE}`,
        ],
        toInstructions: ({ subjects, entries, fate }) =>
          subjects.flatMap((server) => entries.map((entry) => ({ kind: 'retry', server, entry, fate }))),
        isRepeatable: true,
      },
    ],
  },
  timeOutClient: {
    examples: ['the client times out'],
    meaning: 'The client stops waiting for its latest request, and does not know whether it has taken effect.',
    forms: [
      {
        spellings: [`${CLIENT} (time out|~give ~up|~stop ~waiting)`],
        toInstructions: () => [{ kind: 'timeOutClient' }],
      },
    ],
  },
  snapshot: {
    examples: ['A takes a snapshot'],
    meaning: 'A compacts the entries that it has applied.',
    forms: [
      {
        spellings: ['{subjects} ([(take|make|create) [a]] snapshot|compact [[its|their] log]|trim [its|their] log)'],
        toInstructions: forEachSubject((server) => ({ kind: 'snapshot', server })),
      },
    ],
  },
  changeMembers: {
    examples: ['A adds D', 'A removes B', 'D joins', 'B leaves', 'A adds D as a learner', 'A promotes D'],
    meaning: 'A appends the new configuration, after any catch-up. If `membership` is off, it becomes `single`.',
    forms: [
      changeForm(
        'addServer',
        '{subject} (add|(append|propose) ([to] add|adding)) {other} [back] [to (cluster|configuration)]',
        '({actor} (join [cluster]|(be|get) added [to cluster])|{noSubject} add {other} [to cluster]) <byLeader>',
      ),
      changeForm(
        'removeServer',
        '{subject} (remove|(append|propose) ([to] remove|removing)) ({other}|itself) [from (cluster|configuration)]',
        '({actor} (leave [cluster]|(be|get) removed [from cluster])|{noSubject} remove {other} [from cluster]) <byLeader>',
      ),
      changeForm('addLearner', '{subject} add {other} as [a] ~learner'),
      changeForm('promote', '{subject} ~promote {other}'),
    ],
  },
  setMembers: {
    examples: ['A changes the members to A B D'],
    meaning:
      'A appends a configuration with these voters, after any catch-up. If `membership` is off, it becomes `joint`, even beside an `adds`.',
    forms: [
      {
        spellings: ['{subject} ~change (~members|~membership|~voters|configuration) to {others}'],
        toInstructions: forEachSubject((server, { others }) => ({ kind: 'setMembers', server, others })),
      },
    ],
  },
  handOver: {
    examples: ['A hands over to B', 'A hands over to B, delayed'],
    meaning:
      'A brings B up to date and tells it to start an election, which B must win. A modifier is about that message, TimeoutNow. This turns `leadershipTransfer` on.',
    forms: [
      {
        spellings: [`{subject} ~hand over to {other} ${REQUEST_FATE}`],
        toInstructions: forEachSubject((server, { others: [other = server], fate }) => ({
          kind: 'handOver',
          server,
          other,
          fate,
        })),
      },
    ],
  },
  settle: {
    examples: ['time passes'],
    meaning: 'The cluster [settles](#time-passes), in the same way for every seed.',
    forms: [{ spellings: ['time ~pass'], toInstructions: () => [{ kind: 'settle' }] }],
  },
  voteAnyway: {
    examples: ['B votes for C anyway'],
    meaning: 'B grants its vote [although Raft says otherwise](#anyway).',
    forms: [forcedVoteForm('voteAnyway', '{subjects} vote for {other} ~anyway')],
  },
  refuseAnyway: {
    examples: ['B refuses C anyway'],
    meaning: 'B refuses a vote that Raft would grant.',
    forms: [forcedVoteForm('refuseAnyway', '{subjects} refuse {other} ~anyway')],
  },
  replicateAnyway: {
    examples: ['A replicates to B anyway'],
    meaning:
      "B accepts A's entries although it is in a newer term. Its reply makes A step down, unless you add `, reply lost`.",
    forms: [
      {
        spellings: [
          `{subject} replicate [${ENTRIES}] to ${OTHERS} ~anyway [, reply (lost <replyLost>|delayed <replyDelayed>|~duplicated <replyDuplicated>)]`,
        ],
        toInstructions: forEachSubject((server, { others, except, entries, fate }) => ({
          kind: 'replicateAnyway',
          server,
          others,
          except,
          entries,
          fate,
        })),
        adverbs: ['first', 'later'],
      },
    ],
  },
  commitAnyway: {
    examples: ['A commits x=1 anyway'],
    meaning: 'A replicates the entry as usual, and commits it even without a majority, or if it is from an older term.',
    forms: [
      {
        spellings: [`{subject} commit {entry} [with ${OTHERS}] ~anyway ${CLIENT_FATE}`],
        toInstructions: forEachSubject((server, { others, except, entries, fate }) => ({
          kind: 'commitAnyway',
          server,
          others,
          except,
          entries,
          fate,
        })),
        adverbs: ['first', 'later'],
      },
    ],
  },
  timeOutAnyway: {
    examples: ['D times out anyway'],
    meaning: 'D starts an election although it is no voter, or has lost its disk and not caught up.',
    forms: [
      {
        spellings: [`{subjects} (time out|timeout) ~anyway ${CAMPAIGN_FATE}`],
        toInstructions: forEachSubject((server, { fate }) => ({ kind: 'timeOutAnyway', server, fate })),
      },
    ],
  },
  installAnyway: {
    examples: ['B installs the snapshot anyway'],
    meaning:
      "B installs a snapshot although it has committed more, or is in a newer term. That is the oldest delayed snapshot for B, or else the leader's.",
    forms: [
      {
        spellings: ['{subjects} install [a] snapshot [from {other}] ~anyway'],
        toInstructions: forEachSubject((server, { others }) => ({ kind: 'installAnyway', server, others })),
      },
    ],
  },
  set: {
    examples: ['set B.votedFor = none', 'set A.matchIndex[B] = 3', 'set B.log[2] = none'],
    meaning: '[Overwrites a value](#set) of a running server. The run is marked *Not Raft*.',
    // The line is code rather than English, and `assignment.ts` reads it.
    forms: [],
  },
  ...QUESTION_LINES,
};
