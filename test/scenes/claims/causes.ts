import { assert, at } from '#base/assert.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { findFalseClaimAfterChange } from './check.ts';
import type { SceneRun } from './scene-run.ts';
import type { Annotations, TranscribedRun } from './transcript.ts';

const CAUSE_KINDS = ['crash', 'restart', 'cut', 'repair', 'loss', 'delay', 'freeze', 'timeout', 'forced'] as const;
type CauseKind = (typeof CAUSE_KINDS)[number];

const CAUSE_KIND_BY_ACTION: Partial<Record<ScheduledActionJson['do'], CauseKind>> = {
  crash: 'crash',
  wipe: 'crash',
  restart: 'restart',
  resume: 'restart',
  cut: 'cut',
  partition: 'cut',
  heal: 'repair',
  healAll: 'repair',
  drop: 'loss',
  hold: 'delay',
  delay: 'delay',
  pause: 'freeze',
  fireTimer: 'timeout',
};

/** A mention of the election does not admit that its timer was fired by hand. These words do. */
const ADMISSION = /\bby hand\b|\bwe (?:make|made|let)\b/i;

/** Something that the author of a scene has made happen. */
interface StagedEvent {
  readonly kind: CauseKind;
  readonly atUs: number;
  /** The action or link, as JSON. It names the hosts that the event involves. */
  readonly source: string;
  readonly scenarioWithout: Scenario;
}

/** The staged events that a `tells` annotation covers. */
interface Telling {
  readonly kind: CauseKind;
  /** Empty for any host. */
  readonly hosts: readonly string[];
  readonly fromUs: number;
  readonly untilUs: number;
}

/** Removes each staged event that no passage tells, and lists those without which a claim fails or a stop is missed. */
export function listUntoldCauses(transcribed: TranscribedRun, annotations: Annotations): string[] {
  const tellings = listTellings(transcribed, annotations);
  const untold = listStagedEvents(transcribed.run).filter((event) => !tellings.some((told) => covers(told, event)));

  return untold.flatMap(({ kind, source, scenarioWithout }) => {
    const failure = findFalseClaimAfterChange(transcribed, scenarioWithout, annotations);
    return failure === null ? [] : `No text tells ${source} as “${kind}”. Without it: ${failure}`;
  });
}

function covers({ kind, hosts, fromUs, untilUs }: Telling, event: StagedEvent): boolean {
  const isInvolved = hosts.length === 0 || hosts.some((host) => event.source.includes(host));
  return kind === event.kind && isInvolved && event.atUs >= fromUs && event.atUs <= untilUs;
}

/** A script has none, because each of its lines is a stop that shows its own instruction. */
function listStagedEvents(run: SceneRun): StagedEvent[] {
  const { scenario, timeline } = run;
  if (scenario.script !== undefined) return [];
  const { actions = [], network } = scenario;
  const positions = new StopFinder(timeline, actions.map(triggerFromJson)).all();
  const events: StagedEvent[] = [];

  for (const { stopIndex: actionIndex, step, atUs } of positions) {
    const action = actions[actionIndex];
    const kind = action && CAUSE_KIND_BY_ACTION[action.do];
    // A heartbeat is routine, whenever it is sent.
    if (kind === undefined || (action?.do === 'fireTimer' && action.timer !== 'election')) continue;
    const scenarioWithout = { ...scenario, actions: actions.toSpliced(actionIndex, 1) };
    const isForced = action?.do === 'fireTimer' && hearsFromLeader(run.worldAt(step), action.server);
    events.push({ kind: isForced ? 'forced' : kind, atUs, source: JSON.stringify(action), scenarioWithout });
  }

  const links = network?.links ?? [];
  for (const [linkIndex, link] of links.entries()) {
    if (link.cut !== true) continue;
    const scenarioWithout = { ...scenario, network: { ...network, links: links.toSpliced(linkIndex, 1) } };
    events.push({ kind: 'cut', atUs: 0, source: JSON.stringify(link), scenarioWithout });
  }
  return events;
}

/** Returns whether a running leader's heartbeats can reach the server and would restart its election timer. */
function hearsFromLeader({ hosts, links }: World, serverName: string): boolean {
  const to = hosts.findIndex(({ address }) => formatAddress(address) === serverName);
  const follower = at(hosts, to).state;
  if (follower.kind !== 'server') return false;

  return hosts.some(({ state, up, paused }, from) => {
    if (!up || paused || state.kind !== 'server' || state.raft.role !== 'leader') return false;
    const { currentTerm, configuration } = state.raft;
    const recipients = [...configuration.voters, ...(configuration.old ?? []), ...configuration.learners];
    const isConnected = !at(links, from * hosts.length + to).cut;
    return isConnected && recipients.includes(follower.raft.id) && currentTerm >= follower.raft.currentTerm;
  });
}

/**
 * A passage tells of what happens between the stop before it and the stop after it. With `earlier` it reaches back to
 * the start, and with `throughout` it covers the whole run. The speaker's notes tell the viewer nothing.
 */
function listTellings({ name, run, sections }: TranscribedRun, annotations: Annotations): Telling[] {
  const tellings: Telling[] = [];
  for (const section of sections) {
    const { stopIndex } = section;
    const previousUs = stopIndex === null ? 0 : (run.positions[stopIndex - 1]?.asked?.atUs ?? 0);
    const nextUs = stopIndex === null ? Infinity : (run.positions[stopIndex + 1]?.asked?.atUs ?? Infinity);

    const shown = section.passages.filter(({ kind }) => kind !== 'notes' && kind !== 'reply');
    const annotated = shown.flatMap((passage) =>
      annotations.get(name, section, passage).map((annotation) => ({ ...annotation, text: passage.text })),
    );
    for (const { kind, value, text } of annotated) {
      if (kind !== 'tells') continue;
      const [cause, ...words] = value.split(' ');
      const causeKind = CAUSE_KINDS.find((known) => known === cause);
      assert(causeKind !== undefined, `${name}, ${section.heading}: unknown cause in “tells ${value}”`);
      if (causeKind === 'forced' && !ADMISSION.test(text)) continue;

      const isThroughout = words.includes('throughout');
      tellings.push({
        kind: causeKind,
        hosts: words.filter((word) => /^[SC]\d$/.test(word)),
        fromUs: isThroughout || words.includes('earlier') ? 0 : previousUs,
        untilUs: isThroughout ? Infinity : nextUs,
      });
    }
  }
  return tellings;
}
