import { assert, expect, it } from 'vitest';
import { listOpenElections, toEndedElection } from '#analysis/majorities/elections.ts';
import { findMajorities } from '#analysis/majorities/majorities.ts';
import type { TallyMoment } from '#analysis/majorities/types.ts';
import { tallyCommit } from '#analysis/tallies/commit-tally.ts';
import { listRoundResponders, meetsThreshold, type Tally, tallyConfirmations } from '#analysis/tallies/tally.ts';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { SWITCH_NAMES } from '#raft/switches.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { ClusterView, isLeader } from '#timeline/cluster-view.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleScenario } from '../../../scripts/compare/draw.ts';
import { firstSeed, sampleSize } from '../../level.ts';

const STEPS = 1000;
/** Under these, the trace has Raft's numbers with the broken rule's outcome. */
const RECOUNTING = ['jointDecidesAlone', 'forgetOwnOldVote', 'countLearners', 'leaderCountsItself'] as const;
const CUSTOM_RULES = [{ win: 'votes >= servers / 2' }, { commit: 'copies >= 2' }, { win: 'votes == servers' }];

/** A quarter of the runs draw from the rules that change a count, and a tenth have a custom rule. */
function createRun(seed: number): Timeline {
  const rule = RECOUNTING[seed % 16];
  const broken = rule === undefined ? [...BROKEN_RULE_NAMES] : [rule, 'countRepeatedVotes' as const];
  const json = sampleScenario(seed, { switches: [...SWITCH_NAMES], broken }) as object;
  const rules = CUSTOM_RULES[seed % 30];
  const scenario = parseScenario({ ...json, ...(rules && { rules }) });
  assert(scenario.ok);

  const timeline = Timeline.of(scenarioToSpec(scenario.value));
  timeline.extendTo({ steps: STEPS });
  return timeline;
}

/** A decision as the trace has it, and the tally of the same moment. `numbers` has counted and voters, the old half first. */
interface Decided {
  readonly tally: Tally | undefined;
  readonly outcome: boolean;
  readonly numbers: readonly (number | undefined)[] | null;
}

function readDecision(moment: TallyMoment, { server, fact }: TraceEvent): Decided | null {
  const { timeline, view, step } = moment;
  const open = () => listOpenElections(moment).find((election) => election.server === server);

  if (fact.type === 'VoteCounted') {
    const { outcome, values: v } = fact.decision;
    const win = timeline.elections.listResultsBetween(step - 1, step).find(({ isWon }) => isWon);
    const tally = win === undefined ? open() : toEndedElection(moment, win);
    return { tally, outcome, numbers: [v.oldVotes, v.oldVoters, v.votes, v.voters] };
  }
  if (fact.type === 'PreVoteCounted' && !fact.decision.outcome) {
    const { values: v } = fact.decision;
    return { tally: open(), outcome: false, numbers: [v.oldPreVotes, v.oldVoters, v.preVotes, v.voters] };
  }

  const point = timeline.commitments.at(step);
  if (fact.type === 'CommitDecided' && fact.decision.rule === 'commitRule' && point?.step === step) {
    const { outcome, values: v } = fact.decision;
    const numbers = [v.oldStored, v.oldVoters, v.stored, v.voters];
    return { tally: tallyCommit(timeline, point)?.tally, outcome, numbers };
  }

  const leader = view.server(server ?? 0);
  if (fact.type !== 'RoundAnswered' || !isLeader(leader)) return null;
  const tally = tallyConfirmations(view, leader, listRoundResponders(view, leader, fact.round));
  return { tally, outcome: fact.confirmed, numbers: null };
}

function agrees({ timeline }: TallyMoment, { tally, outcome, numbers }: Decided): boolean {
  if (tally?.isEnough !== outcome || tally.halves.every(meetsThreshold) !== outcome) return false;
  if (numbers === null || RECOUNTING.some((rule) => timeline.spec.broken.includes(rule))) return true;

  const counts = tally.halves.flatMap(({ counted, voters }) => [counted.length, voters.length]);
  return counts.join() === numbers.filter((number) => number !== undefined).join();
}

/** Returns "voter candidate term granted" if the step answers a vote request. */
function readBallot(events: readonly TraceEvent[]): string | undefined {
  const facts = events.map(({ fact }) => fact);
  const { from, to, message } = facts.find((fact) => fact.type === 'MessageReceived')?.envelope ?? {};
  if (message?.type !== 'RequestVoteRequest' || facts.some(({ type }) => type === 'CandidateIgnored')) return undefined;
  return `${to} ${from} ${message.term} ${facts.some((fact) => fact.type === 'VoteDecided' && fact.granted)}`;
}

function listPictureFaults({ timeline, view, step, sinceStep }: TallyMoment, ballots: ReadonlySet<string>): string[] {
  const { tallies, pair } = findMajorities(timeline, step, { sinceStep });
  const faults: string[] = [];
  if (pair?.isBroken && !timeline.violations.some((violation) => violation.step <= step)) faults.push('red');

  for (const { of, status, server, term, refused, uncounted, halves, isEnough } of tallies) {
    if (of !== 'votes' || status === 'possible') continue;
    if (status === 'succeeded' && !isEnough) faults.push('elected with too few');
    if (status === 'open' && view.server(server)?.role !== 'candidate') faults.push('no candidate');

    for (const voter of halves.flatMap(({ voters }) => voters).filter((id) => id !== server)) {
      const hasGranted = ballots.has(`${voter} ${server} ${term} true`);
      const hasAnswered = hasGranted || ballots.has(`${voter} ${server} ${term} false`);
      const isMarked = [refused, uncounted, ...halves.map(({ counted }) => counted)].flat().includes(voter);
      if (hasAnswered && !isMarked) faults.push(`S${voter} is hollow`);
      if (uncounted.includes(voter) && !hasGranted) faults.push(`S${voter} has not voted`);
    }
  }
  return faults;
}

it('agrees with the decisions in the trace at every event, and has no red without a violation', () => {
  const faults: string[] = [];
  const checked = new Set<string>();

  for (let seed = firstSeed(); seed < firstSeed() + sampleSize(12, 500, 12); seed++) {
    const timeline = createRun(seed);
    const ballots = new Set<string>();

    timeline.visitEvents(1, timeline.steps, (step, events) => {
      const view = new ClusterView(timeline.spec, timeline.worldAt(step));
      const moment = { timeline, view, step, sinceStep: step - 1 };
      ballots.add(readBallot(events) ?? '');
      faults.push(...listPictureFaults(moment, ballots).map((fault) => `seed ${seed}, step ${step}: ${fault}`));

      // The state after a step shows only its last decision of each kind, and only its last configuration.
      const lastOfKind = new Map(events.map((event) => [event.fact.type, event]));
      if (lastOfKind.has('ConfigurationAdopted') || lastOfKind.has('CommitDecided')) lastOfKind.delete('RoundAnswered');
      for (const [type, event] of lastOfKind) {
        const decided = readDecision(moment, event);
        if (decided === null) continue;
        checked.add(type);
        if (!agrees(moment, decided)) faults.push(`seed ${seed}, step ${step}: ${type}`);
      }
    });
  }

  expect(faults.slice(0, 20)).toEqual([]);
  expect([...checked].sort()).toEqual(['CommitDecided', 'PreVoteCounted', 'RoundAnswered', 'VoteCounted']);
});
