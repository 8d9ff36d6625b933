import { readFileSync } from 'node:fs';
import { SCENES } from 'virtual:scenes';
import { describe, expect, it } from 'vitest';
import { createSceneTextLocalizer } from '#page/store/texts.ts';
import { listLanguages } from '#texts/languages.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';

interface SceneFile {
  readonly about?: string;
  readonly variants?: Readonly<Record<string, SceneFile>>;
}

const readJson = (path: string): unknown => JSON.parse(readFileSync(`src/scenes/${path}.json`, 'utf8'));

/** Returns the English texts of the stops anywhere in the JSON. */
function listStopTexts(json: unknown): readonly string[] {
  if (typeof json !== 'object' || json === null) return [];
  return 'en' in json ? [String(json.en)] : Object.values(json).flatMap(listStopTexts);
}

describe.each(listLanguages().filter((language) => language !== 'en'))('in %s', (language) => {
  it('every scene and variant shows the translations of its own file', async () => {
    await loadProtocolTexts(language);

    for (const { id } of SCENES) {
      const { variants = {}, ...scene } = readJson(id) as SceneFile;
      const own = readJson(`${language}/${id}`) as Readonly<Record<string, string>>;
      for (const variant of [{}, ...Object.values(variants)]) {
        const run = { ...scene, ...variant };
        const localize = createSceneTextLocalizer(language, run.about);
        const wrong = listStopTexts(run).filter((en) => localize({ en }) !== own[en]);
        expect(wrong, id).toEqual([]);
      }
    }
  });

  it('a scenario that is no scene of the library still gets a translation', async () => {
    await loadProtocolTexts(language);
    expect(createSceneTextLocalizer(language, 'My own lesson')({ en: 'Three' })).not.toBe('Three');
  });
});
