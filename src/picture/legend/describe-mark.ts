import { fillTemplateUnchecked } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import type { MarkKind, Meaning } from '../marks/meaning.ts';
import type { MarkTexts } from './texts/index.ts';

export interface MarkText {
  /** The mark's name, with this run's values. */
  readonly title: string;
  readonly sentence: string;
}

/** Returns the sentence of a kind, about the named server or else about any. */
export function describeKind(kind: MarkKind, texts: MarkTexts, server?: string): string {
  const { sentence } = texts.markKinds[kind];
  if (server !== undefined) return fillTemplateUnchecked(sentence, { server });

  const general = fillTemplateUnchecked(sentence, { server: texts.markCard.anyServer });
  return general.charAt(0).toUpperCase() + general.slice(1);
}

export function describeMark(meaning: Meaning, texts: MarkTexts, name: HostNamer): MarkText {
  const { kind, also, detail = '', isGeneral, ...values } = meaning;
  const kindTexts = texts.markKinds[kind];

  const names: Partial<Record<'server' | 'from' | 'to', string>> = {};
  for (const key of ['server', 'from', 'to'] as const) {
    const address = values[key];
    if (address !== undefined) names[key] = name(address);
  }

  const sentences = [describeKind(kind, texts, names.server)];
  if (also !== undefined) sentences.push(describeKind(also, texts, names.server));

  const template = 'title' in kindTexts && isGeneral !== true ? kindTexts.title : kindTexts.name;
  const title = fillTemplateUnchecked(template, { ...values, ...names });
  return {
    title: detail === '' ? title : title + texts.common.signs.colon + detail,
    sentence: sentences.join(texts.betweenSentences),
  };
}
