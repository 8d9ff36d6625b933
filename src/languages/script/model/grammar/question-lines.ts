import type { QuestionArguments } from '#analysis/questions/instructions.ts';
import type { Captures } from './captures.ts';
import { ENTRIES, forEachSubject, type LineDefinition, TERM } from './line-definition.ts';

function getClaim({ mood, isNegated }: Captures): boolean | null {
  return mood === 'statement' ? !isNegated : null;
}

const ROLE = '[a] (leader <leader>|follower <follower>|candidate <candidate>)';
const IS_NOT = "(be [still] not|isn't|aren't|be no longer)";
const HAVE = '[still] (has|have|hold|store|contain|keep)';
const IN_LOG = '[in (its|their) log] [yet|anymore]';
const GONE = '(lost|overwritten|gone|discarded)';
const WHO = '(who|which (server|node))';
const WHAT_IS = "(what be|what's|show)";
/** The pattern for a server as an owner: "A's", or "A." as in a condition. */
const OWNER = '{server} [~.]';
const CURRENT_TERM = '([current] term|~currentterm|~current_term)';
const WIN_NEXT = '(win [[an] [next] election]|become [next|new] leader|(be|get) elected [leader])';
/** The pattern for becoming leader. It has no "still", since "Will A still be leader?" is not about an election. */
const BE_NEXT_LEADER = 'be [next|new] leader';
const CLIENT = '(client|c1)';
const ABOUT = '[(~about|for|to) {entries}]';
const WHAT_WAS_TOLD = `what (be ${CLIENT} ~told|has ${CLIENT} ~been ~told|~did ${CLIENT} (get|receive|~hear))`;
const CAN_WIN = `[still] (${WIN_NEXT}|${BE_NEXT_LEADER})`;

