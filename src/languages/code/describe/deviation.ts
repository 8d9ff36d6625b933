import { DEVIATION_KINDS, type Deviation } from '#analysis/deviations/kinds.ts';
import type { messages } from '../en/deviations.ts';
import { fillTemplate, fillTemplateUnchecked } from '../template.ts';
import type { HostNamer } from '../types.ts';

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
