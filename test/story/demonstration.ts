import { stateHash } from '#engine/cluster/encode.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type ClusterAction, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { findHeadline } from '#story/headlines.ts';
import { Pacer } from '#story/pace.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import { en } from '#texts/en/index.ts';
import { runTimeline } from '../run-timeline.ts';

const FRAME_MS = 100;
/** The lecturer acts once the run has a leader and nothing has happened for this long. */
const CALM_MS = 6000;
const SERVERS = [1, 2, 3, 4, 5];

interface Measurements {
  /** Wall-clock ms from an action to the next headline, and for which a headline stood until the run replaced it. */
  readonly waits: number[];
  readonly readings: number[];
  readonly texts: string[];
  readonly kinds: Set<string>;
  /** Where each headline appears, with the actions up to then. */
  readonly moments: { readonly scenario: Scenario; readonly step: number; readonly fingerprint: string }[];
}

/** Plays the demonstration of demonstration.spec.ts without a page, and then a snapshot, a split vote and a new server. */
export function demonstrate(seed: number): Measurements {
  const scenario: Scenario = { ...defaultScenario, seed, raft: { ...defaultScenario.raft, membership: 'single' } };
  let timeline = runTimeline(scenario, { steps: 0 });
  let atUs = 0;
  const measured: Measurements = { waits: [], readings: [], texts: [], kinds: new Set(), moments: [] };
  const getLeader = (): number => findCurrentLeader(timeline.worldAt(timeline.steps))?.host.address ?? 0;

  const play = (...actions: ClusterAction[]): void => {
    timeline = timeline.branch(
      timeline.steps,
      actions.map((action) => ({ place: { atUs }, action })),
    );
    const pacer = new Pacer(timeline);
    const changes: number[] = [];
    let shownStep = -1;
    let readStep = -1;
    for (let ms = 0; ms - (changes.at(-1) ?? 0) < CALM_MS || getLeader() === 0; ms += FRAME_MS) {
      timeline.extendTo({ atUs });
      const headline = readStep === timeline.steps ? null : findHeadline(timeline, timeline.steps);
      readStep = timeline.steps;
      if (headline !== null && headline.step !== shownStep) {
        shownStep = headline.step;
        changes.push(ms);
        const fingerprint = stateHash(timeline.worldAt(timeline.steps));
        measured.moments.push({
          scenario: toScenarioWithActions(scenario, timeline),
          step: timeline.steps,
          fingerprint,
        });
        measured.kinds.add(headline.fact.kind);
        measured.texts.push(describeHeadline(headline.fact, { timeline, name: formatAddress, texts: en }).main);
      }
      const pace = pacer.getPace(timeline.steps, atUs);
      atUs += FRAME_MS * pace(atUs);
    }

    atUs = Math.ceil(atUs);
    timeline.extendTo({ atUs });
    measured.waits.push(changes.find((ms) => ms > 0) ?? Infinity);
    measured.readings.push(...changes.slice(1).map((ms, index) => ms - (changes[index] ?? 0)));
  };
  const write = (server: number, value: number): ClusterAction => ({
    do: 'tell',
    address: 101,
    order: { operation: { kind: 'set', key: 'x', value }, server },
  });
  play();
  const first = getLeader();
  play(write(first, 1));
  play({ do: 'crash', server: first });
  play({ do: 'restart', server: first });
  const second = getLeader();
  const minority = [second, (second % SERVERS.length) + 1];
  play({ do: 'partition', groups: [minority, SERVERS.filter((server) => !minority.includes(server))] });
  play(write(second, 2));
  play(write(getLeader(), 3));
  play({ do: 'healAll' });

  const followers = SERVERS.filter((server) => server !== getLeader());
  play(...followers.map((server): ClusterAction => ({ do: 'fireTimer', server, timer: ELECTION_TIMER })));
  play(write(getLeader(), 4));
  play({ do: 'tell', address: getLeader(), order: { type: 'TakeSnapshot' } }, write(getLeader(), 5));
  play(
    { do: 'join', server: 6 },
    {
      do: 'tell',
      address: getLeader(),
      order: { type: 'ChangeConfiguration', change: { kind: 'addServer', server: 6 } },
    },
  );
  return measured;
}
