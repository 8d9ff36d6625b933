import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import { SCENES } from 'virtual:scenes';
import { describe, expect, it } from 'vitest';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { PRESETS } from '#scenario/presets.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { describeSceneProblem } from '#texts/describe/query-problems.ts';
import { en } from '#texts/en/index.ts';
import { getTexts, type Language, listLanguages, matchLanguageTag } from '#texts/index.ts';
import { LANGUAGE_NAMES } from '#texts/languages.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { readHtmlTexts } from '../../scripts/vite/html-texts.ts';
import { COVERAGE_STEP_EVENTS } from '../every-step.ts';

type Table = Readonly<Record<string, unknown>>;

await Promise.all(listLanguages().map(loadProtocolTexts));

/** Texts that are the same in every language: Raft's field names, units, symbols and input examples. */
const SAME_EVERYWHERE = new Set([
  ...['logs.match', 'logs.next', 'logs.matchZero', 'order.lamport', 'spacetime.stampNames.lamport', 'author.at'],
  ...['dialogs.settings.ms', 'dialogs.settings.percent', 'embed.iframeTitle', 'voteCode.raft'],
  ...['commands.noop', 'eventWords.commands.noop', 'commands.other', 'things.readIndex', 'words.things.readIndex'],
]);
/** Matches input examples, code, and the names of keys, fields and rules. */
const UNTRANSLATED_PATTERN =
  /^presentation\.keyRows\.\d+\.0\.|[eE]xample$|^edits\.fields\.|^voteCode\.(?:slide|raft)Code\.|^twoClocks\.larger|mutations.*rule$/;
/** Matches placeholders, message and field names, units, and the server names that the test passes in. */
const NOT_ENGLISH = /\{[^}]*\}|\b\w*[a-z][A-Z]\w*\b|\bms\b|undefined|S[12]/g;

/** Returns every text of a table by its path. Functions are called with sample values. */
function flattenTexts(table: Table, path = ''): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const [key, value] of Object.entries(table)) {
    const here = path === '' ? key : `${path}.${key}`;
    // Scene translations have tests of their own.
    if (here === 'sayings') continue;
    if (typeof value === 'string') texts.set(here, value);
    else if (typeof value === 'function') texts.set(here, sampleText(value as TextFunction));
    else if (typeof value === 'object' && value !== null) {
      for (const [inner, text] of flattenTexts(value as Table, here)) texts.set(inner, text);
    }
  }
  return texts;
}

type TextFunction = (...values: unknown[]) => unknown;

/** Calls a text function with sample arguments: numbers, or else a leading list, lists of names, or a rule. */
function sampleText(format: TextFunction): string {
  const attempts: unknown[][] = [
    [2, 3, 4, 5, 6, 7],
    [['S1', 'S2'], 3],
    ['S1', 'x', [1, 2]],
    [[1, 2], (id: number) => `S${id}`],
    ['voteRule'],
  ];
  for (const values of attempts) {
    try {
      return String(format(...values));
    } catch {
      // Wrong argument types; try the next set.
    }
  }
  throw new Error(`no sample values for ${format.toString()}`);
}

const isChinese = (language: Language): boolean => language.startsWith('zh');
const HAN = /\p{Script=Han}/u;
/** Chinese must be separated from Latin letters and digits by a space. */
const MISSING_SPACE = /\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u;
/** Matches server names, numbers, rules and fields, which are the same in every language. */
const NAMES = /[A-Z]\d+|\d+(?:\.\d+)?|[A-Za-z]+[a-z][A-Z]\w*/g;
/** Chinese must use its own full-width punctuation. */
const HALF_WIDTH = /\p{Script=Han}[,.:;?!]/u;
/** There must be no space between Chinese characters. */
const EXTRA_SPACE = /\p{Script=Han} \p{Script=Han}/u;
const hasBadTypography = (text: string): boolean =>
  MISSING_SPACE.test(text) || HALF_WIDTH.test(text) || EXTRA_SPACE.test(text);

const FEATURE_MODULES = import.meta.glob<Table>(
  [
    '../../src/features/*/texts/*/{index,labels}.ts',
    '../../plugins/*/src/texts/*/{index,labels}.ts',
    '../../src/languages/*/texts/*/*.ts',
    '../../src/page/*/texts/*/index.ts',
    '../../src/picture/legend/texts/*/index.ts',
    '../../src/texts/*/keywords.ts',
  ],
  { eager: true },
);
const listFeatureFiles = (language: Language): readonly string[] =>
  Object.keys(FEATURE_MODULES).filter((path) => path.includes(`/texts/${language}/`));

