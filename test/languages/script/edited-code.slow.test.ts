import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { getProgramText } from '#features/debugger/model/text-edits.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import { describeScript, readScript } from '#languages/script/describe/script.ts';
import { compileDraft } from '#languages/script/model/compile.ts';
import { readDraft } from '#languages/script/model/draft.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { en } from '../../english.ts';
import { simulateToStep } from '../../golden/world-at.ts';
import { sampleCases } from '../../level.ts';
import { editCode, listSmallEdits, RAFT_CODE } from '../code/programs.ts';
import { readCases, TRANSCRIPT_FILES } from './transcripts.ts';

beforeAll(interpreterPort.load);

const compile = (text: string, code?: string) => runToCompletion(compileDraft(text, code)).script;

/** Returns the verdict on the last line that is played, or the first mistake. */
function judge(changes: Parameters<typeof editCode>[0], script: string) {
  const read = readScript(`servers: A B C\n${script.replaceAll(' / ', '\n')}`, en, editCode(changes));
  if (!read.ok) return `line ${read.error[0]?.line}: ${read.error[0]?.message}`;
  const last = read.value.lines.at(-1);
  return `${last?.text}: ${last?.status}. ${last?.verdict}`;
}

it('says what the edited code did', () => {
  expect([
    judge({ 'vote.persist': null }, 'A wins with B / B restarts / C asks B for its vote'),
    judge({ 'upToDate.byIndex': 'return lastLogIndex > log.lastIndex' }, 'A wins'),
    judge({ 'mayVote.yes': 'return false' }, 'A times out / B refuses A'),
    judge({ 'commit.set': null }, 'A wins / A commits x=1'),
    judge({ 'lead.next': 'nextIndex[peer] = 0' }, 'A wins'),
    judge({ 'stepDown.timer': null }, 'A wins / B wins with C / A steps down / A times out'),
    judge({ 'lead.leader': null }, 'A times out / will A win?'),
    judge({ 'mayVote.behind': null }, 'A wins / A commits x=1 with B / A crashes / who can win?'),
    judge({}, 'A wins / A commits x=1 / A takes a snapshot'),
    judge({}, 'A wins / A adds D'),
    judge({}, 'A times out / B times out / B votes for A anyway'),
    judge({}, 'with: pipelining / A wins'),
    judge({}, 'rule win: votes > 0 / A wins'),
  ]).toMatchInlineSnapshot(`
    [
      "C asks B for its vote: done. C times out first. B votes for C.",
      "A wins: refused. B refuses. C refuses. The edited code decides this: under Raft, the step would work from here.",
      "B refuses A: done. B refuses.",
      "A commits x=1: refused. A’s commit index is 0. The edited code decides this: under Raft, the step would work from here.",
      "A wins: refused. A crashes at line 126, “entries = log.from(nextIndex[peer])”. index must be at least 1, but it is 0. The edited code decides this: under Raft, the step would work from here.",
      "A times out: refused. A’s election timer is not running. The edited code decides this: under Raft, the step would work from here.",
      "will A win?: answered. Yes. It happened in every trial run in which the cluster ran by itself.",
      "who can win?: answered. B and C can win now. With all servers back, A, B and C can win.",
      "line 4: The edited code has no lines for this. Remove this line, or go back to Raft’s code.",
      "line 3: The edited code has no lines for this. Remove this line, or go back to Raft’s code.",
      "line 4: The edited code has no lines for this. Remove this line, or go back to Raft’s code.",
      "line 2: The edited code has no lines for this. Remove this line, or go back to Raft’s code.",
      "line 2: The edited code has no lines for this. Remove this line, or go back to Raft’s code.",
    ]
  `);
});

it('keeps the code in a draft that has no valid line', () => {
  expect(runToCompletion(readDraft('nonsense', RAFT_CODE)).scenario.code).toBe(RAFT_CODE);
});

const SCRIPTS = TRANSCRIPT_FILES.flatMap(({ path }) => readCases(path)).map(({ script }) => script);

it('plays the same actions under the unchanged listing', () => {
  const sample = sampleCases(SCRIPTS, 16, 'release');
  let compared = 0;

  for (const text of sample) {
    const { scenario } = compile(text) ?? {};
    if (scenario === undefined || scenario.broken !== undefined || listGaps(scenarioToSpec(scenario)).length > 0)
      continue;
    // Only Raft's guarantees make an entry committed before a server knows it.
    if (/committed|anyway/.test(text)) continue;

    expect
      .soft(compile(text, getProgramText(scenarioToSpec(scenario)))?.scenario.actions, text)
      .toEqual(scenario.actions);
    compared++;
  }

  expect(compared).toBeGreaterThan(sample.length / 4);
});

const TOUR = `servers: A B C
A tries to win
A tries to commit x=1 with B
A tries to append y=2
who can win?
B tries to win with C
B tries to commit z=3
A restarts
can C read x?
who will win?
which entries are safe?
time passes`;

it.each(sampleCases(listSmallEdits(), 12, 'release'))(
  '$name gives a script verdicts and a run that replays',
  ({ text }) => {
    const script = compile(TOUR, text);
    if (script === null) throw new Error('no line was played');

    expect(describeScript(script, en).lines.length).toBeGreaterThan(3);
    expect(stateHash(simulateToStep(scenarioToSpec(script.scenario), script.world.step))).toBe(stateHash(script.world));
  },
);
