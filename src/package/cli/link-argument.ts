import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { US_PER_MS } from '#base/time.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { listRunStops } from '#languages/script/describe/run-stops.ts';
import { en as scriptTexts } from '#languages/script/texts/english.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import { findRuleWarnings } from '#scenario/checks/check-rules.ts';
import { findUnusedLinkInput } from '#scenario/checks/unused-input.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { LinkFeatureRequest, LinkMoment, LinkParamWarning } from '#scenario/links/handwritten-link.ts';
import { getMismatchCause, type PageLink, parseLink } from '#scenario/links/link.ts';
import { applyScenarioPatch, type LinkScreen } from '#scenario/links/link-screen.ts';
import type { LinkPosition, LinkViewOptions } from '#scenario/links/scene-link.ts';
import { formatScenarioProblem, type ScenarioProblem } from '#scenario/problem.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { describeLinkMistakes, describeUnusedInput } from '#texts/describe/problems.ts';
import { en as texts } from '#texts/en/index.ts';
import { resolveLinkVariant } from '#timeline/older-links/former-run.ts';
import { Timeline } from '#timeline/timeline.ts';
import { extendWithProgress, type ProgressIo } from './io.ts';
import { readScriptOnce } from './read-script.ts';

/** The length of a run if none of --until, --at and --steps is given. */
export const DEFAULT_UNTIL_US = 5_000_000;

/** What a link can carry besides its scenario, with the words for it in a note. */
const LINK_PARTS = {
  moment: 'moment',
  question: '"why not" question',
  search: 'search',
  experiment: 'experiment',
  task: 'task',
  playlist: 'playlist',
  original: 'original run',
  language: 'language',
  theme: 'theme',
  layout: 'page layout',
} as const;
export type LinkPart = keyof typeof LINK_PARTS;

/** What `check` uses of a link to a task. Each such link has the layout of its task, which is worth no note. */
export const TASK_LINK_PARTS: readonly LinkPart[] = ['task', 'moment', 'layout'];

/** A limit for a run: a time, and the last event to play if several happen at that time. */
export interface RunLimit {
  readonly atUs: number;
  readonly steps: number;
}

/** A link that was given as FILE. */
export interface LinkArgument {
  /** Its part from `#` on. */
  readonly hash: string;
  /** Null if it names none, or if the command line does not use it. */
  readonly moment: RunLimit | null;
  readonly view: LinkViewOptions;
  readonly request: LinkFeatureRequest | null;
  readonly question: NonNullable<LinkScreen['whyNot']> | null;
  readonly task: LinkedTask | null;
}

/** An attempt at a task. */
interface LinkedTask {
  /** The task's own cluster, with the link's actions. */
  readonly scenario: Scenario;
  readonly slips: readonly LinkParamWarning[];
  /** Whether the attempt is a program, which `--code` can supply, and which is tested in steps. */
  readonly takesCode?: true;
  /** The error says why the attempt cannot be graded. */
  readonly grade: (attempt: TaskAttempt, io: ProgressIo) => Result<TaskGrade, readonly string[]>;
}

export interface TaskAttempt {
  readonly scenario: Scenario;
  /** For a task that has steps: the last one that is tested. With null, all are tested, and the link's own is due. */
  readonly dueStep: number | null;
}

export interface TaskGrade {
  readonly solved: boolean;
  /** What `check` prints for a single link, and its JSON. */
  readonly text: readonly string[];
  readonly report: object;
}

/** Provided by a feature that sets tasks. Returns undefined for a link to none of them. */
export type TaskLoader = (link: OpenableLink) => Result<LinkedTask, string> | undefined;

/** A loaded FILE argument. With `--strict`, warnings are errors. */
export interface LoadedArgument {
  readonly scenario: Scenario;
  readonly link: LinkArgument | null;
  readonly warnings: readonly string[];
  readonly notes: readonly string[];
}

type OpenableLink = Exclude<PageLink, { readonly kind: 'home' }>;

const NO_SCENARIO =
  'This link does not contain a scenario. Open it on the page, and save the run as a file under Share.';

