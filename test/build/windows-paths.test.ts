import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createChunkGroup, resolveModuleId } from '../../scripts/vite/chunks.ts';

it('finds the modules of a chunk from a Windows path', () => {
  const imports: Record<string, string[]> = { 'D:/app/src/main.ts': ['D:/app/src/a.ts', 'D:/app/src/page/api/b.ts'] };
  const graph = { getModuleInfo: (id: string) => ({ importedIds: imports[id] ?? [] }) };
  const group = createChunkGroup('first', 1, ['D:\\app\\src\\main.ts']);

  expect(group.name('D:/app/src/a.ts', graph)).toBe('first');
  expect(group.name('D:/app/src/page/api/b.ts', graph)).toBeNull();
});

it('imports scenes with forward slashes where paths are joined with backslashes', () => {
  const program = `
    import path from 'node:path';
    import { syncBuiltinESMExports } from 'node:module';
    const { scenes } = await import('./scripts/lib/scenes.ts');
    path.join = path.win32.join;
    syncBuiltinESMExports();
    console.log(scenes().load('\\0virtual:scenes'));`;
  const source = execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect(source).toContain('import("/src/scenes/split-vote.json")');
});

it('gives a module the same ID behind a junction', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftlight-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(resolve('src'), join(folder, 'linked'), 'junction');

  expect(resolveModuleId(join(folder, 'linked/page/main.tsx'))).toBe(resolveModuleId('src/page/main.tsx'));
});
