import { DEVIATION_KINDS, type Deviation } from '#story/deviation-kinds.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import type { messages } from '../texts/en/deviations.ts';

/** Says what a server does, and which section of the paper has the rule. */
export function describeDeviation(
  { kind, server, values }: Deviation,
  name: HostNamer,
  texts: typeof messages,
): string {
  const { did, sentence, startsWithoutOwnVote, withSection } = texts.deviations;
  const [, section] = DEVIATION_KINDS[kind];
  const { peer = server, votedFor = server } = values;

  // `startsBadly` is a released value in JSON and stands for two faults. Only the second one has a new term.
  const template = kind === 'startsBadly' && values.newTerm !== undefined ? startsWithoutOwnVote : did[kind];
  const does = fillTemplateUnchecked(template, { ...values, peer: name(peer), votedFor: name(votedFor) });
  return fillTemplate(withSection, { sentence: fillTemplate(sentence, { who: name(server), does }), section });
}
