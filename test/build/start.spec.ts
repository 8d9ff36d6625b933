import { spawn, spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from '@playwright/test';
import { serveFullBuild } from '../../scripts/lib/serve-full-build.ts';

const START = 'scripts/start.ts';

function expectRefusal(port: string, reason: string): void {
  const result = spawnSync(process.execPath, [START, '--port', port], { encoding: 'utf8', timeout: 120_000 });
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining(reason) });
}

test('npm start refuses a port that is no number', () => {
  expectRefusal('80a', '--port: expected a number up to 65535, found "80a"');
});

test('npm start refuses a port that is taken, and serves on it once it is free', async () => {
  const occupant = createServer().listen(0, 'localhost').unref();
  await once(occupant, 'listening');
  const port = String((occupant.address() as AddressInfo).port);
  expectRefusal(port, `${port} is already in use`);
  await once(occupant.close(), 'close');

  const child = spawn(process.execPath, [START, '--port', port]);
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
  });
  try {
    await expect.poll(() => output).toContain(`http://localhost:${port}/open`);
    expect(await (await fetch(`http://localhost:${port}/`)).text()).toContain('Raftlight');
  } finally {
    child.kill();
  }
});

test('a page that is still being built says so, and opens by itself', async ({ page }) => {
  const build = new EventEmitter();
  const serve = serveFullBuild(
    'dist',
    once(build, 'done').then(() => true),
  );
  const server = createHttpServer((request, response) => serve(request, response, () => response.writeHead(404).end()));
  await once(server.listen(0, '127.0.0.1'), 'listening');

  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/article/`);
    await expect(page.getByText('still being built')).toBeVisible();

    build.emit('done');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  } finally {
    server.close();
  }
});
