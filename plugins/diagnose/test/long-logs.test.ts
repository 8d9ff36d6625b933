import { expect, test } from 'vitest';
import { atLevel } from '../../../test/level.ts';
import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import { listOutagesBySeverity } from '../src/model/conclusions/report.ts';
import { DEFAULT_LOG_FACT_LIMITS } from '../src/model/read/long-log-sampler.ts';
import { encodeUtf8, parseSampleLogs, toEnglishReportText } from './samples.ts';

const IDS = ['aa01', 'bb02', 'cc03'];
/** Divides the limits and the length of the logs, except before a release. */
const SCALE = atLevel('release') ? 1 : 10;
const LIMITS = {
  maxUnsampled: DEFAULT_LOG_FACT_LIMITS.maxUnsampled / SCALE,
  maxRetained: DEFAULT_LOG_FACT_LIMITS.maxRetained / SCALE,
};
const ELECTIONS = 45_000 / SCALE;
/** Index of the election that is preceded by a long time without a winner. */
const LATE_ELECTION = 20_000 / SCALE;
const LOST = 2400 / SCALE;

/** Generates logs in which each leader lasts five seconds before the next election. */
function flappingLogs() {
  const lines = IDS.map((): string[] => []);
  let ms = Date.parse('2026-03-01T00:00:00Z');
  let term = 1;
  const write = (server: number, text: string): void =>
    void lines[server]?.push(`${new Date(ms).toISOString()} ${IDS[server]} ${text}`);
  const ask = (server: number): void => {
    write(server, `is starting a new election at term ${term - 1}`);
    write(server, `became candidate at term ${term}`);
    write(server, `received MsgVoteResp from ${IDS[server]} at term ${term}`);
  };
  for (let index = 0; index < ELECTIONS; index++) {
    for (let lost = 0; index === LATE_ELECTION && lost < LOST; lost++) {
      ms = ms + 1500;
      term = term + 1;
      for (const server of IDS.keys()) ask(server);
    }
    ms = ms + (index === LATE_ELECTION ? 1500 : 5000);
    term = term + 1;
    const leader = index % IDS.length;
    ask(leader);
    for (const server of IDS.keys()) {
      write(server, `became ${server === leader ? 'leader' : 'follower'} at term ${term}`);
      write(server, `elected leader ${IDS[leader]} at term ${term}`);
    }
    if (index === ELECTIONS - LATE_ELECTION) write(2, 'A tick missed to fire');
  }
  return lines.map((own, server) => ({ name: `n${server + 1}.log`, lines: own }));
}

test('for very long logs, the report covers the longest failure and rare events, and counts the rest', () => {
  const recording = parseSampleLogs(flappingLogs(), encodeUtf8, LIMITS);
  expect(recording.observations.length).toBeLessThan(LIMITS.maxUnsampled / 3);
  const report = diagnoseClusterLogs(recording);
  const [longest] = listOutagesBySeverity(report);
  expect(((longest?.toUs ?? 0) - (longest?.fromUs ?? 0)) / 1e6).toBeCloseTo(LOST * 1.5, -1);
  expect(report.findings.filter(({ type }) => type === 'slow')).toHaveLength(1);
  const [counted] = report.findings.filter((finding) => finding.type === 'counted');
  expect((counted?.won ?? 0) + report.leaderPeriods.filter(({ isHearsay }) => !isHearsay).length).toBe(ELECTIONS);
  expect(report.leaderPeriods.at(-1)).toMatchObject({ leader: 'cc03', term: 1 + ELECTIONS + LOST });
  expect(report.safety.violations).toEqual([]);
  expect(toEnglishReportText(report).summary).toContain(`elections and won ${counted?.won}.`);
});
