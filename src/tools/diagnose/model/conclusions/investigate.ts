import { evidenceIn, type KnownVotersAt } from '../evidence/evidence.ts';
import type { Recording, ServerKey } from '../recording.ts';
import { checkSafety } from '../safety/check-safety.ts';
import { endedTogether, freezesOf, neverSeen, type ServerEvidence, stopsOf } from './absences.ts';
import { asShown, cutsOf, partialCuts } from './cuts.ts';
import { findingsFrom, neverLed } from './findings.ts';
import { lastLeaderOf, leaderChanges, showsEveryGap, shutdownStart } from './leader-changes.ts';
import { provenTimes, searchesIn } from './leaderless.ts';
import { lostElectionsIn } from './lost-elections.ts';
import { Members } from './members.ts';
import { type Reign, reignsOf } from './reigns.ts';
import type { LogReport } from './report.ts';
import { Times, type Trouble } from './troubles.ts';

/** Logs may name fewer servers than there are: a cluster has three at least. */
const UNNAMED: readonly ServerKey[] = ['unnamed 1', 'unnamed 2'];

/**
 * Finds out what happened to a cluster from what its servers wrote: first what the logs show, then who led and who could not
 * take part, then why there was no leader. Each step says less where lines are missing.
 */
export function investigate(recording: Recording): LogReport {
  const evidence = evidenceIn(recording);
  const { events, missing, clocksAheadUs, areClocksKnown } = evidence;
  const members = new Members(evidence);
  const all = recording.servers.map(({ key }) => key);
  // Where lines are missing, they may tell of other voters. Whoever lacks a majority of all servers lacks one of these, too.
  const votersAt: KnownVotersAt = (us) => (missing.noneNear(us, us) ? (members.at(us)?.voters ?? null) : likelyAt(us));
  const likelyAt = (us: number): readonly ServerKey[] => {
    const left = all.filter((key) => (members.removedUs.get(key) ?? Infinity) >= us);
    return left.length > 2 ? left : [...all, ...UNNAMED].slice(0, 3);
  };
  const voters = (us: number): readonly ServerKey[] => votersAt(us) ?? likelyAt(us);
  const reigns = reignsOf(evidence);
  const about = (server: ServerKey): ServerEvidence => {
    const [log = [], mentions = []] = [evidence.logs.get(server), evidence.allMentions.get(server)];
    return { ...evidence, server, log, mentions, voters };
  };
  const alone = endedTogether(troublesIn(all.map(about), reigns), reigns, evidence);
  const aloneTimes = new Times(alone);
  const likely = [...alone, ...partialCuts(evidence.logs, reigns, aloneTimes, evidence.timeoutUs)];
  const times = new Times(likely);
  const troubles = likely.map((one) => (one.kind === 'cutOff' ? asShown(one, about(one.server)) : one));
  const lost = lostElectionsIn(evidence, reigns, aloneTimes, votersAt);
  const searches = searchesIn(evidence, reigns);
  const background = {
    ...evidence,
    endUs: events.at(-1)?.us ?? 0,
    troubles: times,
    lost: new Times(lost),
    searches: new Times(searches),
    proven: new Times(provenTimes(searches, likely, voters)),
    voters,
    areVotersKnown: (us: number) => missing.noneNear(us, us) && members.at(us) !== null,
  };
  const changes = leaderChanges(reigns, background);
  const lastLeader = lastLeaderOf(changes.at(-1), background);
  const told = [...(reigns.length === 0 ? neverLed(evidence) : changes), ...members.changes].sort(
    (a, b) => a.fromUs - b.fromUs,
  );
  return {
    files: recording.files,
    servers: recording.servers,
    fromUs: events[0] === undefined ? null : Math.min(events[0].us, reigns[0]?.fromUs ?? Infinity),
    toUs: events.at(-1)?.us ?? null,
    lastLeader,
    shutdownFromUs: shutdownStart(changes.at(-1), background),
    showsEveryGap: lastLeader !== null && showsEveryGap(reigns, changes, background),
    timeoutUs: evidence.timeoutUs,
    configurations: members.configurations,
    reigns,
    troubles,
    clocksAheadUs,
    areClocksKnown,
    findings: findingsFrom(evidence, told, troubles, lost),
    safety: checkSafety(recording),
  };
}

/** When servers did not run or were frozen, and when they had lost so many others that they could not lead. */
function troublesIn(cases: readonly ServerEvidence[], reigns: readonly Reign[]): Trouble[] {
  const absences = cases.flatMap((one) => {
    // If no line links a name with a log, the log may be that of this server.
    const others = [...one.logs.keys()].filter((other) => !one.mentions.some(({ server }) => server === other));
    if (one.log.length === 0 && others.some((other) => !one.areDistinct(one.server, other))) return [];
    const stops = stopsOf(one);
    return [...stops, ...freezesOf(one, new Times(stops), reigns), ...neverSeen(one)];
  });
  const times = new Times(absences);
  const isDown = (server: ServerKey, us: number): boolean => times.at(us).some((absence) => absence.server === server);
  return [...absences, ...cases.flatMap((one) => cutsOf(one, isDown))];
}
