import { LIBRARY, type ListedScene, MYTHS } from 'virtual:library';
import { SCENE_TRANSLATIONS } from 'virtual:scene-translations';
import { getTexts, type Language } from '#texts/index.ts';
import { openSceneByRef } from '../scene/playlist.ts';
import type { QueryRating, SearchEntry } from '../store/search-entry.ts';

/** The names of the library's other protocols, and of their topics. English ones match the start of a word. */
const OTHER_PROTOCOL_NAMES: readonly string[] =
  `paxos, proposer, acceptor, flp, chord, dht, hash, finger, successor, ring, bully, coordinator, mutex, mutual, lamport,
  chandy, global state, happens before, causal, vector, clock, ntp, berkeley, napster, gnutella, bittorrent, flooding,
  tracker, p2p, peer to peer, super peer, state transfer, primary backup, 提议者, 接受者, 哈希, 指针表, 后继, 环上, 环形,
  霸道, 协调者, 互斥, 全局状态, 先于, 因果, 向量, 时钟, 中央索引, 泛洪, 超级节点, 状态转移, 主备`.split(/,\s+/);

/** The scenes of the lecture are the best introductions to their topics. */
const LECTURE_BOOST = 1.1;
/** Of two scenes that match equally well, the one about Raft comes first. */
const OTHER_PROTOCOL_BOOST = 0.8;
/** A question that names no protocol is about Raft. */
const UNNAMED_PROTOCOL_FACTOR = 0.3;
const OTHER_PROTOCOL = new RegExp(
  OTHER_PROTOCOL_NAMES.map((name) => name.replace(/^\b/, '\\b').replaceAll(' ', '[ -]')).join('|'),
  'i',
);

function rateOtherProtocol(query: string): QueryRating {
  return { factor: OTHER_PROTOCOL.test(query) ? 1 : UNNAMED_PROTOCOL_FACTOR, bonus: 0 };
}

function localize(text: string, language: Language): string {
  return getTexts(language).sayings[text] ?? text;
}

function withTranslations(texts: readonly string[], translations: Readonly<Record<string, string>>): string[] {
  return [...texts, ...texts.flatMap((text) => translations[text] ?? [])];
}

/** Returns a scene as the library lists it, without what it says. */
export function toSceneEntry(
  scene: ListedScene,
  language: Language,
): SearchEntry & Required<Pick<SearchEntry, 'topics' | 'summary' | 'boost'>> {
  const { id, title, goal, slide, aliases = [], words = [], isSmallProtocol, lectureMinutes } = scene;
  const { sayings } = getTexts(language);

  const topics = [id, ...aliases, ...words];
  if (slide !== undefined) topics.push(slide);

  return {
    kind: 'scene',
    id,
    titles: withTranslations([title], sayings),
    topics: withTranslations(topics, sayings),
    summary: withTranslations([goal], sayings),
    boost: (isSmallProtocol ? OTHER_PROTOCOL_BOOST : 1) * (lectureMinutes === undefined ? 1 : LECTURE_BOOST),
    ...(isSmallProtocol && { rate: rateOtherProtocol }),
    getLabel: (pageLanguage) => localize(title, pageLanguage),
    open: () => void openSceneByRef({ id, variant: null }),
  };
}

/** Returns the scenes with all that they say. Fails on a class's phones, from which the answers are withheld. */
export async function loadSceneEntries(language: Language): Promise<SearchEntry[]> {
  const [{ SCENE_TEXTS }, protocols] = await Promise.all([
    import('virtual:search/scene-texts'),
    SCENE_TRANSLATIONS[language]?.protocols(),
  ]);
  const translations = { ...getTexts(language).sayings, ...protocols?.scenes };

  return LIBRARY.map((scene) => {
    const entry = toSceneEntry(scene, language);
    const { summary = [], body = [] } = SCENE_TEXTS[scene.id] ?? {};
    return {
      ...entry,
      summary: [...entry.summary, ...withTranslations(summary, translations)],
      body: withTranslations(body, translations),
    };
  });
}

export function listBeliefEntries(language: Language): SearchEntry[] {
  return MYTHS.map(({ statement, scene: id, variant }) => ({
    kind: 'belief',
    id: statement,
    titles: [],
    body: [statement, localize(statement, language)],
    getLabel: (pageLanguage) => localize(statement, pageLanguage),
    open: () => void openSceneByRef({ id, variant }),
  }));
}
