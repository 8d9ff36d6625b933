import { expect, it } from 'vitest';
import { formatLines } from '#languages/code/model/language/lines.ts';
import { MESSAGES, splitWarnings } from '#languages/code/model/language/problems.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { BUG_PATCHES } from '#languages/code/model/source/bugs.ts';
import { EDITABLE_SWITCHES } from '#languages/code/model/source/switches.ts';
import { codeProblems } from '#texts/zh-Hans/code-problems.ts';
import { DESIGNS } from './designs.ts';
import { CORRECT_VARIATIONS, compileOrThrow, editCode, IDIOMATIC_CODE, RAFT_CODE } from './programs.ts';

function listErrors(text: string) {
  const compiled = compileProgram(text, {});
  return compiled.ok ? [] : compiled.error;
}

it.each([
  ['role = "leader"', 'no strings'],
  ['commitIndex = log[-1].index', 'log.at(index)'],
  ['del log[2:]', 'log.deleteFrom(index)'],
  ['commitIndex = len(rf.log)', 'Write log without “rf.”'],
  ['commitIndex = self.log.at(1).term', 'Write log without “self.”'],
  ['self.role = leader', 'Write role without “self.”'],
  ['self.persist()', 'Write persist without “self.”'],
  ['election_timer.stop()', 'Did you mean electionTimer?'],
  ['import os', 'no imports'],
  ['if role is not leader: pass', 'Write a != b'],
  ['if (n := 1) > 0: pass', 'on a line of its own'],
  ['raise ValueError("no")', 'no exceptions'],
  ['try: commitIndex = 1', 'no exceptions'],
  ['with lock:', 'need no locks'],
  ['print(f"I lead {currentTerm}")', 'no “print”'],
  ['commitIndex = time.time()', 'no clock'],
  ['electionTimer.start(random.randint(1, 2))', 'randomTimeout()'],
  ['commitIndex = lastApplied – 1', 'minus sign'],
  ['commitIndex = 12345678901234567', '15 digits'],
  ['send(sender, AppendEntriesReply(1, true, 0))', 'write reply(term, success, index)'],
  ['reply(RequestVoteReply(1, true))', 'write reply(term, voteGranted)'],
  ['clients.setdefault(1, set()).add(me)', 'if key not in table'],
  ['clients.get(1).add(me)', 'only a copy'],
  ['votes.sort(key=lambda v: v)', 'lambda'],
  ['votes.push(me)', '.append'],
  ['commitIndex = lastApplied = 0', 'a, b = 0, 0'],
  ['persist(); persist()', 'semicolon'],
  ['commitIndex = 1 + \\\n  2', 'backslash'],
  ['if commitIndex > 1 & lastApplied > 1: pass', '“and”'],
  ['if true {\n  persist()\n}', 'Write if …:'],
  ['replicate(server=me)', 'replicate(peer)'],
  ['"""never closed', 'docstring'],
])('names the one cause in %s', (code, advice) => {
  const text = editCode({ 'lead.role': code });
  const line = RAFT_CODE.split('\n').indexOf('  role = leader') + 1;
  const errors = listErrors(text);

  expect(errors).toMatchObject([{ line }]);
  expect(errors[0]?.message).toContain(advice);
});

it.each([
  [
    'lineNumbers',
    RAFT_CODE.split('\n')
      .map((row, index) => `${index + 1}  ${row}`)
      .join('\n'),
  ],
  ['diff', RAFT_CODE.replace(/^/gm, ' ').replace('   role = leader', '-  role = leader\n+  role = follower')],
  ['outsideFence', `Here's my solution:\n\n\`\`\`python\n${RAFT_CODE}\`\`\`\nGood luck!`],
  ['noClasses', 'class Node:\n  def __init__(self):\n    self.term = 0'],
])('reports %s once for the whole text', (kind, text) => {
  expect(listErrors(text)).toMatchObject([{ kind }]);
});

