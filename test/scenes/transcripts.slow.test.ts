import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { LIBRARY } from 'virtual:library';
import { SCENES } from 'virtual:scenes';
import { beforeAll, describe, expect, it } from 'vitest';
import { ALL_SCENES } from './answer-keys.ts';
import { listUntoldCauses } from './claims/causes.ts';
import { listFalseClaims, listUnclaimedPassages } from './claims/check.ts';
import { listSections } from './claims/passages.ts';
import { SceneRun } from './claims/scene-run.ts';
import { Annotations, formatTranscript, type TranscribedRun } from './claims/transcript.ts';
import { loadScene } from './support.ts';

/** claims/README.md explains the transcripts. `npm run test:update` rewrites all but their annotations. */
const FOLDER = new URL('transcripts/', import.meta.url);

async function transcribeScene(id: string): Promise<TranscribedRun[]> {
  const goal = LIBRARY.find((scene) => scene.id === id)?.goal;
  const runs: TranscribedRun[] = [];

  for (const { name, variant } of ALL_SCENES.filter((scene) => scene.id === id)) {
    const scenario = await loadScene(id, variant);
    // A variant that changes nothing exists only for old links.
    if (runs.some(({ run }) => JSON.stringify(run.scenario) === JSON.stringify(scenario))) continue;
    const run = new SceneRun(scenario);
    runs.push({ name, run, sections: listSections(run, variant === null ? goal : undefined) });
  }
  return runs;
}

describe.each(SCENES)('$id', ({ id }) => {
  const file = new URL(`${id}.txt`, FOLDER);
  let annotations: Annotations;
  let runs: TranscribedRun[] = [];

  beforeAll(async () => {
    annotations = new Annotations(existsSync(file) ? readFileSync(file, 'utf8') : '');
    runs = await transcribeScene(id);
    return () => {
      runs = [];
    };
  });

  it('matches its transcript', async () => {
    await expect(formatTranscript(runs, annotations)).toMatchFileSnapshot(`transcripts/${id}.txt`);
  });

  it('has a claim or a mark for each text', () => {
    expect(runs.flatMap((run) => listUnclaimedPassages(run, annotations))).toEqual([]);
  });

  it('claims only what holds', () => {
    expect(runs.flatMap((run) => listFalseClaims(run, annotations))).toEqual([]);
  });

  it('tells each staged event that a claim depends on', () => {
    expect(runs.flatMap((run) => listUntoldCauses(run, annotations))).toEqual([]);
  });
});

it('has no transcript without a scene', () => {
  expect(readdirSync(FOLDER).toSorted()).toEqual(SCENES.map(({ id }) => `${id}.txt`).toSorted());
});
