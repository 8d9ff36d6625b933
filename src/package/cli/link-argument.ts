import { fail, ok, type Result } from '../../base/result.ts';
import { US_PER_MS } from '../../base/time.ts';
import { triggerFromJson } from '../../run/scenario/action-json.ts';
import { resolveLinkVariant } from '../../run/scenario/former-run.ts';
import type { LinkMoment } from '../../run/scenario/handwritten-link.ts';
import { type PageLink, parseLink } from '../../run/scenario/link.ts';
import { formatScenarioProblem } from '../../run/scenario/problem.ts';
import { loadSceneScenario } from '../../run/scenario/scene.ts';
import type { LinkPosition, SceneLink } from '../../run/scenario/scene-link.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import { StopFinder } from '../../run/timeline/stop-finder.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { deflateCompression } from '../../runner/compression.ts';
import { describeLinkMistakes } from '../../texts/describe/problems.ts';
import { texts } from '../../texts/en/texts.ts';
import { type CliIo, extendWithProgress } from './io.ts';
import { DEFAULT_UNTIL_US, type LinkArgument } from './subcommand.ts';

interface LoadedLink {
  readonly scenario: Scenario;
  readonly link: LinkArgument;
  /** Describes the parts of a handwritten link that were ignored. Empty if there are none. */
  readonly warning: string;
}

const NO_SCENARIO = 'This link carries no scenario. Open it on the page, and save the run as a file under Share.';

/** Returns whether an argument is a link: a whole URL, or its part from `#` on. */
export function isLink(argument: string): boolean {
  return /^[\s<]*(?:#|(?:https?|file):\/\/)/i.test(argument);
}

/** Loads the scenario that a link carries or names. Nothing is fetched. The error is ready to print. */
export async function loadLinkArgument(argument: string): Promise<Result<LoadedLink, string>> {
  const start = argument.search(/#|%23/);
  if (start < 0) return fail('This link has no "#", so it names no run. Copy all of it, and put it in quotes.');
  const hash = argument.slice(start).replace(/^%23/, '#').trim();
  const read = await parseLink(hash, deflateCompression);
  if (!read.ok) return fail(read.error.message);
  const link = read.value;
  if (link.kind === 'home') return fail(NO_SCENARIO);
  const opens = link.kind === 'written' ? link.opens : link.kind === 'run' ? link.scenario : link;
  if (opens === null) return fail(NO_SCENARIO);
  const scenario = 'kind' in opens ? await loadScene(opens) : ok(opens);
  if (!scenario.ok) return scenario;
  const warning = link.kind === 'written' ? describeLinkMistakes(link.slips, texts) : '';
  return ok({ scenario: scenario.value, link: { hash, moment: getMoment(link) }, warning });
}

function getMoment(link: Exclude<PageLink, { readonly kind: 'home' }>): LinkArgument['moment'] {
  if (link.kind !== 'written') return link.position;
  return link.moment ?? (link.opens !== null && 'kind' in link.opens ? link.opens.position : null);
}

async function loadScene(link: SceneLink): Promise<Result<Scenario, string>> {
  const scene = await loadSceneScenario(link.scene, await resolveLinkVariant(link));
  return scene.ok ? scene : fail(scene.error.map(formatScenarioProblem).join('\n'));
}

/** A limit for a run: a time, and the last event to play if several happen at that time. */
export interface RunLimit {
  readonly atUs: number;
  readonly steps: number;
}

/** A scene's stops are searched for this long. */
const STOP_SEARCH_US = 60_000_000;

/** Returns the moment that a subcommand is about: that of `--at`, else that of the link, else the default. */
export function chooseMoment(atUs: number | null, scenario: Scenario, link: LinkArgument | null, io: CliIo): RunLimit {
  const moment = link?.moment ?? null;
  const linked = atUs === null && moment !== null ? locateMoment(moment, scenario, io) : null;
  // A link to the start of a run names no moment of interest.
  return linked !== null && linked.atUs + linked.steps > 0
    ? linked
    : { atUs: atUs ?? DEFAULT_UNTIL_US, steps: Infinity };
}

function locateMoment(moment: LinkMoment | LinkPosition, scenario: Scenario, io: CliIo): RunLimit | null {
  if ('atMs' in moment) return { atUs: Math.round(moment.atMs * US_PER_MS), steps: Infinity };
  const timeline = Timeline.of(scenarioToSpec(scenario));
  if ('stop' in moment) {
    extendWithProgress(timeline, { atUs: STOP_SEARCH_US }, io);
    const stops = new StopFinder(timeline, (scenario.beats ?? []).map(triggerFromJson)).all();
    const stop = stops.find(({ beat }) => beat === moment.stop - 1);
    return stop === undefined ? null : { atUs: stop.atUs, steps: stop.step };
  }
  const { step, offsetUs } = 'event' in moment ? { step: moment.event, offsetUs: 0 } : moment;
  extendWithProgress(timeline, { atUs: Infinity, steps: step }, io);
  return { atUs: timeline.endUs + offsetUs, steps: timeline.steps };
}