it('reports all errors at once, with the warnings, and none that only follows from another', () => {
  const text = [
    'import time',
    'declare volatile:',
    '  mode = follower',
    '  total = 1 +',
    'def grow(step=1):',
    '  square = step ** 2',
    '  if square > total',
    '    total = log[1] or "none"',
    '  else:',
    '    total = nobody',
    'on start():',
    '  grow(2)',
    '    grow(3)',
    '    grow(4)',
  ].join('\n');

  expect(
    listErrors(text)
      .map(({ line, kind }) => `${line} ${kind}`)
      .join(', '),
  ).toBe(
    '1 noImports, 4 expectedValue, 5 defaultValue, 6 unsupported, 7 expected, 8 logAsList, 8 string, 10 unknownName, 13 indentation',
  );
  expect(compileProgram(text, {}).warnings[0]).toMatchObject({ line: 3, values: { found: 'mode', name: 'role' } });
});

it.each([
  ['Rename “state” to “role”', RAFT_CODE.replace(/\brole\b/g, 'state')],
  ['Rename “voted_for” to “votedFor”', RAFT_CODE.replaceAll('votedFor', 'voted_for')],
  ['Declare “lastApplied”', RAFT_CODE.replaceAll('lastApplied', 'done')],
  ['write “on written”', RAFT_CODE.replace('on written', 'def written')],
  ['write “on ClientRequest”', RAFT_CODE.replace('on ClientRequest', 'def handle_client_request')],
  ['not a list', editCode({ 'append.delete': 'log += entries' })],
  ['not a list', editCode({ 'append.delete': 'for i, old in enumerate(log): pass' })],
  ['Did you mean votedFor', editCode({ 'vote.record': '_, voted_for = 1, candidateId' })],
  ['never runs', editCode({ 'vote.record': 'return' })],
  ['never runs', editCode({ 'vote.record': 'if term: return\nelse: return' })],
  ['reply(term, success, index)', RAFT_CODE.replace('false, prevLogIndex)', 'false)')],
  ['reply(term, voteGranted)', `${editCode({ 'vote.record': 'deny()' })}def deny(): reply(0, false, 0)`],
  ['the provided ok', editCode({ 'vote.record': 'if term > 1: ok = true\nif not ok: return' })],
])('warns: %s', (advice, text) => {
  expect(compileOrThrow(text).warnings.map(({ message }) => message)).toEqual([expect.stringContaining(advice)]);
});

it.each([
  'peers = peers - answered\nvotes = peers',
  'if term > 1: ok = true\nelse: ok = false\nif not ok: return',
  'if term > 1: ok = true\nelse: return\nif not ok: return',
  'for peer in peers: break',
  '_, votedFor = 1, candidateId',
])('does not warn of %s', (code) => {
  expect(compileOrThrow(editCode({ 'vote.record': code })).warnings).toEqual([]);
});

const listWarnings = (text: string) => compileOrThrow(text).warnings.map(({ kind }) => kind);

const HELPERS = `
def box(key):
  return acks[key]
def open(key):
  fresh = set()
  acks[key] = fresh
  return fresh
def snapshotOf(key):
  return set(acks[key])
def keep(servers):
  acks[1] = servers
`;

/** Returns Raft's code with these lines in a handler, a table `acks`, a list `queue`, and more functions. */
const withCopies = (code: string, functions = '') =>
  `acks = {}\nqueue = []\n${editCode({ 'vote.record': code })}${HELPERS}${functions}`;

it.each([
  's = box(1)\ns.add(me)',
  's = open(1)\ns.add(me)',
  's = acks.get(1) or set()\ns.add(me)',
  's = set()\nacks[1] = s\ns.add(5)',
  's = []\nqueue.append(s)\ns += [5]',
  's = set()\nacks = {1: s}\ns.add(5)',
  's = acks[1]\nacks[1].add(5)\ncommitIndex = len(s)',
  'old = queue\nqueue.clear()\nfor item in old: pass',
  'queue = votes\nqueue.append(me)',
  's = acks[1]\ns += peers',
  's = box(1)\ns.add(me)\nif term > 1: acks[1] = s',
])('warns that Python would share the value in %s', (code) => {
  expect(listWarnings(withCopies(code))).toEqual(['copiedValue']);
});

