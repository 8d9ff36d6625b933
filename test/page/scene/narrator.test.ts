import { expect, it } from 'vitest';
import { describeCurrentFact } from '#page/scene/narrator.ts';
import { en } from '#texts/en/index.ts';
import { app, openDefaultRun, timeline } from '../page.tsx';

it('tells the same moment anew when the servers have other names', () => {
  openDefaultRun({}, 400);
  const moment = { timeline: timeline(), step: app().cursor.step };

  for (const prefix of ['Old', 'New']) {
    const headline = describeCurrentFact(moment, en, (address) => `${prefix}${address}`, 0);
    expect(JSON.stringify(headline)).toContain(`${prefix}1`);
  }
});
