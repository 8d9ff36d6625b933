import { describe, expect, it } from 'vitest';
import { FACT_FIELDS } from '#engine/cluster/fact-fields.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Fact, FactType, TraceEvent } from '#engine/cluster/types.ts';
import { type RuleId, rules } from '#raft/rules.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { HOST_FIELD_NAMES } from '#texts/describe/template-values.ts';
import { en } from '#texts/en/index.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { fillTemplate } from '#texts/template.ts';
import type { ExplainedEvent } from '#texts/types.ts';
import { COVERAGE_STEP_EVENTS } from '../../every-step.ts';
import { runTimeline } from '../../run-timeline.ts';
import { ALL_SCENES } from '../../scenes/answer-keys.ts';
import { loadScene, SimulatedScene } from '../../scenes/support.ts';
import { patternOf } from '../../text-patterns.ts';

await loadProtocolTexts('en');

const text = (event: TraceEvent): ExplainedEvent => explainEvent(event, formatAddress, en, null);
const event = (server: number, fact: Fact): TraceEvent => ({ step: 1, i: 0, atUs: 0, server, causes: [], fact });

const vote = (values: Record<string, number | null>, granted: boolean): TraceEvent => {
  const all = {
    requestTerm: 6,
    currentTerm: 6,
    votedFor: null,
    candidateId: 3,
    candidateLastLogTerm: 5,
    lastLogTerm: 5,
    candidateLastLogIndex: 7,
    lastLogIndex: 7,
    ...values,
  };
  return event(5, {
    type: 'VoteDecided',
    candidate: 3,
    granted,
    decision: { rule: 'voteRule', values: all, outcome: granted },
  });
};

const scenes = await Promise.all(ALL_SCENES.map(({ id, variant }) => loadScene(id, variant)));
const protocols = scenes.filter(({ lesson }) => lesson !== undefined);
const events = [...COVERAGE_STEP_EVENTS.flat(), ...protocols.flatMap((scene) => new SimulatedScene(scene, 2500).all())];