/** Returns the texts of the page and of all features. */
function flattenLanguage(language: Language): ReadonlyMap<string, string> {
  const featureTexts = listFeatureFiles(language).flatMap((path) => {
    const { messages = {}, labels = {} } = FEATURE_MODULES[path] ?? {};
    return [
      ...flattenTexts(messages as Table),
      ...flattenTexts(labels as Table, `${/(?:features|plugins)\/(\w+)/.exec(path)?.[1]}.labels`),
    ];
  });
  return new Map([
    ...flattenTexts(getTexts(language)),
    ...featureTexts,
    ...flattenTexts(readHtmlTexts(language), 'html'),
  ]);
}

const english = flattenLanguage('en');
const TRANSLATIONS = listLanguages().filter((language) => language !== 'en');

it('no feature shadows a text of the core', () => {
  const core = flattenTexts(en);
  const tables = listFeatureFiles('en').map((path) => (FEATURE_MODULES[path]?.['messages'] ?? {}) as Table);
  const members = tables.flatMap((table) => [...flattenTexts(table).keys()]);
  const toMember = (path: string) => path.split('.', 2).join('.');
  const taken = new Set([...core.keys()].map(toMember));
  expect(members.filter((path) => taken.has(toMember(path)))).toEqual([]);
});

describe.each(TRANSLATIONS)('the texts in %s', (language) => {
  const texts = flattenLanguage(language);

  it('cover every feature', () => {
    const expected = listFeatureFiles('en').map((path) => path.replace('/en/', `/${language}/`));
    expect(listFeatureFiles(language)).toEqual(expected);
  });

  it('cover the static HTML', () => {
    expect(Object.keys(readHtmlTexts(language))).toEqual(Object.keys(readHtmlTexts('en')));
  });

  it('are never empty', () => {
    const isEmpty = (path: string, text: string): boolean => text.trim() === '' && english.get(path)?.trim() !== '';
    expect([...texts].filter(([path, text]) => isEmpty(path, text)).map(([path]) => path)).toEqual([]);
  });

  it('are not English', () => {
    const left = [...texts].filter(([path, text]) => {
      const words = english.get(path) ?? '';
      return (
        /[A-Za-z]{2}/.test(words.replace(NOT_ENGLISH, '')) &&
        (text === words || (isChinese(language) && !HAN.test(text)))
      );
    });
    expect(
      left.map(([path]) => path).filter((path) => !SAME_EVERYWHERE.has(path) && !UNTRANSLATED_PATTERN.test(path)),
    ).toEqual([]);
  });

  it.runIf(isChinese(language))('follow Chinese typography', () => {
    const wrong = [...texts].filter(([, text]) => hasBadTypography(text));
    expect(wrong.map(([path, text]) => `${path}: ${text}`)).toEqual([]);
  });
});

