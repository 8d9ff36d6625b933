import type { Compression } from '#base/compression.ts';
import type { AsyncJob } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readSignature } from '#features/build-raft/model/signature.ts';
import { findLinkedStep } from '#features/build-raft/model/steps.ts';
import { loadLinkedAttempt } from '#features/practise/model/attempt.ts';
import type { CodeProblem } from '#languages/code/model/language/problems.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import type { LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { type PageLink, parseLink } from '#scenario/links/link.ts';
import { applyScenarioPatch } from '#scenario/links/link-screen.ts';
import type { LinkProblem } from '#scenario/links/mangled-link.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import type { Attempt } from './grade.ts';
import { type FileProblem, type HandedIn, type Submission, shortenName } from './submissions.ts';

/** Turns what a student has handed in into attempts that can be graded. Nothing is run here. */

/** Why an item cannot be graded. A `message` is in English, like all problems of a scenario file. */
export type ItemProblem =
  | { readonly kind: FileProblem | 'noCode' | 'noTask' }
  | { readonly kind: 'badLink'; readonly problem: LinkProblem }
  | { readonly kind: 'badProgram'; readonly problem: CodeProblem }
  | { readonly kind: 'other'; readonly message: string };

export interface OpenedItem {
  readonly attempt: Attempt;
  /** The parts of its link that were not understood. */
  readonly slips: readonly LinkParamWarning[];
  readonly hasDamagedScreen: boolean;
  /** The step of the lab at which its link was made. */
  readonly linkedStep?: number;
}

export interface OpenedSubmission extends Omit<Submission, 'items'> {
  readonly items: readonly { readonly handedIn: HandedIn; readonly opened: Result<OpenedItem, ItemProblem> }[];
}

/** Yields how many submissions it has opened. */
export async function* openSubmissions(
  submissions: readonly Submission[],
  compression: Compression,
): AsyncJob<OpenedSubmission[], number> {
  const all: OpenedSubmission[] = [];
  for (const submission of submissions) {
    const items: OpenedSubmission['items'][number][] = [];
    for (const handedIn of submission.items) {
      yield all.length;
      const opened = await openItem(handedIn, compression).catch((error: unknown) =>
        fail<ItemProblem>({ kind: 'other', message: String(error) }),
      );
      items.push({ handedIn, opened });
    }
    all.push({ ...submission, name: findSignedName(submission, items) ?? submission.name, items });
  }
  return all;
}

/** Returns the name that a student has typed into *Hand in*, unless a list or a platform gives one. */
function findSignedName({ isNamedByPath }: Submission, items: OpenedSubmission['items']): string | null {
  const programs = items.flatMap(({ opened }) =>
    opened.ok && opened.value.attempt.kind === 'lab' ? opened.value.attempt.code : [],
  );
  const name = programs.map(readSignature).find((each) => each !== null);
  return isNamedByPath && name !== undefined ? shortenName(name) : null;
}

/** Lists the attempts of a class in order. Their outcomes are found by their identity. */
export function listAttempts(submissions: readonly OpenedSubmission[]): Attempt[] {
  return submissions.flatMap(({ items }) => items.flatMap(({ opened }) => (opened.ok ? opened.value.attempt : [])));
}

async function openItem(item: HandedIn, compression: Compression): Promise<Result<OpenedItem, ItemProblem>> {
  if (item.kind === 'link') return openLink(item.text, compression);
  if (item.kind === 'program') return openProgram(item.text.replace(/\r\n?/g, '\n'));
  if (item.kind !== 'scenario') return fail({ kind: item.kind });

  const parsed = parseScenario(item.text);
  if (!parsed.ok) return fail({ kind: 'other', message: parsed.error.map(formatScenarioProblem).join('; ') });
  return openProgram(parsed.value.code);
}

function openProgram(code: string | undefined): Result<OpenedItem, ItemProblem> {
  if (code === undefined) return fail({ kind: 'noCode' });

  const compiled = compileProgram(code, {});
  const [problem] = compiled.ok ? [] : compiled.error;
  if (problem !== undefined) return fail({ kind: 'badProgram', problem });
  return ok({ attempt: { kind: 'lab', code }, slips: [], hasDamagedScreen: false });
}

async function openLink(address: string, compression: Compression): Promise<Result<OpenedItem, ItemProblem>> {
  const parsed = await parseLink(toHash(address), compression);
  if (!parsed.ok) return fail({ kind: 'badLink', problem: parsed.error });

  const link = parsed.value;
  if (link.kind === 'home') return fail({ kind: 'noTask' });
  const hasDamagedScreen = link.screen === 'damaged';

  const step = findLinkedStep(link);
  if (step !== undefined) {
    const linkedStep = /^\d+$/.test(step) ? { linkedStep: Number(step) } : {};
    const program = openProgram(findLinkedCode(link));
    return program.ok ? ok({ ...program.value, hasDamagedScreen, ...linkedStep }) : program;
  }

  const loaded = loadLinkedAttempt(link);
  if (loaded === undefined) return fail({ kind: 'noTask' });
  if (!loaded.ok) return fail({ kind: 'other', message: loaded.error });

  const { slips, ...attempt } = loaded.value;
  const allSlips = link.kind === 'written' ? [...link.slips, ...slips] : slips;
  return ok({
    attempt: { kind: 'task', ...attempt },
    slips: allSlips.filter(({ isNote }) => !isNote),
    hasDamagedScreen,
  });
}

/** Of two compared runs, the one that was current counts. */
function findLinkedCode(link: PageLink): string | undefined {
  if (link.kind !== 'run') return undefined;

  const beside = link.screen === 'damaged' ? undefined : link.screen?.beside;
  if (beside?.isCurrent !== true) return link.scenario.code;

  // The actions do not matter for grading.
  const second = applyScenarioPatch({ ...link.scenario, actions: [] }, { ...beside.patch, actions: [] });
  return (second.ok ? second.value : link.scenario).code;
}

/** Returns a link from its `#` on, which a mail program may have encoded. */
export function toHash(address: string): string {
  return address.slice(Math.max(0, address.search(/#|%(?:25)?23/))).replace(/^%(?:25)?23/, '#');
}
