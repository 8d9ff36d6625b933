import type { Messages } from '#texts/index.ts';
import { fillTemplateUnchecked } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import type { MarkKind, Meaning } from '../marks/meaning.ts';

export interface MarkText {
  /** The mark's name, with this run's values. */
  readonly title: string;
  readonly sentence: string;
}

/** Returns the sentence of a kind, about the named server or else about any. */
export function describeKind(kind: MarkKind, text: Messages, server?: string): string {
  const { sentence } = text.markKinds[kind];
  if (server !== undefined) return fillTemplateUnchecked(sentence, { server });

  const general = fillTemplateUnchecked(sentence, { server: text.markCard.anyServer });
  return general.charAt(0).toUpperCase() + general.slice(1);
}

export function describeMark(meaning: Meaning, text: Messages, name: HostNamer): MarkText {
  const { kind, also, detail = '', isGeneral, ...values } = meaning;
  const texts = text.markKinds[kind];

  const names: Partial<Record<'server' | 'from' | 'to', string>> = {};
  for (const key of ['server', 'from', 'to'] as const) {
    const address = values[key];
    if (address !== undefined) names[key] = name(address);
  }

  const sentences = [describeKind(kind, text, names.server)];
  if (also !== undefined) sentences.push(describeKind(also, text, names.server));

  const template = 'title' in texts && isGeneral !== true ? texts.title : texts.name;
  const title = fillTemplateUnchecked(template, { ...values, ...names });
  return {
    title: detail === '' ? title : title + text.common.signs.colon + detail,
    sentence: sentences.join(text.betweenSentences),
  };
}