describe.each(TRANSLATIONS)('every event of a run, in %s', (language) => {
  const texts = getTexts(language);
  const descriptions = COVERAGE_STEP_EVENTS.flat().map((event) => explainEvent(event, formatAddress, texts, null));
  const all = new Set(
    descriptions.flatMap(({ title, sentence, ruling }) => [title, sentence, ...(ruling ? [ruling.why] : [])]),
  );

  it('has no missing value', () => {
    expect([...all].filter((text) => /undefined|NaN|\[object|S0\b|\{\w+[@:}]/.test(text))).toEqual([]);
  });

  it.runIf(isChinese(language))('is described in complete Chinese sentences', () => {
    expect([...all].filter((text) => text.includes('null') || !HAN.test(text))).toEqual([]);
    expect(descriptions.filter(({ title }) => title.endsWith('。'))).toEqual([]);
    expect(
      descriptions.filter(({ sentence, ruling }) => !/。$/.test(sentence) || !/。$|^$/.test(ruling?.why ?? '')),
    ).toEqual([]);
  });

  it.runIf(isChinese(language))('follows Chinese typography', () => {
    expect([...all].filter(hasBadTypography)).toEqual([]);
    expect([...all].filter((text) => / {2}/.test(text))).toEqual([]);
  });
});

describe('manual actions, in Chinese', () => {
  const message = { from: 1, to: 2, ordinal: 3, copy: 0 };
  const edit = (edit: ServerEdit): ClusterAction => ({ do: 'tell', address: 1, order: { type: 'Edit', edit } });
  const actions: readonly ClusterAction[] = [
    { do: 'crash', server: 1 },
    { do: 'partition', groups: [[1, 2], [3]] },
    { do: 'delay', message, byUs: 5000 },
    { do: 'shorten', message, keep: 1 },
    { do: 'takeMessage', message },
    { do: 'freezeTimer', server: 1, timer: 0 },
    { do: 'setClock', server: 1, ratePpm: 1_100_000 },
    edit({ field: 'contents', key: 'x', value: 3 }),
    edit({ field: 'contents', key: 'x', value: null }),
    edit({ field: 'votedFor', value: null }),
    edit({ field: 'log', index: 3, value: null }),
  ];

  it('follow Chinese typography, without engine terms', () => {
    const sampleText = actions.map((action) => describeUserAction(action, formatAddress, zhHans));
    const ignoredAction = {
      kind: 'ignoredAction',
      step: 3,
      action: 'freezeTimer',
      reason: 'nothing would change',
    } as const;
    const all = [...sampleText, describeSceneProblem(ignoredAction, zhHans)];
    expect(all.filter((text) => hasBadTypography(text) || /[a-z]{4}/.test(text.replace(/votedFor/, '')))).toEqual([]);
  });
});

/** The members of a scene file whose texts are displayed. */
const SHOWN = new Set(['title', 'about', 'en', 'chapter', 'goal', 'slide', 'myths', 'listedAs']);

function collectTexts(json: unknown): readonly string[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([member, value]) => {
    if (member === 'script') return (value as { text: string }).text.match(/(?<=^(?:say|note): ).*/gm) ?? [];
    return SHOWN.has(member) ? [value as string | readonly string[]].flat() : collectTexts(value);
  });
}

describe.each(TRANSLATIONS)('the scenes in %s', async (language) => {
  const [ofRaft, ofProtocols] = await Promise.all([
    SCENE_TRANSLATIONS[language]?.raft(),
    SCENE_TRANSLATIONS[language]?.protocols(),
  ]);
  const table = { ...ofRaft?.scenes, ...ofProtocols?.scenes };
  // A key may begin with a line that identifies its scene.
  const entries = Object.entries(table).map(([key, text]) => [key.replace(/^.*\n/, ''), text] as const);
  const files = await Promise.all(SCENES.map(({ load }) => load()));
  const texts = new Set(files.flatMap((file) => collectTexts(file.default)));

  it('have every translation, and no unused ones', () => {
    expect([...texts].filter((text) => table[text] === undefined)).toEqual([]);
    expect(entries.filter(([words]) => !texts.has(words))).toEqual([]);
  });

  it.runIf(isChinese(language))('are in Chinese and follow its typography', () => {
    const isNumber = (text: string): boolean => /^[-\d(,). _]+$|^\d+ ms$|^S\d$|^x( = |$)|^Raft：[A-Za-z]+$/.test(text);
    expect(Object.values(table).filter((text) => !HAN.test(text) && !isNumber(text))).toEqual([]);
    expect(Object.values(table).filter(hasBadTypography)).toEqual([]);
  });

  it('name the servers, numbers, rules and fields that the English names, and no others', () => {
    const named = (text: string): readonly string[] =>
      [...new Set(text.replace('commit index', 'commitIndex').match(NAMES))].sort();
    const isSame = (words: string, text: string): boolean => named(words).join() === named(text).join();
    expect(entries.filter(([words, text]) => !isSame(words, text))).toEqual([]);
  });

  it('name the presets, too', () => {
    expect(PRESETS.filter(({ title }) => getTexts(language).sayings[title] === undefined)).toEqual([]);
  });
});

describe('the languages of the page', () => {
  it('are found by the tags that browsers send', () => {
    expect(['zh', 'zh-CN', 'zh-SG', 'zh-Hans-CN', 'zh-TW', 'zh-Hant-HK'].map(matchLanguageTag)).toEqual(
      Array.from({ length: 6 }, () => 'zh-Hans'),
    );
    expect(['en', 'en-GB', 'EN-us'].map(matchLanguageTag)).toEqual(['en', 'en', 'en']);
    expect(['xx', 'zhx', '', 'e'].map(matchLanguageTag)).toEqual([null, null, null, null]);
  });

  it('each have a distinct name', () => {
    expect(new Set(Object.values(LANGUAGE_NAMES)).size).toBe(listLanguages().length);
  });
});
