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
  const { did, sentence, withSection } = texts.deviations;
  const [, section] = DEVIATION_KINDS[kind];
  const { peer = server, votedFor = server } = values;

  const does = fillTemplateUnchecked(did[kind], { ...values, peer: name(peer), votedFor: name(votedFor) });
  return fillTemplate(withSection, { sentence: fillTemplate(sentence, { who: name(server), does }), section });
}
