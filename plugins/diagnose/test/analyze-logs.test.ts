import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { diagnoseClusterLogs } from '../src/model/conclusions/investigate.ts';
import { ClusterLogReader } from '../src/model/read/log-reader.ts';
import {
  analyzeLogFiles,
  appendResultBatch,
  readEvidenceLines,
  splitResultIntoBatches,
  withEmptyResultLists,
} from '../src/state/analyze-logs.ts';
import { buildClusterDiagramData } from '../src/state/lanes.ts';
import {
  analyzeSampleLogs,
  encodeUtf8,
  listFindingSentences,
  loadSampleLogs,
  parseSampleLogs,
  type SampleLogFile,
} from './samples.ts';

const LOGS = loadSampleLogs('hashicorp-cluster');

/** Returns a tar header block and the file's content, padded to whole blocks. */
function createTarEntry(name: string, data: string | Uint8Array, type = '0'): Uint8Array[] {
  const content = typeof data === 'string' ? encodeUtf8(data) : data;
  const header = new Uint8Array(512);
  header.set(encodeUtf8(name));
  header.set(encodeUtf8(`${content.length.toString(8).padStart(11, '0')}\0`), 124);
  header.set(encodeUtf8(type), 156);
  header.set(encodeUtf8('ustar\0'), 257);
  return [header, content, new Uint8Array((512 - (content.length % 512)) % 512)];
}

function textOf({ lines }: SampleLogFile): string {
  return `${lines.join('\n')}\n`;
}

/** A tar archive of a log folder, including the extra entries that `tar` adds on macOS. */
const ARCHIVE = new Uint8Array(
  await new Blob([
    ...createTarEntry('logs/', '', '5'),
    ...LOGS.flatMap((log) => [
      ...createTarEntry(`logs/._${log.name}`, 'Mac OS X'),
      ...createTarEntry(`logs/${log.name}`, textOf(log)),
    ]),
    new Uint8Array(1024),
  ] as BlobPart[]).arrayBuffer(),
);

function readArchive(members: readonly Uint8Array[][], size = 1_000_000) {
  const archive = Buffer.concat(members.flat());
  const reader = new ClusterLogReader();
  const file = reader.open('logs.tar');
  for (let at = 0; at < archive.length; at += size) file.push(archive.subarray(at, at + size));
  file.end();
  const report = diagnoseClusterLogs(reader.finish());
  return { report, damaged: report.files.filter(({ isCutShort }) => isCutShort).map(({ name }) => name) };
}

it.each([7, 1_000_000])('gzipped members of an archive are unpacked, in parts of %i bytes', (size) => {
  const { report, damaged } = readArchive(
    LOGS.map((log) => createTarEntry(`${log.name}.1.gz`, gzipSync(textOf(log)))),
    size,
  );
  expect(damaged).toEqual([]);
  expect(listFindingSentences(report)).toEqual(listFindingSentences(analyzeSampleLogs(LOGS)));
});

it('a .tar.gz inside an archive is unpacked', () => {
  const { report } = readArchive([createTarEntry('all.tar.gz', gzipSync(ARCHIVE))]);
  expect(listFindingSentences(report)).toEqual(listFindingSentences(analyzeSampleLogs(LOGS)));
});

it('a truncated gzipped member is reported, and read as far as it goes', () => {
  const members = LOGS.map((log, index) =>
    createTarEntry(log.name, gzipSync(textOf(log)).subarray(0, index === 0 ? -100 : undefined)),
  );
  const { report, damaged } = readArchive(members);
  expect(damaged).toEqual([LOGS[0]?.name]);
  expect(report.files.map(({ telling }) => telling > 0)).toEqual([true, true, true]);
});

it('control characters in the name of a member are replaced', () => {
  const { report } = readArchive([createTarEntry('a\x1b[2Jb\x9b\u202e.log', 'text\n')]);
  expect(report.files.map(({ name }) => name)).toEqual(['a�[2Jb��.log']);
});

it.each([1, 511, 1000, 1_000_000])('the logs in an archive are read like files, in parts of %i bytes', (size) => {
  const reader = new ClusterLogReader();
  const file = reader.open('logs.tar');
  for (let at = 0; at < ARCHIVE.length; at += size) file.push(ARCHIVE.subarray(at, at + size));
  file.end();
  const report = diagnoseClusterLogs(reader.finish());
  expect(report.files.map(({ name }) => name)).toEqual(LOGS.map(({ name }) => name));
  expect(listFindingSentences(report)).toEqual(listFindingSentences(analyzeSampleLogs(LOGS)));
});

it('the page finds the lines of a finding in an archive and in the files beside it', async () => {
  const [first, ...others] = LOGS.map((log) => new File([textOf(log)], log.name));
  const files = [new File([ARCHIVE], 'logs.tar'), ...(first === undefined ? [] : [first]), ...others];
  const { report } = await runToCompletionAsync(analyzeLogFiles({ files, format: null }));
  const evidence = await readEvidenceLines(files, report);
  expect(evidence.size).toBeGreaterThan(20);
  for (const [place, text] of evidence) {
    const [file = 0, line = 0] = place.split(' ').map(Number);
    expect(text).toBe(LOGS[file % LOGS.length]?.lines[line - 1]);
  }
});

it('an incident that is transferred in batches is unchanged', () => {
  const recording = parseSampleLogs(loadSampleLogs('etcd-cluster'));
  const report = diagnoseClusterLogs(recording);
  const incident = { report, lanes: buildClusterDiagramData(recording, report) };
  const copy = structuredClone(withEmptyResultLists(incident));
  for (const batch of splitResultIntoBatches(incident)) appendResultBatch(copy, structuredClone(batch));
  expect(copy).toEqual(incident);
});
