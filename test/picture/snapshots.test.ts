import { expect, it } from 'vitest';
import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { splitSvgIntoLines } from '../svg-snapshot.ts';
import { createFigureInputAt, loadTestScene } from './moments.ts';

/** After a deliberate change to a drawing, update the files with `npx vitest run snapshots -u` and look at them. */
const KEY_MOMENTS = [
  ['election-timeout', 'cluster', 'first-election', 100],
  ['request-vote', 'cluster', 'first-election', 160],
  ['votes-granted', 'cluster', 'first-election', 172],
  ['split-vote', 'cluster', 'split-vote', 200],
  ['two-leaders', 'cluster', 'two-leaders', 520],
  ['pre-vote', 'cluster', 'frozen-leader', 900],
  ['pipelining', 'cluster', 'pipelining', 228],
  ['paxos', 'cluster', 'two-proposers', 150],
  ['two-leaders-table', 'logs', 'two-leaders', 600],
  ['repairing-logs', 'logs', 'repairing-logs', 300],
  ['joint-consensus', 'logs', 'joint-consensus', 800],
  ['snapshot', 'logs', 'snapshot', 2500],
] as const;

it.each(KEY_MOMENTS)('draws %s as in its snapshot', async (name, view, scene, atMs) => {
  const subject = createFigureInputAt(await loadTestScene(scene), atMs);
  await expect(splitSvgIntoLines(FIGURE_EXPORTERS.svg(subject, { view, theme: 'light' }))).toMatchFileSnapshot(
    `snapshots/${name}.svg`,
  );
});
