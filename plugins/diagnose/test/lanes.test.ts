import { describe, expect, it } from 'vitest';
import { runTimeline } from '../../../test/run-timeline.ts';
import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import { buildClusterDiagramData, getCutLinksAt, getLaneStatesAt } from '../src/state/lanes.ts';
import { createScenarioFromLogsAt, showsLogEnds } from '../src/state/scenario.ts';
import { loadSampleLogs, parseSampleLogs, SAMPLE_CLUSTERS, type SampleClusterName } from './samples.ts';

function incidentOf(cluster: SampleClusterName, without = '') {
  const recording = parseSampleLogs(loadSampleLogs(cluster).filter(({ name }) => name !== without));
  const report = diagnoseClusterLogs(recording);
  return { report, lanes: buildClusterDiagramData(recording, report) };
}

describe.each(SAMPLE_CLUSTERS)('the logs of %s', (cluster) => {
  const incident = incidentOf(cluster);
  const { report, lanes } = incident;
  const startUs = report.fromUs ?? 0;

  it('show at any time the leader that the report names', () => {
    const addresses = new Map(report.servers.map(({ key }, index) => [key, index + 1]));
    expect(report.leaderPeriods.length > 0).toBe(!/alone|certificates/.test(cluster));
    for (const { leader, fromUs, term } of report.leaderPeriods) {
      const standing = getLaneStatesAt(lanes, fromUs - startUs).get(addresses.get(leader) ?? 0);
      // Nothing is drawn for a leader whose own log is missing.
      if (standing !== undefined) expect(standing).toMatchObject({ role: 'leader', ...(term !== null && { term }) });
    }
  });

  it('convert to a runnable scenario at every moment of the report', () => {
    for (const { fromUs } of report.findings) {
      const scenario = createScenarioFromLogsAt(incident, fromUs - startUs, 'A moment');
      // No events occur while no server is running.
      const { servers } = scenario;
      const isRunning = typeof servers === 'number' || servers.some(({ state }) => state?.down !== true);
      expect(runTimeline(scenario, { atUs: 1_000_000 }).steps > 0).toBe(isRunning);
    }
  });
});

it('shows who was cut off from whom for as long as it lasted', () => {
  const { report, lanes } = incidentOf('etcd-cluster');
  const cut = report.findings.find(({ type }) => type === 'cutOff');
  const { fromUs = 0, toUs } = cut ?? {};
  const endUs = toUs ?? 0;
  const startUs = report.fromUs ?? 0;
  const pairs = [...getCutLinksAt(lanes, (fromUs + endUs) / 2 - startUs)];
  expect(pairs).toEqual(expect.arrayContaining(['1-5', '2-5', '3-5', '1-4', '3-4']));
  expect(pairs).not.toContain('1-2');
  expect([...getCutLinksAt(lanes, endUs - startUs)]).toEqual([]);
});

it('continues with the members at that moment, and assumes that a server without a log is running', () => {
  const incident = incidentOf('etcd-cluster', 'n2.log');
  const runningAt = (time: string) => {
    const day = new Date((incident.report.fromUs ?? 0) / 1000).toISOString().slice(0, 11);
    const { servers } = createScenarioFromLogsAt(
      incident,
      Date.parse(`${day}${time}Z`) * 1000 - (incident.report.fromUs ?? 0),
      '',
    );
    return typeof servers === 'number' ? [] : servers.map(({ label, state }) => (state?.down ? 'down' : label));
  };
  expect(runningAt('03:41:35')).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
  expect(runningAt('03:42:36')).toEqual(['n1', 'n2', 'n3', 'n4', 'n6']);
});

it('knows whether a simulation has to assume that all logs are equal', () => {
  const { report, lanes } = incidentOf('etcd-cluster');
  expect(showsLogEnds(lanes, -1)).toBe(false);
  expect(showsLogEnds(lanes, (report.toUs ?? 0) - (report.fromUs ?? 0))).toBe(true);
});
