import { readFileSync, writeFileSync } from 'node:fs';
import { SCENES } from 'virtual:scenes';
import { assert, describe, expect, it } from 'vitest';
import { readScript, VERDICT_MARKS } from '#languages/script/describe/script.ts';
import { en } from '#languages/script/texts/english.ts';
import { isUpdatingSnapshots } from '../snapshot-mode.ts';

interface SceneFile {
  readonly about: string;
  readonly library: unknown;
  readonly script?: { readonly text: string };
}

const SCRIPTED = SCENES.flatMap(({ id }) => {
  const path = `src/scenes/${id}.json`;
  const file = JSON.parse(readFileSync(path, 'utf8')) as SceneFile;
  return file.script === undefined ? [] : { id, path, file, text: file.script.text };
});

describe.each(SCRIPTED)('the scripted scene $id', ({ path, file, text }) => {
  const script = readScript(text, en);
  assert(script.ok);

  // The stops come from the text and the run from the file, so the two must number their events alike.
  it('stores what its text compiles to', () => {
    const { raftlight, title, ...run } = script.value.scenario;
    const compiled = { raftlight, title, about: file.about, library: file.library, ...run };
    const isOutdated = JSON.stringify(file) !== JSON.stringify(compiled);
    if (isOutdated && isUpdatingSnapshots()) writeFileSync(path, `${JSON.stringify(compiled, null, 2)}\n`);
    else expect(file).toEqual(compiled);
  });

  it('plays every line, with these verdicts', () => {
    const { lines } = script.value;
    expect(lines.filter(({ status }) => status === 'refused')).toEqual([]);
    expect(lines.map((line) => `${line.text} ${VERDICT_MARKS[line.status]} ${line.verdict}`.trim())).toMatchSnapshot();
  });
});
