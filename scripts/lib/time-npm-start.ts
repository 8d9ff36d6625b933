import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';

type PageCheck = (url: string) => Promise<void>;

/** Returns the milliseconds until the server prints its address. Throws unless `checkPage` accepts the page there. */
async function timeOneStart(clone: string, checkPage: PageCheck): Promise<number> {
  const startMs = performance.now();
  const npm = spawn('npm', ['start'], { cwd: clone, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(npm, 'exit');

  for await (const line of createInterface(npm.stdout)) {
    const url = /http:\S+/.exec(line)?.[0];
    if (url === undefined) continue;

    const elapsedMs = performance.now() - startMs;
    // Ends the whole process group, as Ctrl+C does.
    await checkPage(url).finally(() => process.kill(-Number(npm.pid), 'SIGINT'));
    await exited;
    return elapsedMs;
  }
  throw new Error('npm start has ended without an address');
}

/** Times the first and the second `npm start` in a fresh clone of a checkout, whose installed packages it shares. */
export async function timeNpmStart(
  checkout: string,
  checkPage: PageCheck,
): Promise<{ firstMs: number; secondMs: number }> {
  using clone = mkdtempDisposableSync(join(tmpdir(), 'raftlight-start-'));
  execFileSync('git', ['-c', 'advice.detachedHead=false', 'clone', '--quiet', checkout, clone.path]);
  symlinkSync(resolve(checkout, 'node_modules'), join(clone.path, 'node_modules'));
  return { firstMs: await timeOneStart(clone.path, checkPage), secondMs: await timeOneStart(clone.path, checkPage) };
}
