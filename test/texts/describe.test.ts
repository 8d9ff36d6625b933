import { describe, expect, it } from 'vitest';
import { formatAddress } from '../../src/engine/cluster/names.ts';
import type { Fact, FactType, TraceEvent } from '../../src/engine/cluster/types.ts';
import { evaluate, type RuleId, rules } from '../../src/raft/rules.ts';
import { FACT_FIELDS } from '../../src/run/scenario/facts.ts';
import { HOST_FIELD_NAMES } from '../../src/texts/describe/template-values.ts';
import { en } from '../../src/texts/en/index.ts';
import { loadLessonTexts } from '../../src/texts/lessons.ts';
import type { EventText } from '../../src/texts/types.ts';
import { COVERAGE_STEP_EVENTS } from '../every-step.ts';
import { ALL_SCENES } from '../scenes/answer-keys.ts';
import { loadScene, SimulatedScene } from '../scenes/support.ts';

await loadLessonTexts('en');

const text = (event: TraceEvent): EventText => en.describe(event, formatAddress);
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
const lessons = scenes.filter(({ lesson }) => lesson !== undefined);
const events = [...COVERAGE_STEP_EVENTS.flat(), ...lessons.flatMap((scene) => new SimulatedScene(scene, 2500).all())];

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

  it('has a table whose deciding row is named, for every decision', () => {
    const ruled = new Set<RuleId>();
    const undecided: RuleId[] = [];
    for (const { ruling } of texts) {
      if (ruling === null) continue;
      ruled.add(ruling.rule);
      if (ruling.rows.filter((row) => row.weight === 'decides').length !== 1) undecided.push(ruling.rule);
    }
    expect(undecided).toEqual([]);
    expect(Object.keys(rules).filter((rule) => !ruled.has(rule as RuleId))).toEqual([]);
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
    expect(title).toBe('S5 votes for S3');
    expect(ruling?.why).toBe(
      'S3’s last entry is from term 5, and S5’s is from term 4. The log with the newer last term is more up to date, even if it is shorter.',
    );
    expect(ruling?.rows.map((row) => row.weight)).toEqual(['passed', 'passed', 'decides', 'notCompared']);
    expect(ruling?.rows[3]?.verdict).toBe('not compared');
  });

  it('names who got the vote if it is already cast', () => {
    const { ruling } = text(vote({ votedFor: 1 }, false));
    expect(ruling?.why).toBe('S5 already voted for S1 in term 6. A server votes only once in a term.');
    expect(ruling?.rows.map((row) => row.weight)).toEqual(['passed', 'decides', 'notCompared', 'notCompared']);
  });

  it('compares lengths when the terms are equal', () => {
    const { ruling } = text(vote({ candidateLastLogIndex: 6 }, false));
    expect(ruling?.why).toContain('S3’s log ends at index 6, and S5’s ends at index 7.');
  });

  it('does not promise the same answer to a candidate whose log has fallen behind since', () => {
    const { ruling } = text(vote({ votedFor: 3, candidateLastLogIndex: 6 }, false));
    expect(ruling?.why).toContain('S3’s log ends at index 6, and S5’s ends at index 7.');
  });

  it('finds the same turning point as the rule does', () => {
    for (const votedFor of [null, 1, 3]) {
      for (const lastLogTerm of [4, 5, 6]) {
        for (const lastLogIndex of [6, 7, 8]) {
          const decided = vote({ votedFor, lastLogTerm, lastLogIndex }, false);
          const { decision } = decided.fact as Extract<Fact, { type: 'VoteDecided' }>;
          const deciding = text(decided).ruling?.rows.find((row) => row.weight === 'decides')?.name ?? '';
          // Rows after the deciding one cannot change the decision.
          const behind: Record<string, object> = {
            votedFor: { lastLogTerm: 0, lastLogIndex: 0 },
            lastLogTerm: { lastLogIndex: 0 },
          };
          const altered = { ...decision.values, ...behind[deciding] };
          expect(evaluate('voteRule', altered)).toBe(evaluate('voteRule', decision.values));
        }
      }
    }
  });
});

describe('other decisions', () => {
  it('explains why an old entry is not committed', () => {
    const values = { index: 2, commitIndex: 1, entryTerm: 2, currentTerm: 4, stored: 3, voters: 5 };
    const { title, ruling } = text(
      event(1, { type: 'CommitDecided', from: 1, to: 1, decision: { rule: 'commitRule', values, outcome: false } }),
    );
    expect(title).toBe('S1 does not commit index 2');
    expect(ruling?.why).toContain('the entry is from term 2 and S1 leads term 4');
  });

  it('names a rule that was broken on purpose', () => {
    const values = { index: 2, commitIndex: 1, entryTerm: 2, currentTerm: 4, stored: 3, voters: 5 };
    const decision = { rule: 'commitRule', values, outcome: true, brokenBy: 'commitOldTerm' } as const;
    const { ruling } = text(event(1, { type: 'CommitDecided', from: 1, to: 2, decision }));
    expect(ruling?.broken).toBe(
      'Not Raft: this rule is broken on purpose. A leader commits an entry of an older term by counting its copies.',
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
    expect(stale.ruling?.why).toContain('term 3, but S1 is in term 5');
    const rejection = text(
      event(1, {
        type: 'StaleRejectionIgnored',
        from: 2,
        decision: { rule: 'rejectionRule', values: { prevLogIndex: 4, nextIndex: 3, matchIndex: 0 }, outcome: false },
      }),
    );
    expect(rejection.ruling?.rows[0]?.weight).toBe('decides');
  });

  it('reports that an action had no effect, and why', () => {
    const ignored = text(event(2, { type: 'ActionIgnored', action: 'crash', reason: 'it is down already' }));
    expect(ignored.sentence).toBe('“crash” on S2 does nothing: it has crashed already.');
  });
});
