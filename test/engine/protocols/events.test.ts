import { describe, expect, it } from 'vitest';
import { evaluateProtocolQuery } from '#analysis/questions/answer.ts';
import { getLogicalClocks } from '#timeline/causality/causality.ts';
import { simulateProtocol } from './support.ts';

const EVENTS = ['a', 'b', 'c', 'd', 'e', 'f'];

describe('six events on three processes', () => {
  it('have the timestamps from the lecture', async () => {
    const run = await simulateProtocol('happens-before', null, 200);
    expect(EVENTS.map((event) => `${event}${run.lamport(event)}`)).toEqual(['a1', 'b2', 'c3', 'd4', 'e1', 'f5']);
    expect(EVENTS.map((event) => event + run.vector(event))).toEqual([
      'a(1,0,0)',
      'b(2,0,0)',
      'c(2,1,0)',
      'd(2,2,0)',
      'e(0,0,1)',
      'f(2,2,2)',
    ]);
  });

  it('are ordered by messages and process order', async () => {
    const run = await simulateProtocol('happens-before', null, 200);
    const clocks = getLogicalClocks(run.timeline);
    const before = EVENTS.map((event) =>
      EVENTS.filter((other) => clocks.compare(run.stepOf(event), run.stepOf(other)) === 'before').join(''),
    );
    expect(before).toEqual(['bcdf', 'cdf', 'df', 'f', 'f', '']);
    expect(clocks.compare(run.stepOf('c'), run.stepOf('e'))).toBe('concurrent');
  });

  it('are compared as a question requests', async () => {
    const { timeline } = await simulateProtocol('happens-before', null, 200);
    const asked = (what: 'order' | 'lamport' | 'vector', about: string) =>
      evaluateProtocolQuery(timeline, timeline.steps, what, about);
    expect([asked('order', 'e c'), asked('order', 'a f'), asked('order', 'f a')]).toEqual([
      'concurrent',
      'before',
      'after',
    ]);
    expect([asked('lamport', 'f'), asked('vector', 'c'), asked('vector', 'z')]).toEqual([5, '(2,1,0)', null]);
    expect(evaluateProtocolQuery(timeline, 2, 'lamport', 'f')).toBeNull();
  });
});
