import { assert, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { drawThumbnail } from '#picture/cluster/thumbnail.ts';
import { COURSE_CHAPTERS } from '#scenario/library/course.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { en } from '#texts/en/index.ts';
import { findShapelessServers } from '../server-shapes.ts';

async function draw(id: string): Promise<string> {
  const scene = await loadSceneScenario(id);
  assert(scene.ok);
  const marks = runToCompletion(drawThumbnail(scene.value, en));
  expect(findShapelessServers(marks)).toEqual([]);
  return JSON.stringify(marks);
}

it.each([
  ['shared-voter', 'connector'],
  ['rival-changes', 'tally-column'],
  ['too-far-behind', 'snapshot-card'],
  ['fast-clocks', 'st-bars'],
])('shows the point of %s', async (id, className) => {
  expect(await draw(id)).toContain(`"className":"${className}"`);
});

it('gives each chapter of the course a picture of its own, without counts or locks', async () => {
  const pictures = await Promise.all(COURSE_CHAPTERS.map(({ scene }) => draw(scene)));
  expect(new Set(pictures).size).toBe(COURSE_CHAPTERS.length);
  expect(pictures.join()).not.toMatch(/"text":"\d of|"className":"lock"/);
});

it('does not hatch a snapshot, which would look like a crash', async () => {
  expect(await draw('too-far-behind')).not.toContain('hatch');
});
