import type { UnusedInput } from '#scenario/checks/unused-input.ts';
import type { LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { fillTemplateUnchecked } from '../template.ts';
import type { Texts } from '../texts.ts';

/** A notice reports at most this many mistakes, and quotes at most this many characters of each. */
const MAX_REPORTED_MISTAKES = 3;
const MAX_QUOTED_LENGTH = 60;

/** Describes the parts of a handwritten link that were not understood. Empty if there are none. */
export function describeLinkMistakes(slips: readonly LinkParamWarning[], { links, betweenSentences }: Texts): string {
  const sentences = slips.slice(0, MAX_REPORTED_MISTAKES).flatMap((slip) => {
    const { kind, written, meant = null } = slip;
    const values = { known: 'known' in slip ? slip.known.join(', ') : '', reason: 'reason' in slip ? slip.reason : '' };
    const advice =
      meant === null ? fillTemplateUnchecked(links.slips[kind], values) : fillTemplateUnchecked(links.meant, { meant });
    return [fillTemplateUnchecked(links.leftOut, { written: written.slice(0, MAX_QUOTED_LENGTH) }), advice];
  });
  const count = slips.length - MAX_REPORTED_MISTAKES;
  return [...sentences, ...(count > 0 ? [fillTemplateUnchecked(links.moreLeftOut, { count })] : [])].join(
    betweenSentences,
  );
}

/** Says that a part of a file or link has no effect, and what to write instead. */
export function describeUnusedInput(unused: UnusedInput, { links, betweenSentences }: Texts): string {
  if (unused.kind === 'brokenRule') return fillTemplateUnchecked(links.idleBrokenRule, unused);
  const { name, known, meant } = unused;
  const advice =
    meant === null
      ? fillTemplateUnchecked(links.slips.oneOf, { known: known.join(', ') })
      : fillTemplateUnchecked(links.meant, { meant });
  return fillTemplateUnchecked(links.unknownPanel, { name }) + betweenSentences + advice;
}

/** Describes unused input briefly enough for a notice. Empty if there is none. */
export function summarizeUnusedInput(unused: readonly UnusedInput[], texts: Texts): string {
  const count = unused.length - MAX_REPORTED_MISTAKES;
  return [
    ...unused.slice(0, MAX_REPORTED_MISTAKES).map((input) => describeUnusedInput(input, texts)),
    ...(count > 0 ? [fillTemplateUnchecked(texts.links.moreLeftOut, { count })] : []),
  ].join(texts.betweenSentences);
}
