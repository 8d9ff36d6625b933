import { expect, test } from 'vitest';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { sampleSize } from '../../../test/level.ts';
import { checkLogsForViolations } from '../src/model/safety/check-safety.ts';
import { loadEtcdRaftTrace, parseSampleLogs } from './samples.ts';

const { name, lines } = loadEtcdRaftTrace('trace.ndjson');

interface TracedEvent {
  name: string;
  nid: string;
  state: { term: number; vote: string; commit: number };
  role: string;
  log: number;
  msg?: Record<string, string | number | boolean>;
}

type RandomInt = (count: number) => number;
type Edit = (event: TracedEvent, draw: RandomInt) => void;

const plusOrMinusOne = (draw: RandomInt): number => (draw(2) === 0 ? 1 : -1);
const pickOtherServer = (id: string, draw: RandomInt): string => String(((Number(id) + draw(4)) % 5) + 1);

const STATE_EDITS: Readonly<Record<string, Edit>> = {
  term: ({ state }, draw) => (state.term += plusOrMinusOne(draw)),
  vote: ({ state }, draw) => (state.vote = pickOtherServer(state.vote, draw)),
  commit: ({ state }, draw) => (state.commit += plusOrMinusOne(draw)),
  log: (event, draw) => (event.log += plusOrMinusOne(draw)),
  role: (event) => (event.role = event.role === 'StateLeader' ? 'StateFollower' : 'StateLeader'),
};

/** The fields that are meaningful for each message type. */
const MESSAGE_FIELDS: Readonly<Record<string, readonly string[]>> = {
  MsgApp: ['term', 'from', 'to', 'index', 'logTerm', 'entries', 'commit'],
  MsgAppResp: ['term', 'from', 'to', 'index', 'reject'],
  MsgHeartbeat: ['term', 'from', 'to', 'commit'],
  MsgHeartbeatResp: ['term', 'from', 'to'],
  MsgVote: ['term', 'from', 'to', 'index', 'logTerm'],
  MsgVoteResp: ['term', 'from', 'to', 'reject'],
};

function editMessage(message: Record<string, string | number | boolean>, member: string, draw: RandomInt): void {
  const value = message[member];
  if (typeof value === 'boolean') message[member] = !value;
  else message[member] = typeof value === 'number' ? value + 1 : pickOtherServer(String(value), draw);
}

function eventOf(line: string): TracedEvent {
  return (JSON.parse(line) as { event: TracedEvent }).event;
}

/** Changes one value of one line. */
function editRandomLine(seed: number) {
  let nth = 0;
  const draw: RandomInt = (count) => bitsToRange(randomBits(seed, RandomPurpose.swarm, 0, 0, nth++), 0, count - 1);
  const at = draw(lines.length);
  const line = JSON.parse(lines[at] ?? '') as { event: TracedEvent };
  const { event } = line;
  const members = event.msg === undefined ? [] : (MESSAGE_FIELDS[String(event.msg['type'])] ?? []);
  const names = [...Object.keys(STATE_EDITS), ...members.map((member) => `msg.${member}`)];
  // Only these lines reveal a wrong server id.
  if (event.msg !== undefined || event.name === 'BecomeLeader') names.push('nid');
  const what = names[draw(names.length)] ?? '';
  if (what === 'nid') event.nid = pickOtherServer(event.nid, draw);
  else if (what.startsWith('msg.') && event.msg !== undefined) editMessage(event.msg, what.slice(4), draw);
  else STATE_EDITS[what]?.(event, draw);
  const recording = parseSampleLogs([{ name, lines: lines.with(at, JSON.stringify(line)) }]);
  return { recording, line: at + 1, what, event };
}

/**
 * Whether the edited line still describes a valid execution. If every received message was sent, the edit only produced
 * a lost or duplicated message. A state change may also move one line earlier, or past the last line.
 */
function isPossible(what: string, line: number, event: TracedEvent): boolean {
  if (what.startsWith('msg.')) return true;
  const next = lines
    .slice(line)
    .map(eventOf)
    .find(({ nid }) => nid === event.nid);
  return next === undefined || JSON.stringify(next.state) === JSON.stringify(event.state);
}

test('detects a single changed value in a legal trace, unless the change is undetectable', () => {
  const seeds = Array.from({ length: sampleSize(300, 2000) }, (_, seed) => seed);
  const found = { asViolation: 0, asGap: 0, possible: 0 };
  const missed: string[] = [];
  for (const seed of seeds) {
    const { recording, line, what, event } = editRandomLine(seed);
    const { violations, mismatches: gaps } = checkLogsForViolations(recording);
    // An edited message is detected where it is received, or in the server's next line.
    const isHere = ({ evidence }: { readonly evidence: readonly { readonly line: number }[] }): boolean =>
      evidence.some((place) => place.line >= line);
    if (violations.some(isHere)) found.asViolation++;
    else if (gaps.some(isHere)) found.asGap++;
    else if (isPossible(what, line, event)) found.possible++;
    else missed.push(`seed ${seed}: ${what} in line ${line}`);
  }
  expect(missed).toEqual([]);
  expect(found.asViolation).toBeGreaterThan(seeds.length / 2);
  expect(found.possible).toBeLessThan(seeds.length / 20);
});