it.each([
  's = box(1)\ns.add(me)\nacks[1] = s',
  's = box(1)\ns.add(me)\nkeep(s)',
  's = snapshotOf(1)\ns.add(me)',
  's = set()\nacks[1] = s\ns = set()\ns.add(5)',
  's = acks[1]\nacks[2].add(5)\ncommitIndex = len(s)',
  's = acks[1]\ncommitIndex = len(s)\nacks[1].add(5)',
  's = acks[1]\nif term > 1:\n  acks[1].add(5)\n  return\ncommitIndex = len(s)',
  'old = queue\nqueue = []\nqueue.append(1)\nfor item in old: pass',
  'n = matchIndex[sender]\nmatchIndex[sender] += 1\ncommitIndex = n',
])('does not warn of a copy in %s', (code) => {
  expect(listWarnings(withCopies(code))).toEqual([]);
});

it.each([
  ['grow(queue, acks[1])', '', ['copiedArgument']],
  ['grow(acks[1], ys=peers)', '', ['copiedArgument']],
  ['queue = grow(queue, peers)', '  return xs', []],
  ['grow(commitIndex, 1)', '', []],
])('knows whether += changes the argument of %s', (code, end, expected) => {
  expect(listWarnings(withCopies(code, `def grow(xs, ys):\n  xs += ys\n${end}`))).toEqual(expected);
});

it.each([
  ['repeatedList', editCode({ 'vote.record': 'matchIndex = [0] * len(peers)' })],
  ['repeatedList', `seen = 5 * [false]\n${RAFT_CODE}`],
  ['numericVote', editCode({ 'vote.record': 'currentTerm, votedFor = term, -1' })],
  ['numericVote', `NOBODY = -1\n${editCode({ 'vote.record': 'votedFor = NOBODY' })}`],
  ['negativeCounter', editCode({ 'volatile.commit': 'commitIndex = -1' })],
  ['numericRole', `LEADER = 2\n${editCode({ 'lead.role': 'role = LEADER' })}`],
  ['hidesRole', `leader = none\n${RAFT_CODE}`],
  ['hidesRole', `${RAFT_CODE}\ndef isRival(candidate):\n  return role in (candidate, leader)`],
])('warns of a value from another implementation: %s', (kind, text) => {
  expect(listWarnings(text)).toEqual([kind]);
});

it.each([
  ...DESIGNS,
  ...Object.entries(CORRECT_VARIATIONS),
  ['idiomatic code', IDIOMATIC_CODE],
  ...EDITABLE_SWITCHES.map((name) => [name, formatLines(getListing({ [name]: true }).lines)]),
])('has no warning for a correct program: %s', (_, text) => {
  expect(listWarnings(text)).toEqual([]);
});

it.each(Object.keys(BUG_PATCHES) as (keyof typeof BUG_PATCHES)[])('has no note for the patch of %s', (rule) => {
  const { warnings } = compileProgram(formatLines(getListing({}, { broken: [rule] }).lines), {});
  expect(splitWarnings(warnings).notes).toEqual([]);
});

it('reads full-width signs like their ASCII forms, and leaves comments alone', () => {
  const typed = RAFT_CODE.replace(/[():,=<>+1[\]]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) + 0xfee0));
  const listCode = (text: string) => compileOrThrow(text).listing.lines.map(({ code }) => code);
  expect(listCode(typed)).toEqual(listCode(RAFT_CODE));

  const [, line] = compileOrThrow('on start（）：\n  assert true，"好：＂" ＃ 一，二').listing.lines;
  expect(line).toMatchObject({ code: 'assert true,"好：＂"', origin: { comment: '一，二' } });
});

it.each(['pass # \u001b[0m', 'assert \u0007', '"abcdef\u0000"'])('locates the control character in %j', (code) => {
  expect(listErrors(`on start():\n  ${code}`)).toMatchObject([{ kind: 'controlCharacter', line: 2, column: 10 }]);
});

it('has a Chinese message for each kind of problem', () => {
  expect(Object.keys(codeProblems).sort()).toEqual(Object.keys(MESSAGES).sort());
});
