import { SCENES } from 'virtual:scenes';
import { expect, it } from 'vitest';
import { formatAddress } from '#engine/cluster/names.ts';
import { type ClusterAction, ELECTION_TIMER, type World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { listServerAddresses } from '#page/commands/topology.ts';
import { buildHeadline, describeStep } from '#page/headline/headline-content.ts';
import { describeSituation } from '#page/headline/situation.ts';
import { findAllSceneStops } from '#page/scene/quiz.ts';
import { seekToCursor } from '#page/store/store.ts';
import type { PageTextContext } from '#page/store/texts.ts';
import { en } from '#texts/en/index.ts';
import { getTexts } from '#texts/index.ts';
import { firstSeed, sampleCases } from '../../level.ts';
import { placeholder } from '../../text-patterns.ts';
import { splitStatements } from '../../texts/describe/truth/facts.ts';
import { ASK_FOR_VOTES } from '../../texts/describe/truth/present-facts.ts';
import { readMessage } from '../../texts/describe/truth/reading.ts';
import { app, getRaftState, openSceneAt, timeline, world } from '../page.tsx';

/** Returns a random action that a speaker might apply during a presentation. */
function sampleAction(dice: RandomStream, now: World): ClusterAction {
  const servers = listServerAddresses(now);
  const server = dice.pick(servers);
  const others = servers.filter((other) => other !== server);
  return dice.pick<ClusterAction>([
    { do: hostOf(server)?.up === true ? 'crash' : 'restart', server },
    { do: 'pause', server },
    ...others.slice(0, 1).flatMap((): ClusterAction[] => [
      { do: 'cut', from: server, to: dice.pick(others) },
      { do: 'partition', groups: [[server], others] },
    ]),
    ...messagesInFlight(now)
      .slice(0, 1)
      .map(({ from, to, ordinal, copy }): ClusterAction => ({ do: 'drop', message: { from, to, ordinal, copy } })),
  ]);
}

// The helpers below derive the facts from the servers directly, independently of the headline code.
const hostOf = (id: number) => world().hosts[id - 1];
const isUp = (id: number) => hostOf(id)?.up === true;
const works = (id: number) => isUp(id) && hostOf(id)?.paused === false && hostOf(id)?.diskSpeed !== 'hangs';
const all = () => listServerAddresses(world());
const leaders = () => all().filter((id) => isUp(id) && getRaftState(id).role === 'leader');
const leads = (id: number, term: number) => leaders().includes(id) && getRaftState(id).currentTerm === term;
const near = (id: number) =>
  all().filter((peer) => peer !== id && works(peer) && !isLinkCut(world(), id, peer) && !isLinkCut(world(), peer, id));

/** A leader sends requests only to its members and to servers that catch up, so no other can reply. */
function replying(id: number): number[] {
  const raft = getRaftState(id);
  const { voters, learners, old } = raft.configuration;
  const newcomers = raft.role === 'leader' ? (raft.change?.catchUp?.servers ?? []) : [];
  return near(id).filter((peer) => [...voters, ...learners, ...(old ?? []), ...newcomers].includes(peer));
}

function isMajorityFor(id: number, group = [id, ...near(id)]): boolean {
  const { voters, old } = getRaftState(id).configuration;
  return [voters, old ?? voters].every((set) => 2 * set.filter((voter) => group.includes(voter)).length > set.length);
}

function isFailingHalf(named: number[], half: 'old' | 'voters'): boolean {
  const configurations = all().map((id) => getRaftState(id).configuration);
  const isHalf = configurations.some((joint) => joint.old !== null && joint[half]?.join() === named.join());
  return isHalf && 2 * named.filter(works).length <= named.length;
}

function hasNewerLog(id: number, than: number): boolean {
  const a = getRaftState(id).log;
  const b = getRaftState(than).log;
  return (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;
}

/** Checks a sentence, given the server that it names, any other servers, and any term. */
type Check = (id: number, others: number[], term: number) => boolean;
const each =
  (holds: (id: number) => boolean): Check =>
  (id, others) =>
    [id, ...others].every(holds);

const { situation } = en.narration;
const { leaders: leaderStates, causes } = en.leadership;

/** Every message with which the headline describes the state of a branch, with a check of whether it is true. */
const CLAIMS: readonly (readonly [messages: readonly string[], Check])[] = [
  [[situation.timers], () => all().every((id) => !works(id) || getRaftState(id).role !== 'candidate')],
  [[situation.nobodyKnows(placeholder('entry'))], () => leaders().length === 0],
  [
    [situation.isOnMajority(placeholder('entry'))],
    () =>
      leaders().some((id) => {
        const { log, commitIndex } = getRaftState(id);
        const holders = all().filter(
          (peer) => getRaftState(peer).log.termAt(commitIndex + 1) === log.termAt(commitIndex + 1),
        );
        return isMajorityFor(id, holders);
      }),
  ],
  [
    [situation.unheard(placeholder('leader')), situation.unheardBut(placeholder('leader'), placeholder('answers'))],
    (id, others) => leaders().includes(id) && !isMajorityFor(id) && others.join() === replying(id).join(),
  ],
  [
    [situation.copies(placeholder('leader'), placeholder('entry')), situation.awaitsReplies(placeholder('leader'))],
    (id) => isMajorityFor(id) && getRaftState(id).commitIndex < getRaftState(id).log.lastIndex,
  ],
  [
    [situation.cannotKnow, situation.needsOwnEntry].map((say) => say(placeholder('leader'), placeholder('entry'))),
    (id) => leaders().includes(id) && getRaftState(id).log.lastTerm < getRaftState(id).currentTerm,
  ],
  [
    [leaderStates.followed, situation.idle(placeholder('server'), placeholder('term'))],
    (id, _, term) =>
      leads(id, term) &&
      works(id) &&
      isMajorityFor(
        id,
        [id, ...near(id)].filter((peer) => getRaftState(peer).currentTerm <= term),
      ),
  ],
  [
    [leaderStates.minority, leaderStates.alone],
    (id, others, term) => leads(id, term) && !isMajorityFor(id) && others.join() === replying(id).join(),
  ],
  [
    [leaderStates.replaced],
    (id, _, term) => leads(id, term) && near(id).some((peer) => getRaftState(peer).currentTerm > term),
  ],
  [[causes.tooFewOld], (id, others) => isFailingHalf([id, ...others], 'old')],
  [[causes.tooFewNew], (id, others) => isFailingHalf([id, ...others], 'voters')],
  [
    [causes.joint],
    (id, others) =>
      all().some((server) => {
        const { voters, old } = getRaftState(server).configuration;
        return old !== null && [...old, ...voters].join() === [id, ...others].join();
      }),
  ],
  [[en.leadership.none], () => leaders().length === 0],
  [ASK_FOR_VOTES, each((id) => isUp(id) && getRaftState(id).role === 'candidate')],
  [[causes.crashed, causes.neverStarted], each((id) => !isUp(id))],
  [[causes.frozen, leaderStates.frozen], each((id) => hostOf(id)?.paused === true)],
  [[causes.hanging, causes.leaderHangs, leaderStates.hanging], each((id) => hostOf(id)?.diskSpeed === 'hangs')],
  [[causes.tooFewRun, causes.split], () => !all().some((id) => works(id) && isMajorityFor(id))],
  [[causes.reaches, causes.reachesNobody], (id, others) => others.join() === near(id).join()],
  [
    [causes.reachesOneWay],
    (id, others) => others.every((peer) => !isLinkCut(world(), id, peer) && isLinkCut(world(), peer, id)),
  ],
  [[causes.outdated], (id, others) => isMajorityFor(id) && others.some((peer) => hasNewerLog(peer, id))],
  [[causes.timersStopped], each((id) => hostOf(id)?.frozen[ELECTION_TIMER] === true)],
];

const FACTS = CLAIMS.map(([messages, holds]) => ({ messages, holds }));

function findFalseSentences(text: string): string[] {
  const unnamed = leaders()
    .filter((id) => !text.includes(formatAddress(id)))
    .map((id) => `${formatAddress(id)} leads, and is not named`);
  const wrong = splitStatements(text, FACTS).filter((sentence) => {
    const [id = 0, ...others] = [...sentence.matchAll(/S(\d)/g)].map(([, digit]) => Number(digit));
    const checks = FACTS.flatMap(({ messages, holds }) =>
      messages
        .flatMap((message) => readMessage(message, sentence))
        .map(({ values }) => holds(id, others, values['term'] ?? Number.NaN)),
    );
    return checks.length === 0 || checks.includes(false);
  });
  return [...unnamed, ...wrong];
}

/** Returns the false sentences in the current headline. Scene narration is not allowed to appear in it. */
function findFalseSentencesAtCursor(): string[] {
  const words: PageTextContext = {
    texts: getTexts('en'),
    name: formatAddress,
    localize: () => expect.unreachable('a planned text is said'),
  };
  const here = { timeline: timeline(), step: app().cursor.step };
  const { main } = buildHeadline(app(), words, here);
  if (app().scenario.lesson !== undefined) return main === describeStep(here, words.texts, formatAddress) ? [] : [main];
  // The story's tests check its rows.
  return findFalseSentences(describeSituation(here, words).sentence);
}

/** Returns the moments in the next ten seconds at which the headline's facts may change, plus each full second. */
function momentsAfter(step: number, atUs: number): number[] {
  const run = timeline();
  run.extendTo({ atUs: atUs + 10_000_000 });
  const seconds = Array.from({ length: 10 }, (_, second) => run.index.stepAt(atUs + (second + 1) * 1_000_000));
  return [step, ...run.laneChanges.map((change) => change.step).filter((changeStep) => changeStep > step), ...seconds];
}

const SEED = firstSeed(29);

it.each(
  sampleCases(
    SCENES.map(({ id }, index) => ({ id, nth: index })),
    12,
    'release',
  ),
)(
  'after a what-if at each stop of $id the script is suspended, the headline is true for ten seconds, and R returns',
  async ({ id, nth }) => {
    const dice = new RandomStream(SEED * 1000 + nth);
    const { beats: stops } = await openSceneAt(id);
    const wrong = new Set<string>();
    for (const stop of findAllSceneStops(app())) {
      seekToCursor(stop);
      const { cursor } = app();
      for (let acts = dice.between(1, 2); acts > 0; acts--) app().applyActions(sampleAction(dice, world()));
      const { step, atUs } = app().cursor;
      for (const later of momentsAfter(step, atUs)) {
        app().seekStep(later);
        for (const sentence of findFalseSentencesAtCursor()) wrong.add(`stop ${stop.stopIndex + 1}: ${sentence}`);
      }
      const planned = timeline().appliedActions.filter(
        (applied) => applied.step > step && applied.action.do !== 'tell',
      );
      expect(planned, 'planned crashes and cuts').toEqual([]);
      returnToOriginal();
      expect([app().scenario.beats, app().cursor]).toEqual([stops, cursor]);
    }
    expect([...wrong]).toEqual([]);
  },
);
