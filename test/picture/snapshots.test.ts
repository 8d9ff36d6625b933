import { expect, it } from 'vitest';
import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { splitSvgIntoLines } from '../svg-snapshot.ts';
import { createFigureInputAt, loadTestScene } from './moments.ts';

/** After a deliberate change to a drawing, update the files with `npx vitest run snapshots -u` and look at them. */
const KEY_MOMENTS = [
  ['two-leaders', 'cluster', 'two-leaders', 520],
  ['paxos', 'cluster', 'two-proposers', 150],
  ['joint-consensus', 'logs', 'joint-consensus', 800],
] as const;

it.each(KEY_MOMENTS)('draws %s as in its snapshot', async (name, view, scene, atMs) => {
  const subject = createFigureInputAt(await loadTestScene(scene), atMs);
  await expect(splitSvgIntoLines(FIGURE_EXPORTERS.svg(subject, { view, theme: 'light' }))).toMatchFileSnapshot(
    `snapshots/${name}.svg`,
  );
});
