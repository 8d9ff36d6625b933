import { describe, expect, it } from 'vitest';
import type { Scenario } from '#scenario/types.ts';
import { listUntoldCauses } from './causes.ts';
import { listFalseClaims, listUnclaimedPassages } from './check.ts';
import { listSections } from './passages.ts';
import { SceneRun } from './scene-run.ts';
import { Annotations, formatTranscript } from './transcript.ts';

const TEXT = 'Only S1 and S2 have x=1.';

const scenario = {
  raftlight: 1,
  servers: 3,
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [20] } },
  actions: [
    { at: 45, do: 'cut', from: 'S1', to: 'S3' },
    { at: 50, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
    { at: 900, do: 'crash', server: 'S2' },
  ],
  beats: [{ at: 100, text: { en: TEXT } }],
} as const satisfies Scenario;

function transcribe(changes: Partial<Scenario> = {}) {
  const run = new SceneRun({ ...scenario, ...changes });
  return { name: 'example', run, sections: listSections(run, undefined) };
}
const scene = transcribe();

const annotate = (text: string, ...lines: string[]) =>
  new Annotations(['=== example', '--- stop 1', `text: ${text}`, ...lines.map((line) => `  ${line}`)].join('\n'));
const CLAIM = "claim who(s => s.has('x=1')) == 'S1 S2'";

it('asks for a new claim when a text is reworded', () => {
  expect(listUnclaimedPassages(scene, annotate(TEXT, CLAIM))).toEqual([]);
  expect(listUnclaimedPassages(scene, annotate('S1 and S2 have x=1.', CLAIM))).toEqual([`example, stop 1: ${TEXT}`]);
  expect(formatTranscript([scene], annotate(TEXT, CLAIM))).toContain(`${TEXT}\n  ${CLAIM}\n`);
});

it.each([
  ["S3.has('x=1')", false],
  ["earlier(() => !S1.has('x=1')) && S1.has('x=1')", true],
  ['later(() => !S2.up) && S2.up', true],
  ["happened('Crashed')", false],
  ["received(S1, S2, 'AppendEntriesRequest', {entries: 1})", true],
  ["received(S1, S3, 'AppendEntriesRequest', {entries: 1})", false],
  ['cut(S1, S3) && !cut(S3, S1) && S2.votedFor == S1', true],
  ['!S1.isLeader', false],
  ["!happened('Crash')", false],
  ["!happened('VoteDecided', {voter: S2})", false],
])('finds that %s is %s', (claim, holds) => {
  expect(listFalseClaims(scene, annotate(TEXT, `claim ${claim}`))).toHaveLength(holds ? 0 : 1);
});

it('asks for the cut that a claim depends on, but not for the crash that changes nothing', () => {
  expect(listUntoldCauses(scene, annotate(TEXT, CLAIM))).toEqual([expect.stringContaining('"do":"cut"')]);
  expect(listUntoldCauses(scene, annotate(TEXT, CLAIM, 'tells cut S2'))).toHaveLength(1);
  expect(listUntoldCauses(scene, annotate(TEXT, CLAIM, 'tells cut S3'))).toEqual([]);
});

it.each([
  ['repair', { do: 'heal', from: 'S1', to: 'S3' }, '!cut(S1, S3)'],
  ['restart', { do: 'restart', server: 'S3' }, 'S3.up'],
] as const)('asks for a %s that a claim depends on', (kind, action, claim) => {
  const actions = [...scenario.actions, { at: 90, do: 'crash', server: 'S3' }, { at: 100, ...action }] as const;
  const staged = transcribe({ actions });
  const findUntold = (...lines: string[]) =>
    listUntoldCauses(staged, annotate(TEXT, 'tells cut', 'tells crash', ...lines));

  expect(findUntold('claim S1.leads')).toEqual([]);
  expect(findUntold(`claim ${claim}`)).toEqual([expect.stringContaining(`"do":"${action.do}"`)]);
  expect(findUntold(`claim ${claim}`, `tells ${kind} S4`)).toHaveLength(1);
  expect(findUntold(`claim ${claim}`, `tells ${kind} S3`)).toEqual([]);
});

describe('an election timer that is fired by hand', () => {
  const MENTION = 'S2 starts an election.';
  const ADMISSION = 'We make S2 start an election.';

  function findUntold(cutOff: 'S2' | 'S3', text: string, telling: string): string[] {
    const actions = [
      { at: 60, do: 'cut', from: 'S1', to: cutOff },
      { at: 95, do: 'fireTimer', server: 'S2', timer: 'election' },
    ] as const;
    const staged = transcribe({ actions, beats: [{ at: 100, text: { en: text } }] });
    return listUntoldCauses(staged, annotate(text, "claim S2.role == 'candidate'", telling));
  }

  it('needs only a mention if the server is cut off from the leader', () => {
    expect(findUntold('S2', MENTION, 'tells timeout S2')).toEqual([]);
  });

  it('must be admitted in words if the server still hears from the leader', () => {
    expect(findUntold('S3', MENTION, 'tells timeout S2')).toEqual([expect.stringContaining('“forced”')]);
    expect(findUntold('S3', MENTION, 'tells forced S2')).toHaveLength(1);
    expect(findUntold('S3', ADMISSION, 'tells forced S2')).toEqual([]);
  });
});