/** An address as browsers show it, without its scheme. The folder `C#/run` is not one. */
const ADDRESS_WITHOUT_SCHEME =
  /^[\s<]*[^\s#]*(?:\/|\.[a-z]+|:\d+)(?:\?[^#]*)?(?:#|%23)\/?(?:run|scene|list|task|build|search)/i;

/** Returns whether an argument is a link: a URL, or its part from `#` on. */
export function isLink(argument: string): boolean {
  return /^[\s<]*(?:#|(?:https?|file):\/\/)/i.test(argument) || ADDRESS_WITHOUT_SCHEME.test(argument);
}

/**
 * Loads the scenario that a link carries or names. Nothing is fetched. `used` lists the parts that the command line
 * uses; `all` leaves them to the page, which reports on them itself.
 */
export async function loadLinkArgument(
  argument: string,
  used: readonly LinkPart[] | 'all',
  io: ProgressIo,
  taskLoaders: readonly TaskLoader[],
): Promise<Result<LoadedArgument, string>> {
  const start = argument.search(/#|%23/);
  if (start < 0)
    return fail('This link has no "#", so it does not identify a run. Copy the whole link and put it in quotes.');
  const hash = argument.slice(start).replace(/^%23/, '#').trim();

  const read = await parseLink(hash, deflateCompression);
  if (!read.ok) return fail(read.error.message);
  const link = read.value;
  if (link.kind === 'home') return fail(NO_SCENARIO);

  const opened = await openFirstRun(link, taskLoaders);
  if (!opened.ok) return opened;
  const { task, scenario: first } = opened.value;
  const { warnings, notes } = describeSlips(link, opened.value);
  const request = link.kind === 'written' ? link.request : null;
  const parts = { hash, view: link.view, request, question: getScreen(link).whyNot ?? null, task };
  if (used === 'all') return ok({ scenario: first, link: { ...parts, moment: null }, warnings, notes });

  const located = used.includes('moment') ? locateMoment(link, first, warnings, io) : null;
  const { scenario, moment, notes: comparisonNotes } = await chooseCurrentRun(link, first, located, warnings, io);
  notes.push(...comparisonNotes);
  warnings.push(...findRuleWarnings(scenario).map(formatScenarioProblem));
  notes.push(...findUnusedLinkInput(scenario, link.view, request).map((input) => describeUnusedInput(input, texts)));

  const unused = listParts(link, task).filter((part) => !used.includes(part));
  if (unused.length > 0)
    notes.push(`not used from this link: its ${unused.map((part) => LINK_PARTS[part]).join(', its ')}`);
  return ok({ scenario, link: { ...parts, moment }, warnings, notes });
}

interface FirstRun {
  readonly scenario: Scenario;
  readonly task: LinkedTask | null;
  readonly warnings?: readonly ScenarioProblem[];
  readonly notes?: readonly ScenarioProblem[];
}

function describeSlips(
  link: OpenableLink,
  { task, warnings = [], notes = [] }: FirstRun,
): { warnings: string[]; notes: string[] } {
  const slips = [...(link.kind === 'written' ? link.slips : []), ...(task?.slips ?? [])];
  const describe = (some: readonly LinkParamWarning[]): string[] =>
    some.length === 0 ? [] : [describeLinkMistakes(some, texts)];

  return {
    warnings: describe(slips.filter((slip) => slip.isNote !== true)).concat(warnings.map(formatScenarioProblem)),
    notes: describe(slips.filter((slip) => slip.isNote === true)).concat(notes.map(formatScenarioProblem)),
  };
}

function getScreen({ screen }: OpenableLink): LinkScreen {
  return screen === undefined || screen === 'damaged' ? {} : screen;
}

function listParts(link: OpenableLink, task: LinkedTask | null): LinkPart[] {
  const { view } = link;
  const { whyNot, panes, selection } = getScreen(link);
  const isPresent: Record<LinkPart, boolean> = {
    moment: getMoment(link) !== null,
    question: whyNot !== undefined,
    search: link.kind === 'written' && link.request?.kind === 'search',
    experiment: view.experiment !== undefined,
    task: task !== null,
    playlist: view.list !== undefined,
    original: link.kind === 'run' && link.original !== undefined,
    language: view.language !== undefined,
    theme: view.theme !== undefined,
    layout: [view.panels, view.mode, view.rule, panes, selection, link.debug].some((part) => part !== undefined),
  };
  return (Object.keys(isPresent) as LinkPart[]).filter((part) => isPresent[part]);
}

async function openFirstRun(link: OpenableLink, taskLoaders: readonly TaskLoader[]): Promise<Result<FirstRun, string>> {
  const task = taskLoaders.map((load) => load(link)).find((loaded) => loaded !== undefined);
  if (task !== undefined) return task.ok ? ok({ scenario: task.value.scenario, task: task.value }) : task;

  if (link.kind === 'written' && link.script !== undefined) {
    const read = readScriptOnce(link.script);
    return read.ok ? ok({ ...read.value, task: null }) : fail(read.error.map(formatScenarioProblem).join(' '));
  }

  if (link.kind === 'run') return ok({ scenario: link.scenario, task: null });
  const opens = link.kind === 'written' ? link.opens : link;
  if (opens === null) return fail(NO_SCENARIO);
  if (!('kind' in opens)) return ok({ scenario: opens, task: null });

  const scene = await loadSceneScenario(opens.scene, await resolveLinkVariant(opens));
  return scene.ok ? ok({ scenario: scene.value, task: null }) : fail(scene.error.map(formatScenarioProblem).join(' '));
}

/** A link to a comparison has two runs. Returns the one that was current when the link was made. */
async function chooseCurrentRun(
  link: OpenableLink,
  first: Scenario,
  moment: RunLimit | null,
  warnings: string[],
  io: ProgressIo,
): Promise<{ readonly scenario: Scenario; readonly moment: RunLimit | null; readonly notes: string[] }> {
  const { beside } = getScreen(link);
  // The patch counts actions as the page writes them, one for each action of the engine.
  const patched =
    beside &&
    applyScenarioPatch({ ...first, actions: scenarioToSpec(first).actions.map(scheduledActionToJson) }, beside.patch);
  const second = patched && (await prepareScenario(patched));
  if (link.screen === 'damaged' || second?.ok === false) warnings.push(texts.links.badScreen);
  if (beside === undefined || second?.ok !== true) return { scenario: first, moment, notes: [] };
  const [current, other] = beside.isCurrent ? beside.names.toReversed() : beside.names;
  const notes = [`this link compares two runs; its current one, "${current}", is used, and "${other}" is not`];
  if (!beside.isCurrent) return { scenario: first, moment, notes };
  if (moment === null) return { scenario: second.value, moment, notes };

  const secondMoment = { atUs: moment.atUs, steps: beside.step };
  const timeline = Timeline.of(scenarioToSpec(second.value));
  extendWithProgress(timeline, secondMoment, io);
  const warning = texts.links.differs[getMismatchCause(link)](beside.step);
  if (!endsIn(timeline, beside.fingerprint) && !warnings.includes(warning)) warnings.push(warning);
  return { scenario: second.value, moment: secondMoment, notes };
}

/** Null also for a generated link to the start of a run, which names no moment of interest. */
function getMoment(link: OpenableLink): LinkMoment | LinkPosition | null {
  if (link.kind === 'written')
    return link.moment ?? (link.opens !== null && 'kind' in link.opens ? getMoment(link.opens) : null);
  const { position } = link;
  return position === null || position.step + position.offsetUs === 0 ? null : position;
}

/** Plays the link's run up to its moment. Adds a warning if the run lacks that moment, or is not what its author saw. */
function locateMoment(link: OpenableLink, scenario: Scenario, warnings: string[], io: ProgressIo): RunLimit | null {
  const moment = getMoment(link);
  if (moment === null) return null;
  if ('atMs' in moment) return { atUs: Math.round(moment.atMs * US_PER_MS), steps: Infinity };

  const timeline = Timeline.of(scenarioToSpec(scenario));
  if ('stop' in moment) {
    const stops = listRunStops(scenario, scriptTexts);
    const stop = simulateToLastStop(timeline, stops)[moment.stop - 1]?.asked;
    if (stop !== undefined) return { atUs: stop.atUs, steps: stop.step };
    warnings.push(
      `The run does not reach stop ${moment.stop}; the scene has ${stops.length}. That part of the link is ignored.`,
    );
    return null;
  }

  const { step, offsetUs } = 'event' in moment ? { step: moment.event, offsetUs: 0 } : moment;
  extendWithProgress(timeline, { atUs: Infinity, steps: step }, io);
  if (timeline.steps < step)
    warnings.push(`The run ends before event ${step}. Its last event, ${timeline.steps}, is used instead.`);
  if (playsDifferently(link, timeline)) warnings.push(texts.links.differs[getMismatchCause(link)](step));
  return { atUs: timeline.endUs + offsetUs, steps: timeline.steps };
}

function playsDifferently(link: OpenableLink, timeline: Timeline): boolean {
  if (link.kind === 'written') return false;
  if (link.kind === 'run' && link.choicesDiffer === true) return true;
  return !endsIn(timeline, link.fingerprint ?? '');
}

/** Returns whether the last simulated state has this fingerprint. An empty one matches any state. */
function endsIn(timeline: Timeline, fingerprint: string): boolean {
  return stateHash(timeline.worldAt(timeline.steps)).startsWith(fingerprint);
}

/** Returns the moment that a subcommand is about: that of `--at`, else that of the link, else the default. */
export function chooseMoment(atUs: number | null, link: LinkArgument | null): RunLimit {
  return (atUs === null ? link?.moment : null) ?? { atUs: atUs ?? DEFAULT_UNTIL_US, steps: Infinity };
}