describe('every event of a run', () => {
  const texts = events.map(text);

  it('is described in complete sentences without missing values', () => {
    const all = [...new Set(texts.flatMap(({ title, sentence, ruling }) => [title, sentence, ruling?.why ?? 'x']))];
    expect(all.filter((said) => /undefined|null|NaN|\[object|S0\b| {2}/.test(said) || said.trim() === '')).toEqual([]);
    expect(texts.filter(({ title }) => title.endsWith('.'))).toEqual([]);
    expect(texts.filter(({ sentence }) => !/[.”]$/.test(sentence))).toEqual([]);
  });

  it('together cover every event type', () => {
    const seen = new Set<FactType>(events.map(({ fact }) => fact.type));
    expect(Object.keys(FACT_FIELDS).filter((type) => !seen.has(type as FactType))).toEqual([]);
  });

  it('has an explanation for every rule but the timeout’s, whose event says why itself', () => {
    const ruled = new Set(texts.map(({ ruling }) => ruling?.rule));
    expect(Object.keys(rules).filter((rule) => !ruled.has(rule as RuleId))).toEqual(['electionTimeoutRule']);
  });
});

it('identifies by name the event fields that hold a server or client', () => {
  const hosts = Object.values(FACT_FIELDS).flatMap((fields) =>
    Object.entries(fields).flatMap(([field, kind]) => (kind === 'address' ? [field] : [])),
  );
  expect(hosts.filter((field) => !HOST_FIELD_NAMES.has(field))).toEqual([]);
});

describe('the vote rule', () => {
  it('lets the newer term win over the longer log, and does not compare the lengths', () => {
    const { title, ruling } = text(vote({ lastLogTerm: 4, lastLogIndex: 8 }, true));
    expect(title).toBe(fillTemplate(en.eventTitles.voteGranted, { who: 'S5', candidate: 'S3' }));
    expect(ruling?.why).toBe(
      fillTemplate(en.decisions.whys.lastTermDecides, {
        candidateId: 'S3',
        candidateLastLogTerm: 5,
        who: 'S5',
        lastLogTerm: 4,
      }),
    );
  });

  it('names who got the vote if it is already cast', () => {
    const { ruling } = text(vote({ votedFor: 1 }, false));
    expect(ruling?.why).toBe(
      fillTemplate(en.decisions.whys.votedForOther, { who: 'S5', votedFor: 'S1', currentTerm: 6 }),
    );
  });

  it('compares lengths when the terms are equal', () => {
    const { ruling } = text(vote({ candidateLastLogIndex: 6 }, false));
    expect(ruling?.why).toMatch(
      patternOf(en.decisions.whys.lengthDecides, {
        candidateId: 'S3',
        candidateLastLogIndex: 6,
        who: 'S5',
        lastLogIndex: 7,
      }),
    );
  });

  it('does not promise the same answer to a candidate whose log has fallen behind since', () => {
    const { ruling } = text(vote({ votedFor: 3, candidateLastLogIndex: 6 }, false));
    expect(ruling?.why).toMatch(
      patternOf(en.decisions.whys.lengthDecides, {
        candidateId: 'S3',
        candidateLastLogIndex: 6,
        who: 'S5',
        lastLogIndex: 7,
      }),
    );
  });
});

describe('other decisions', () => {
  it('explains why an old entry is not committed', () => {
    const values = { index: 2, commitIndex: 1, entryTerm: 2, currentTerm: 4, stored: 3, voters: 5 };
    const { title, ruling } = text(
      event(1, { type: 'CommitDecided', from: 1, to: 1, decision: { rule: 'commitRule', values, outcome: false } }),
    );
    expect(title).toBe(fillTemplate(en.eventTitles.notCommitted, { who: 'S1', index: 2 }));
    expect(ruling?.why).toMatch(
      patternOf(en.decisions.whys.entryOfOldTerm, { entryTerm: 2, who: 'S1', currentTerm: 4 }),
    );
  });

  it('distinguishes stale requests from stale responses', () => {
    const stale = text(
      event(1, {
        type: 'StaleRequestRefused',
        from: 2,
        decision: { rule: 'staleRequestRule', values: { requestTerm: 3, currentTerm: 5 }, outcome: true },
      }),
    );
    expect(stale.ruling?.why).toContain(
      fillTemplate(en.decisions.whys.oldRequest, { requestTerm: 3, who: 'S1', currentTerm: 5 }),
    );
    const rejection = text(
      event(1, {
        type: 'StaleRejectionIgnored',
        from: 2,
        decision: { rule: 'rejectionRule', values: { prevLogIndex: 4, nextIndex: 3, matchIndex: 0 }, outcome: false },
      }),
    );
    expect(rejection.ruling?.why).toMatch(patternOf(en.decisions.whys.olderRequestRejected));
  });

  it('reports that an action had no effect, and why', () => {
    const ignored = text(
      event(2, { type: 'ActionIgnored', action: en.actions.crash.name, reason: 'it is down already' }),
    );
    expect(ignored.sentence).toBe(
      fillTemplate(en.eventSentences.ignoredOnServer, {
        action: en.actions.crash.name,
        who: 'S2',
        reason: en.ignoredReasons.alreadyCrashed,
      }),
    );
  });
});

it.each([
  [false, en.eventSentences.timesOutByHand],
  [true, en.eventSentences.asksForPreVotesByHand],
])('does not blame a silent leader for a timer that is fired by hand (preVote: %s)', (preVote, expected) => {
  const actions = [{ at: 1, do: 'fireTimer', server: 'S2', timer: 'election' }];
  const fired = runTimeline({ raftlight: 1, servers: 3, raft: { preVote }, actions }, { steps: 1 }).eventsOf(1);
  const sentences = fired.map((each) => explainEvent(each, formatAddress, en, null, fired).sentence);
  expect(sentences).toContain(fillTemplate(expected, { who: 'S2', term: 1, nextTerm: 1 }));
});

it('explains the consistency check without new entries, which a heartbeat lacks', () => {
  const checks = events.filter(({ fact }) => fact.type === 'ConsistencyChecked');
  expect(checks).not.toEqual([]);
  expect(checks.filter((check) => text(check).ruling?.why.includes('new entries'))).toEqual([]);
});