/** The part of the table of lines that checks or asks something. */
export const QUESTION_LINES: { readonly [Kind in keyof QuestionArguments]: LineDefinition<Kind> } = {
  isCommitted: {
    examples: ['x=1 is committed', 'x=1 is not committed', 'is x=1 committed?'],
    meaning:
      'Checks whether it is committed, even if no server knows that. Starting logs may leave that undecided, and then a check shows → instead of ✓.',
    forms: [
      {
        spellings: [
          `[expect] ${ENTRIES} be [still] (committed|(not [yet] committed [yet]|uncommitted) <not>)`,
          `be ${ENTRIES} [still] committed [yet] <question>`,
        ],
        toInstructions: (captures) => [{ kind: 'isCommitted', entries: captures.entries, claim: getClaim(captures) }],
      },
    ],
  },
  hasEntry: {
    examples: ['B has x=1', 'B does not have x=1', 'does B have x=1?'],
    meaning: "Checks B's log and snapshot, even if B has crashed.",
    forms: [
      {
        spellings: [
          `[expect] {subjects} [log] ${HAVE} {entries} ${IN_LOG}`,
          `[expect] {subjects} [log] [still] ((do not|doesn't|don't|no longer) ${HAVE}|lack|be missing) {entries} ${IN_LOG} <not>`,
          `do {subjects} [log] ${HAVE} {entries} ${IN_LOG} <question>`,
        ],
        toInstructions: forEachSubject((server, captures) => ({
          kind: 'hasEntry',
          server,
          entries: captures.entries,
          claim: getClaim(captures),
        })),
      },
    ],
  },
  isLost: {
    examples: ['x=1 is lost', 'x=1 is not lost', 'who has x=1?'],
    meaning: 'Checks who has the entry. If no server has it, it counts as lost (overwritten).',
    forms: [
      {
        spellings: [
          `[expect] {entries} (be ${GONE}|${IS_NOT} ${GONE} <not>)`,
          `(nobody|no (server|node)) ${HAVE} {entries}`,
        ],
        toInstructions: (captures) => [{ kind: 'isLost', entries: captures.entries, claim: getClaim(captures) }],
      },
      {
        spellings: [`${WHO} ${HAVE} {entries} <question>`],
        toInstructions: ({ entries }) => [{ kind: 'isLost', entries, claim: null, asksWho: true }],
      },
    ],
  },
  hasRole: {
    examples: ['A is still leader', 'A is a follower', 'A is not leader', 'is A leader?'],
    meaning:
      "Checks A's own view of its role. A plain `A is leader`, `A was leader` or `A is a candidate` is a step, and means `becomes`.",
    forms: [
      {
        spellings: [
          `[expect] {subjects} ((be still|remain|stay) ${ROLE}|${IS_NOT} ${ROLE} [anymore] <not>|be [a] follower <follower>) ${TERM}`,
          `(be {servers} [still]|do {servers} (remain|stay)) ${ROLE} ${TERM} <question>`,
          `${WHAT_IS} (${OWNER} (role|state)|(role|state) of {servers}) <question>`,
        ],
        toInstructions: forEachSubject((server, captures) => ({
          kind: 'hasRole',
          server,
          role: captures.role,
          term: captures.term,
          claim: getClaim(captures),
        })),
      },
    ],
  },
  whoLeads: {
    examples: ['who is leader?', 'why is there no leader?'],
    meaning:
      'Names every running leader, with its term. If there is none, `why` tries an election and gives its result.',
    forms: [
      {
        spellings: [`((${WHO} be|who's) [current] leader|who lead) <question>`],
        toInstructions: () => [{ kind: 'whoLeads', asksIfAny: false }],
      },
      { spellings: ['be there a leader <question>'], toInstructions: () => [{ kind: 'whoLeads', asksIfAny: true }] },
      {
        spellings: ['~why (be there no leader|be (nobody|no (server|node)) leader) <question>'],
        toInstructions: () => [{ kind: 'whoLeads', asksIfAny: false, asksWhy: true }],
      },
    ],
  },
  hasTerm: {
    examples: ['A is in term 2', "what is A's term?"],
    meaning: "Checks A's term.",
    forms: [
      {
        spellings: [
          '[expect] {subjects} ((be [still]|remain|stay) (in|at) term|[current] term be [still]) {term}',
          `(${WHAT_IS} (${OWNER} ${CURRENT_TERM}|${CURRENT_TERM} of {servers})|what term be {server} in|be {servers} [still] in term {term}) <question>`,
        ],
        toInstructions: forEachSubject((server, captures) => ({
          kind: 'hasTerm',
          server,
          term: captures.term,
          claim: getClaim(captures),
        })),
      },
    ],
  },
  showLog: {
    examples: ["what is A's log?"],
    meaning: "Lists A's entries with their terms.",
    forms: [
      {
        spellings: [`${WHAT_IS} [in] (${OWNER} log|log of {servers}) <question>`],
        toInstructions: forEachSubject((server) => ({ kind: 'showLog', server })),
      },
    ],
  },
  showVariable: {
    examples: ["what is A's commit index?", "what is B's votedFor?", "what is A's matchIndex for B?"],
    meaning:
      "Reports any of a server's fields in [conditions](scenario-format.md#conditions), except `disk` and `machine`. You can also write `voted for` or `A.matchIndex[B]`. Without a follower, `nextIndex` and `matchIndex` are given for each.",
    forms: [
      {
        spellings: [
          `${WHAT_IS} (${OWNER} {variable}|{variable} of {servers}) <question>`,
          `${WHAT_IS} ${OWNER} {followerVariable} [for|of] {others} <question>`,
        ],
        toInstructions: forEachSubject((server, { variable, others }) => ({
          kind: 'showVariable',
          server,
          variable,
          others,
        })),
      },
      {
        spellings: [`(${WHO}|~whom) (~did|has) {server} vote for <question>`],
        toInstructions: forEachSubject((server) => ({
          kind: 'showVariable',
          server,
          variable: 'votedFor',
          others: [],
        })),
      },
    ],
  },
  showValue: {
    examples: ['what is x on A?', 'what is x?'],
    meaning:
      "Gives a key's value in A's state machine, or in that of every server. No client asks, so a follower's value may be old.",
    forms: [
      {
        spellings: [
          `${WHAT_IS} ([~value of] {plainKey} [(on|at|in) {servers}]|${OWNER} ~value (of|for) {key}) <question>`,
        ],
        toInstructions: ({ subjects, key }) => [
          { kind: 'showValue', servers: subjects, key, mustExist: key.length > 1 },
        ],
      },
    ],
  },
  showAnswer: {
    examples: [
      'what was the client told?',
      'what was the client told about x=1?',
      'what did the client read?',
      'did the client get a reply?',
      'was x+1 applied twice?',
    ],
    meaning:
      "Gives the answer to the client's latest request, or to the one named, and what has happened to that request in fact.",
    forms: [
      {
        spellings: [`${WHAT_WAS_TOLD} ${ABOUT} <question>`],
        toInstructions: ({ entries }) => [{ kind: 'showAnswer', entries }],
      },
      {
        spellings: [`${WHAT_WAS_TOLD} (~about|for) (get|[its] read of) {key} <question>`],
        toInstructions: ({ key }) => [{ kind: 'showAnswer', entries: [], read: { key } }],
      },
      {
        spellings: [`what (~did|does|has) ${CLIENT} read <question>`],
        toInstructions: () => [{ kind: 'showAnswer', entries: [], read: {} }],
      },
      {
        spellings: [
          `(be {entries} (~applied|~executed|~run)|(~did|has) {entries} ~run) (~twice|~more ~than ~once) <question>`,
        ],
        toInstructions: ({ entries }) => [{ kind: 'showAnswer', entries, asks: 'ranTwice' }],
      },
      {
        spellings: [`(~did|does|has) ${CLIENT} (get|receive) [a|an] (reply|response|answer) ${ABOUT} [yet] <question>`],
        toInstructions: ({ entries }) => [{ kind: 'showAnswer', entries, asks: 'anyReply' }],
      },
    ],
  },
  isLinearizable: {
    examples: ['is the history linearizable?'],
    meaning:
      'Says whether one order of the requests explains all that the client was told. If none does, it names a request that went wrong.',
    forms: [
      {
        spellings: ['be [~this] (~history|~run) (~linearizable|~linearisable) <question>'],
        toInstructions: () => [{ kind: 'isLinearizable' }],
      },
    ],
  },
  expect: {
    examples: ['expect B.commitIndex == 2'],
    meaning:
      'Checks a [condition](scenario-format.md#conditions) on the state. If it is false, the verdict gives the values that it compares.',
    // The rest of the line is in the condition language, which has its own parser.
    forms: [],
  },
  areLogsPossible: {
    examples: ['are these logs possible?'],
    meaning: 'Says whether a run of Raft can lead to logs with these terms.',
    forms: [
      {
        spellings: [
          'be [~these|~this] (log|~state) (~possible|~reachable) [in ~raft] <question>',
          '(can|could) [~these|~this] (log|~state) (~happen|~occur) [in ~raft] <question>',
        ],
        toInstructions: () => [{ kind: 'areLogsPossible' }],
      },
    ],
  },
  listSafe: {
    examples: ['which entries are safe?'],
    meaning: 'Gives the verdict on every entry.',
    forms: [{ spellings: ['(which|what) entries be ~safe <question>'], toInstructions: () => [{ kind: 'listSafe' }] }],
  },
  listCommitted: {
    examples: ['which entries are committed?'],
    meaning: 'Lists the committed entries, and those of the starting logs that may be.',
    forms: [
      {
        spellings: ['(which|what) entries be committed <question>'],
        toInstructions: () => [{ kind: 'listCommitted' }],
      },
    ],
  },
  whoCanWin: {
    examples: ['who can win?'],
    meaning:
      'Tries an election for each server in a copy of the run. After a crash or a cut, it also says who could win with all servers back.',
    forms: [
      {
        spellings: [`${WHO} (can|could|will|would) ${CAN_WIN} <question>`],
        toInstructions: () => [{ kind: 'whoCanWin' }],
        adverbs: ['later'],
      },
    ],
  },
  canWin: {
    examples: ['can A win?'],
    meaning: 'Tries an election for one server, and says who votes for it or why it loses.',
    forms: [
      {
        spellings: [
          `(can|could) {server} ${CAN_WIN} <question>`,
          `(will|would) {server} ([still] ${WIN_NEXT}|be (next|new) leader) <question>`,
        ],
        toInstructions: forEachSubject((server) => ({ kind: 'canWin', server })),
        adverbs: ['later'],
      },
      {
        spellings: ['(will|would) {server} be leader <question>'],
        toInstructions: forEachSubject((server) => ({ kind: 'canWin', server, readsAsState: true })),
        adverbs: ['later'],
      },
      {
        spellings: [`does {server} ([still] ${WIN_NEXT}|${BE_NEXT_LEADER}) <question>`],
        toInstructions: forEachSubject((server) => ({ kind: 'canWin', server, meansOpenElection: true })),
        adverbs: ['later'],
      },
    ],
  },
  canBeLost: {
    examples: ['can x=1 be lost?', 'is x=1 safe?', 'what can happen to x=1?'],
    meaning:
      'Says whether the entry is [safe, open, doomed or lost](limits.md#what-becomes-of-an-entry). For an open one, it gives the lines of two endings.',
    forms: [
      {
        spellings: [
          `(can|could) ${ENTRIES} [still] (be|get) (lost|overwritten) [in ~future] <question>`,
          `be ${ENTRIES} [still] ~safe <question>`,
          `what (can|could) ~happen to ${ENTRIES} <question>`,
        ],
        toInstructions: ({ entries }) => [{ kind: 'canBeLost', entries, asksIfLost: false }],
        adverbs: ['later'],
      },
      {
        spellings: [`be ${ENTRIES} (lost|overwritten) <question>`],
        toInstructions: ({ entries }) => [{ kind: 'canBeLost', entries, asksIfLost: true }],
      },
    ],
  },
};
