import { runToCompletion } from '#base/job.ts';
import { parseCommand } from '#engine/cluster/parse-command.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { readLines } from '#languages/script/model/read.ts';
import { normalizeScriptText, splitLines } from '#languages/script/model/source-lines.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { parseRule } from '#scenario/conditions/rule.ts';
import { isScript } from '#scenario/is-script.ts';
import { isPlaylistFile, parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { parseLink } from '#scenario/links/link.ts';
import { parseScenarioText } from '#scenario/parse.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { readCases, TRANSCRIPT_FILES } from '../languages/script/transcripts.ts';

/** Ordinary input with a long run of characters in it, for each reader of text. */

const RUNS = [
  ...[
    ' ',
    ' ',
    ' ',
    ' ',
    ' ',
    ' ',
    '1',
    '1',
    '1 ',
    '1,',
    ', ',
    '\t',
    '\n',
    'a',
    'a ',
    'a-',
    '中',
    '。',
    '  →',
    '%20',
    '&a=',
  ],
  ...'.,;:|&#?=-_()[]{}<>"\'`*/\\%@!'.split(''),
];

const SCRIPTS = TRANSCRIPT_FILES.flatMap(({ path }) => readCases(path)).map(({ script }) =>
  script.split('\n', 6).join('\n'),
);
const NARRATION = ['say: x', 'note: 1 1 (leader) # x', 'servers: say B\nsay: 1', 'a) S1 wins # x', 'A & 1 & 2 \\\\'];
const LINKS = [
  '#/run?servers=5&seed=3&latency=5-20ms&do=crash-S1@1s,set-x-5@2s&at=2s',
  '#/run?event=3&script=S1%20wins&mode=embed',
  '#/search?break=voteTwice&find=S1.currentTerm>2 && S2.role=="leader"',
  '#/scene/first-election?e=3&show=abc12345678',
  '#/task/two-leaders?do=crash-S1@1s',
  '#/run/v1.abcd.12345678',
  '#/list/v1.abcd.12345678',
];
const FILES = [
  '{"raftlight": 1, "title": "a", "actions": [{"at": 5, "do": "submit", "command": "set x 1"}]} // x',
  '```json\n{"raftlight": 1, "actions": [{"afterStep": 1, "do": "drop", "message": "S1>S2#1"}]}\n```',
  '{"raftlightPlaylist": 1, "scenes": ["first-election"]}',
];

function readScript(text: string): void {
  isScript(text);
  const { lines } = splitLines(normalizeScriptText(text));
  runToCompletion(readLines(lines, lines));
}

function readFile(text: string): unknown {
  return isPlaylistFile(text) ? parsePlaylistFile(text) : parseScenarioText(text);
}

const readLink = (text: string) => parseLink(text, deflateCompression);

export const LONG = 16_000;
/** Longer lines and hand-written links are rejected early, so most of their parsers see only these lengths. */
const WITHIN_LINE = LIMITS.scriptLineLength - 60;
const WITHIN_LINK = 9600;

interface Reader {
  readonly name: string;
  readonly samples: readonly string[];
  readonly length: number;
  /** Returns a promise if the reader is asynchronous. */
  readonly read: (text: string) => unknown;
}

export const READERS: readonly Reader[] = [
  { name: 'scripts', samples: SCRIPTS, length: LONG, read: readScript },
  { name: 'script lines within the limit', samples: SCRIPTS, length: WITHIN_LINE, read: readScript },
  { name: 'narration', samples: NARRATION, length: LONG, read: readScript },
  { name: 'links', samples: LINKS, length: LONG, read: readLink },
  { name: 'hand-written links', samples: LINKS, length: WITHIN_LINK, read: readLink },
  { name: 'files', samples: FILES, length: LONG, read: readFile },
  {
    name: 'rules',
    samples: ['votes * 2 >= (servers + 1)'],
    length: LONG,
    read: (text: string) => parseRule('win', text),
  },
  {
    name: 'conditions',
    samples: ['S1.log[2].term == 3 && S2.role != "leader"'],
    length: LONG,
    read: (text: string) => parseCondition(text, ['S1', 'S2']),
  },
  { name: 'commands', samples: ['set x 1', 'x = "a"', 'cas x 1 2'], length: LONG, read: parseCommand },
];

export interface LongInput {
  readonly before: string;
  readonly run: string;
  readonly after: string;
}

export function drawLongInput(samples: readonly string[], random: RandomStream): LongInput {
  const sample = random.pick(samples);
  const run = random.pick(RUNS);
  const position = random.between(0, sample.length);
  // A pattern backtracks most if it fails right after the run.
  const after = random.pick(['', 'x', '!']) + random.pick(['', sample.slice(position)]);
  return { before: sample.slice(0, position), run, after };
}

export function expandInput({ before, run, after }: LongInput, runLength: number): string {
  return before + run.repeat(runLength / run.length) + after;
}
