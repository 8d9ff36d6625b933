// npm run more -- record-releases: builds each release that has no records yet, and stores its outputs in test/compat.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { recordManual } from '../../test/compat/manual.ts';
import { recordPrograms } from '../../test/compat/programs.ts';
import { buildRelease, isSince, RELEASES, type RecordKind, recordPath } from '../../test/compat/releases.ts';
import { recordResults } from '../../test/compat/results.ts';
import { recordScripts } from '../../test/compat/scripts.ts';

/** Writes the records that no other release has stored. */
function store(release: string, kind: RecordKind, records: readonly object[]): void {
  const otherFiles = RELEASES.filter((other) => other !== release).map((other) => recordPath(other, kind));
  const known = new Set(otherFiles.filter(existsSync).flatMap((file) => readFileSync(file, 'utf8').split('\n')));

  const lines = records.map((record) => JSON.stringify(record)).filter((line) => !known.has(line));
  if (lines.length > 0) writeFileSync(recordPath(release, kind), `${lines.join('\n')}\n`);
  console.log(`${release} ${kind}: ${lines.length} of ${records.length} records are new`);
}

for (const release of RELEASES) {
  if (existsSync(recordPath(release, 'manual')) || existsSync(recordPath(release, 'scripts'))) continue;
  buildRelease(release);

  const scratchFolder = mkdtempSync(join(tmpdir(), 'raftlight-'));
  if (isSince(release, 'fa0a7893')) store(release, 'programs', await recordPrograms(release));
  if (isSince(release, '0e6a481b')) store(release, 'scripts', await recordScripts(release));
  if (isSince(release, 'dfa322c2')) store(release, 'results', recordResults(release, scratchFolder));
  store(release, 'manual', [recordManual(release, join(scratchFolder, 'project'))]);
  rmSync(scratchFolder, { recursive: true });
}
