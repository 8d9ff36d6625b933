import { getLeadershipStatus } from '#analysis/preconditions/stall.ts';
import { at } from '#base/assert.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { EXPORT_VIEWS, getSpanStartUs } from '#features/export/formats/picture.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { listNotes } from '#story/facts/notes.ts';
import { listHeadlines } from '#story/headlines.ts';
import { listStoryRows } from '#story/rows.ts';
import { describeLeadership } from '#texts/describe/leadership.ts';
import { describeEventInRun } from '#texts/describe/story/event-in-run.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { en } from '#texts/en/index.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getMomentAtStep } from '../../../../features/why-not/model/observed.ts';
import { History } from '../history.ts';
import { checkPresentFacts } from '../present-facts.ts';
import { checkFinding } from '../violation-facts.ts';
import { findStoryProblems } from './check-story.ts';
import { isTrueNote } from './note-checks.ts';
import { tell } from './tell.ts';

/** States that Raft never has, as changes to its lines. */
export const ODD_EDITS: Record<string, Record<string, string | null>> = {
  'leaders of term 0': { 'timeout.start': 'becomeLeader()' },
  'a commitIndex beyond the log': { 'commit.set': 'commitIndex = n + 50', 'commit.apply': null },
  'a follower’s commitIndex beyond the log': { 'append.known': 'known = lastNew + 9', 'append.apply': null },
  'a nextIndex beyond the log': { 'lead.next': 'nextIndex[peer] = log.lastIndex + 5', 'send.term': 'prevLogTerm = 0' },
  'a matchIndex beyond the log': { 'ack.match': 'matchIndex[sender] = index + 7' },
  'a crash at the start': { 'start.commit': 'commitIndex = -1' },
  'a crash at a restart': { 'start.commit': 'commitIndex = 0 - currentTerm' },
  'a leader that erases its log': { 'tick.heartbeats': 'sendHeartbeats()\nlog.deleteFrom(1)' },
  'a term that goes back': { 'append.timer': 'currentTerm = 0' },
  'heartbeats from a candidate': { 'lead.role': null },
  'a flood': { 'ack.nothingNew': 'for i in range(20):\n  sendHeartbeats()' },
};

const MAX_FINDINGS = 10;

/** Tells and draws a run under edited code, and returns what is untrue or garbled. */
export function findProblemsUnderCode(timeline: Timeline): string[] {
  const { spec, steps, endUs } = timeline;
  const context = { timeline, name: formatAddress, texts: en };
  const history = new History(spec).advanceTo(steps);
  const problems = findStoryProblems(tell(timeline), history);
  const shown: unknown[] = listHeadlines(timeline, 1, steps).map(({ fact }) => describeHeadline(fact, context));

  for (const note of listStoryRows(timeline, 1, steps).flatMap((row) => listNotes(row.steps, timeline))) {
    const { step, difference } = note.step;
    if (!isTrueNote(note, at(history.steps, step - 1), timeline, history))
      problems.push(`${note.kind} (${difference?.kind}) at ${step} is false`);

    const event = pickPrincipalEvent(timeline.eventsOf(step));
    if (event !== null) shown.push(describeEventInRun(timeline, event, formatAddress, en));
  }

  const checks = timeline.violations.slice(0, MAX_FINDINGS).map((violation) => {
    const finding = describeViolationDetails(violation, formatAddress, en);
    return checkFinding(violation.invariant, finding, history, violation.step);
  });
  const moment = getMomentAtStep(timeline);
  checks.push(checkPresentFacts(describeLeadership(getLeadershipStatus(spec, moment.world), context), moment));
  problems.push(...checks.flatMap(({ wrong, unchecked }) => [...wrong, ...unchecked]));

  const scenario = { raftlight: 1, servers: spec.servers } as const;
  const input = createFigureInput(scenario, timeline, { step: steps, atUs: endUs }, getSpanStartUs(endUs), en);
  shown.push(...Object.values(EXPORT_VIEWS).map((draw) => draw(input)), EXPORT_VIEWS.story({ ...input, fromUs: 0 }));

  const garbled = /(undefined|NaN|\{\w+\}).{0,60}/.exec(JSON.stringify(shown));
  return garbled === null ? problems : [...problems, garbled[0]];
}
