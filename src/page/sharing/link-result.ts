import type { LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import type { MismatchCause } from '#scenario/links/link.ts';
import type { LinkProblem } from '#scenario/links/mangled-link.ts';
import { describeLinkMistakes } from '#texts/describe/problems.ts';
import type { Texts } from '#texts/texts.ts';

/** Why a link or a file opens nothing. */
export type LinkFailure =
  /** The user has opened something else meanwhile, which stays. */
  | { readonly kind: 'superseded' }
  /** The link names nothing to open. */
  | { readonly kind: 'home' }
  | { readonly kind: 'problem'; readonly message: string }
  | { readonly kind: 'badLink'; readonly problem: Exclude<LinkProblem, { readonly kind: 'scenario' }> };

/** What is wrong with a link whose run opens. */
export type LinkFlaw =
  /** This version of the engine computes a different state at this step than the version that created the link. */
  | { readonly kind: 'differs'; readonly step: number; readonly cause: MismatchCause }
  | { readonly kind: 'badNotes' }
  /** A run that one of the notes is on cannot be restored. */
  | { readonly kind: 'badRuns' }
  /** The part of the link about the screen is damaged. */
  | { readonly kind: 'badScreen' }
  /** These breakpoints and watches cannot be parsed. */
  | { readonly kind: 'badQueries'; readonly sources: readonly string[] }
  /** The what-if opens without the run that it has left. */
  | { readonly kind: 'badOriginal' }
  /** The same, because a correction has changed that run. */
  | { readonly kind: 'originalCorrected' }
  /** These parts of a handwritten link are ignored. */
  | { readonly kind: 'written'; readonly slips: readonly LinkParamWarning[] };

/** The result of opening a link or file. The caller turns it into a notice, together with the `remarks`. */
export type OpenLinkResult = ({ readonly kind: 'fine' } | LinkFlaw | LinkFailure) & {
  readonly remarks?: readonly string[];
};

export const SUPERSEDED = { kind: 'superseded' } as const;

/** The most serious first. A run that differs also explains why a selection is not there. */
const FLAW_KINDS: readonly OpenLinkResult['kind'][] = [
  'differs',
  'badNotes',
  'badRuns',
  'badScreen',
  'badQueries',
  'badOriginal',
  'originalCorrected',
  'written',
] satisfies LinkFlaw['kind'][];

/** Returns the result of a link that has opened. It names the most serious flaw. */
export function toOpenResult(flaws: readonly LinkFlaw[], remarks: readonly string[]): OpenLinkResult {
  const [worst] = flaws.toSorted((a, b) => FLAW_KINDS.indexOf(a.kind) - FLAW_KINDS.indexOf(b.kind));
  const result = worst ?? { kind: 'fine' };
  return remarks.length === 0 ? result : { ...result, remarks };
}

/** Whether the link's run is on the screen, perhaps without some other part of the link. */
export function isRunOpen({ kind }: OpenLinkResult): boolean {
  return kind === 'fine' || FLAW_KINDS.includes(kind);
}

/** Whether the link has something that this version does not know: a route, a scene, a parameter or a scenario member. */
export function mayNeedNewerVersion(outcome: OpenLinkResult): boolean {
  if (outcome.kind === 'written') return outcome.slips.length > 0;
  if (outcome.kind === 'badLink') return ['foreign', 'newer', 'noScene'].includes(outcome.problem.kind);
  return ['problem', 'badScreen', 'badNotes', 'badRuns', 'badOriginal', 'badQueries'].includes(outcome.kind);
}

/** Returns the notice to show for a link. Empty if it opened correctly. */
export function describeOpenResult(outcome: OpenLinkResult, texts: Texts): string {
  return [describeLinkProblem(outcome, texts), ...(outcome.remarks ?? [])].filter(Boolean).join(' ');
}

function describeLinkProblem(outcome: OpenLinkResult, texts: Texts): string | null {
  switch (outcome.kind) {
    case 'fine':
    case 'home':
    case 'superseded':
      return null;
    case 'problem':
      return outcome.message;
    case 'badLink':
      return outcome.problem.kind === 'noScene'
        ? texts.links.noScene(outcome.problem.scene, outcome.problem.meant)
        : texts.links.problems[outcome.problem.kind];
    case 'badScreen':
    case 'badNotes':
    case 'badRuns':
    case 'badOriginal':
    case 'originalCorrected':
      return texts.links[outcome.kind];
    case 'badQueries':
      return texts.links.badQueries(outcome.sources.join('; '));
    case 'written':
      return describeLinkMistakes(outcome.slips, texts);
    case 'differs':
      return texts.links.differs[outcome.cause](outcome.step);
  }
}
